bugfixes:
  - >-
    remove_node - a member that was drained before could be cut off while it still served, and the application could be lost.
    Such a member now stops or restarts first, and members that leave get no requests once peer lists shrink.
  - A playbook that changes members fails if a slice that ran before is gone, and stops no member while writes hang.
  - A graceful step no longer lowers a slice to one instance because of a stale entry.
  - remove_node - members that leave stop before the leader restarts, which could otherwise remove their instances and subscriptions.
  - A step keeps the subscriptions of an instance that a new leader has started too many, and no longer wants one on the member that restarts.
  - If the entry of an unloaded instance comes back, a drain waits 33 seconds. A repeated unload could remove the next instance.
  - Keepers keep the subscription of a slice when they remove a surplus instance.
  - aether_drain - a stale entry on another member no longer refuses a drain with ``unsettled``.
  - Ctrl-C at the start of a task could end the run with "A worker was found in a dead state", and leave its lock.
minor_changes:
  - remove_node - a graceful run lowers counts first, so that an instance mostly moves once.
  - The last lines of a change name the routes and subscriptions that it has repaired, and for how long they may have been lost.
