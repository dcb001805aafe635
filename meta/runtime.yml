# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
requires_ansible: ">=2.18.0"
action_groups:
  aether:
    - aether_application
    - aether_artifact
    - aether_blueprint
    - aether_capacity_info
    - aether_config_check
    - aether_deploy
    - aether_drain
    - aether_info
    - aether_node
    - aether_plan_info
    - aether_quorum_check
    - aether_routes
    - aether_settings
    - aether_slice_jars
    - aether_start_check
    - aether_state
    - aether_state_info
    - aether_support_bundle
    - aether_threshold
# The modules that look at a host share one action plugin. Those that ask the cluster each have a file in plugins/action: Ansible
# would load a plugin that is only routed to, and the collection with it, again for every task.
# The other names are those of release 0.1.0. Its roles and plays are in roles/ and playbooks/, its options and variables in
# plugins/plugin_utils/legacy/names.py. tests/tree/test_public_names.py fails if a name is missing.
plugin_routing:
  modules:
    aether_database_info: &host
      action_plugin: pragmatica.aether.aether_host_info
    aether_adopt: *host
    aether_adopt_info: *host
    aether_preflight_info: *host
    aether_reach_info: *host
    aether_support_info: *host
    aether_uninstall: *host
    _aether_standby: *host
    aether_start_info:
      redirect: pragmatica.aether.aether_service
  filter:
    disk_lists: &found
      tombstone:
        removal_version: 0.2.0
        warning_text: The modules find this in the results of aether_host_info. Leave the option out.
    elsewhere: *found
    former: *found
    halted: *found
    looked_at: *found
    stale: *found
    unreachable: *found
    marked:
      tombstone:
        removal_version: 0.2.0
        warning_text: An interrupted run leaves no marks any more. To continue, run the same playbook again.
    restarted:
      tombstone:
        removal_version: 0.2.0
        warning_text: Give aether_plan_info the time when the restart began, in its option since.
    preflight_targets: &preflight
      tombstone:
        removal_version: 0.2.0
        warning_text: Use the role pragmatica.aether.aether_preflight. It asks every host.
    preflight_unanswered: *preflight
    node_configuration:
      tombstone:
        removal_version: 0.3.0
        warning_text: Use the filter pragmatica.aether.node_service. It makes all files of a node.
    program_files: &program
      tombstone:
        removal_version: 0.3.0
        warning_text: Use the filters pragmatica.aether.keeper_files and exporter_files. They make all files, with the unit.
    state_folder_lines: *program
    service_name: &checked
      tombstone:
        removal_version: 0.3.0
        warning_text: Import the playbook pragmatica.aether.check_inventory. It checks each variable, and gives it its type.
    typed: *checked
