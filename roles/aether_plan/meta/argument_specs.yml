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
        choices: [apply, start, add, remove, replace, restart, upgrade, full_restart, adopt]
        default: start
        description: The change to plan. V(apply) chooses the one that brings the cluster to what the variables say.
      aether_adopt_accept:
        type: list
        elements: str
        default: []
        version_added: 0.5.0
        description: What C(adopt) may change or drop, by the names in its refusals, such as V(aether_heap) or V(ExecStartPre).
      aether_remove:
        type: str
        default: ""
        description: Ids of the members to remove, separated by commas.
      aether_remove_dead:
        type: bool
        default: false
        description: Allow to remove members whose hosts are gone for good.
      aether_keep_lists:
        type: bool
        default: false
        description: Keep the peer lists of the remaining members. Then move the removed hosts to the group C(aether_retired).
      aether_replace:
        type: str
        default: ""
        description: Id of the member that is replaced by a new host.
      aether_yes:
        type: bool
        default: false
        description: Skip the confirmation prompt.
      aether_allow_even:
        type: bool
        default: false
        description: Allow peer lists with an even number of nodes.
      aether_allow_small:
        type: bool
        default: false
        description: Allow fewer than three members.
      aether_allow_large:
        type: bool
        default: false
        description: Allow more than 15 members, which were never tried.
      aether_allow_overload:
        type: bool
        default: false
        description: >-
          Allow members to stop although each of the others would then use more than 90 % of its processors, or a slice would have fewer instances.
      aether_slice_instances:
        version_added: 0.10.0
        type: raw
        description: >-
          How many instances each slice runs: a number, a share of the members such as V(80%), or a dictionary of these by GROUP:ARTIFACT.
          Adding and removing members, C(site), C(deploy), C(switchover) and C(scale_slices) follow it. By default the blueprints decide.
      aether_repeated_replacements:
        version_added: 0.6.0
        type: bool
        default: false
        description: >-
          Allow a rolling restart of several members of Aether 1.0.0-rc4. Set it only if the playbook
          C(rehearse) answers C(second_replacement) with yes for your JAR.
      aether_release:
        type: str
        default: ""
        description: >-
          An Aether version still on the hosts: the first 12 digits of its checksum, which are the name of its folder in C(releases/). It is used instead of
          the JAR in the inventory, so you can roll back to it.
      aether_since:
        type: str
        default: ""
        description: Do not restart members that were started after this time, in UTC, such as C(2026-01-31T12:00:00Z).
          With C(rolling_reboot), their maintenance must have succeeded, too.
      aether_trial_seconds:
        type: float
        description: >-
          The first member that restarts is watched for so many seconds. If it is worse than the others, it gets its previous version and configuration
          back, and the playbook stops. By default 60 for an upgrade, and 0 for other changes.
      aether_window:
        type: str
        description: >-
          When members may be changed every day, such as C(22:00-04:00) or C(22:00-04:00 Europe/Berlin). Without a name the time zone is the controller's.
          At its end the run stops before the next member, and the same command resumes when the window is open again.
      aether_pause:
        type: str
        description: Seconds to wait between two members, or C(key) to wait for the enter key.
      aether_report_dir:
        type: path
        description: >-
          A folder on the controller. Each run that changes members writes a report there, as a page for people and as JSON.
      aether_recover:
        type: bool
        default: false
        description: Recover a cluster that has lost its majority for good, with a full restart.
