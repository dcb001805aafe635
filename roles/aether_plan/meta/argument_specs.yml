# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Plan a change of members, and publish its order as a group
    description:
      - Takes the cluster's lock, shows the ordered steps with the reason for each, and refuses harmful changes.
      - Then prepares the hosts that have a step. The next play runs role C(aether_roll) on the group C(aether_nodes_planned).
    options:
      aether_change:
        type: str
        choices: [apply, start, add, remove, replace, restart, upgrade, full_restart]
        default: start
        description: >-
          The kind of change that the role C(aether_plan) plans. V(apply) chooses whichever change
          makes the cluster match the inventory. The collection's playbooks set this variable
          themselves.
      aether_remove:
        type: str
        default: ""
        description: Ids of the members to remove, separated by commas.
      aether_remove_dead:
        type: bool
        default: false
        description: Allow the removal of members whose hosts are lost for good.
      aether_replace:
        type: str
        default: ""
        description: The id of the member that C(replace_node) replaces with a new host.
      aether_yes:
        type: bool
        default: false
        description: >-
          Skip the confirmation prompt. You need this when a playbook runs without a terminal.
      aether_allow_data_loss:
        version_added: 0.16.0
        type: bool
        default: false
        description: >-
          Allow a full restart, an upgrade, a switchover or a new forming to lose the contents of
          entities, streams and durable topics that the archives lack. Also allow restore_state to
          replace them with saved ones.
      aether_allow_overload:
        type: bool
        default: false
        description: >-
          Stop or remove members even if each of the others would then use more than 90 % of its
          CPU, or if a slice would have fewer instances. Grow a cluster that has data
          although its members use that much.
      aether_slice_instances:
        version_added: 0.10.0
        type: raw
        description: >-
          How many instances each slice runs. Give a share of the members, such as the recommended
          C(80%), or a number, or a dictionary of these by GROUP:ARTIFACT. By default, the
          blueprints decide.
      aether_release:
        type: str
        default: ""
        description: >-
          An Aether version that is still on the hosts, to use instead of the inventory's JAR. Give
          the name of its folder in C(releases/).
      aether_since:
        type: str
        default: ""
        description: >-
          Resume a rolling restart or reboot by skipping the members that were done after this time.
          Give it in UTC, such as C(2026-01-31T12:00:00Z).
      aether_trial_seconds:
        type: float
        description: >-
          How many seconds to watch the first restarted member as a canary. If it does worse than
          the others, the playbook restores its previous configuration, and stops. By default there
          is no trial.
      aether_window:
        type: str
        description: >-
          The daily maintenance window, such as C(22:00-04:00) in the controller's time zone, or
          C(22:00-04:00 Europe/Berlin).
      aether_pause:
        type: str
        description: Seconds to wait between two members, or C(key) to wait until you press Enter.
      aether_report_dir:
        type: path
        description: >-
          A folder on the controller. Each playbook that changes members writes a report there, as
          an HTML page and as JSON.
      aether_recover:
        type: bool
        default: false
        description: >-
          Recover a cluster that has lost its majority for good, with a full restart. The playbook
          C(recover) sets this variable itself.
