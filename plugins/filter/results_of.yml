# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: results_of
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: Part of several roles - what earlier plays of this run have found out about a host
  description:
    - For roles that come after C(aether_plan) and C(aether_lock). Without these, everything is empty.
  positional: host, play
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    host:
      description: The inventory name of the host.
      type: str
      required: true
    play:
      description: The number of the host's step, from 1.
      type: int
      default: 1
EXAMPLES: |
  earlier: "{{ hostvars | pragmatica.aether.results_of(inventory_hostname) }}"
RETURN:
  _value:
    description:
      - C(plan), the newest plan; C(is_planned), whether there is one; C(changes_members), whether it adds or removes some; C(step), the host's step in it.
      - C(lock), the cluster's lock; C(lock_age), for how many seconds this run has it; C(group), the default group of the node's user.
      - C(require), what the cluster must be at the end of the run, V(complete) or V(majority).
      - C(full_restart), the state whose full restart was interrupted.
      - C(brings_state), whether the run saves and restores the state; C(is_in_window), whether C(aether_window) is open.
      - C(restart_since), when the restart began that resumes with this host. Empty without one.
      - C(may_lack_state), whether the cluster may have started without a state that a host has.
      - C(has_states), whether a host of the plan may have a saved state from before this run.
      - C(without_states), the hosts of the plan that had none.
      - C(closing_table) and C(closing_notes), the lines with which the run ends.
      - C(unsettled), why slices are not active at that end, each cause once.
      - C(may_have_keeper), false if the plan has seen that the host has no keeper.
      - C(inspected), the C(python) and C(default_group) of the host. Empty if no play has inspected it.
    type: dict
