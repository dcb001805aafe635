bugfixes:
  - >-
    remove_node - a member that was drained before could be cut off while it still served, and the application could be lost.
    Such a member now stops or restarts first, and members that leave get no requests once peer lists shrink.
  - A playbook that changes members fails if a slice that ran before is gone, and stops no member while writes hang.
  - A graceful step no longer lowers a slice to one instance because of a stale entry.
minor_changes:
  - The last lines of a change name the routes and subscriptions that it has repaired, and for how long they may have been lost.
