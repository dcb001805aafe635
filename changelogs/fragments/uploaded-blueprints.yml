---
bugfixes:
  - >-
    On the April builds with an OPERATOR key, a change of counts or minimums could apply the previous
    blueprint again, or fail while the cluster grew. Each upload of a blueprint now has a new name,
    and goes through a member that has all its peers, if there is one.
  - >-
    The second application of a blueprint, which keeps Aether from removing it after a failed start,
    no longer counts as done after an error. The next member gets it, and the playbook warns if that fails, too.
  - >-
    A task asks only once for the role of its API key, so Aether's audit log gets fewer denials.
    An OPERATOR key also applies a blueprint if no member has answered that question.
