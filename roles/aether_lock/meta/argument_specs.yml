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
        description: >-
          Take the cluster's lock, so that two runs cannot change the cluster at the same time. Set
          V(false) only for a controller that reaches the API but not the hosts.
      aether_doing:
        type: str
        description: >-
          A description of this run. Another run shows it when it finds the cluster locked. The
          default is the name of the collection's playbook, or else the name of your play.
      aether_break_lock:
        type: str
        default: ""
        description: >-
          The id of a run whose lock you want to take over before it expires. The refusal of a
          locked cluster names that id.
      aether_lock_planning_seconds:
        type: float
        default: 120
        description: >-
          While a playbook plans, its lock expires if it is not renewed for this many seconds.
      aether_lock_seconds:
        type: float
        default: 3600
        description: >-
          Once a playbook has begun its changes, its lock expires if it is not renewed for this many
          seconds. A playbook that runs longer renews the lock.
      aether_lock_path:
        type: path
        default: /run/aether.lock
        description: The lock file on each host. All controllers must use the same path.
