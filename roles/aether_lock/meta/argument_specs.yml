# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Take the cluster's lock on every host of the play
    description:
      - A run has the lock when a majority of the cluster's hosts show this run, and no host shows another one.
      - Otherwise the playbook ends, and says who has the lock, since when, for what, and how to break it.
      - In check mode the role does nothing.
    options:
      aether_lock:
        type: bool
        default: true
        description: V(false) runs playbooks without a lock, for a controller that reaches the API but not the hosts.
      aether_doing:
        type: str
        description: What the run does, for the message that another run gets. By default the name of the play.
      aether_break_lock:
        type: str
        default: ""
        description: Take over the lock of this run, although it has not expired. The message of the refused playbook names the run.
      aether_lock_planning_seconds:
        type: float
        default: 120
        description: Seconds until the lock expires if nothing renews it, while a playbook plans.
      aether_lock_seconds:
        type: float
        default: 3600
        description: Seconds until the lock expires if nothing renews it, from the first change on. A longer playbook renews it.
      aether_lock_path:
        type: path
        default: /run/aether.lock
        description: The file with the lock. It must be the same for every controller.
