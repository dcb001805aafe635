bugfixes:
  - >-
    status - it names a member that keeps crashing also after a keeper or a playbook has restarted
    that member.
