minor_changes:
  - Hooks and maintenance tasks have the hosts' facts, and find roles in ``./roles`` and beside their file.
  - Their tasks with ``delegate_to`` set to ``localhost`` no longer need sudo on the controller. Set ``become`` on those that need root there.
bugfixes:
  - rolling_reboot - ``aether_since`` no longer leaves out a host whose patches or reboot have failed.
  - A play that resumes runs the after-hook of an unfinished step, and waits for the load balancer, before it changes another member.
  - Handlers run at the end of the hook that notified them, and a hook can delegate to ``aether_member`` or to a value that it has set.
