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
    - aether_deploy
    - aether_drain
    - aether_info
    - aether_node
    - _aether_plan_info
    - aether_quorum_check
    - aether_settings
    - _aether_archive
    - _aether_slice_jars
    - aether_state
    - _aether_state_info
    - _aether_support_bundle
    - aether_threshold
# The modules that look at a host share one action plugin. Those that ask the cluster each have a file in plugins/action: Ansible
# would load a plugin that is only routed to, and the collection with it, again for every task.
plugin_routing:
  modules:
    aether_database_info: &host
      action_plugin: pragmatica.aether._aether_host_info
    _aether_preflight_info: *host
    _aether_reach_info: *host
    _aether_support_info: *host
    _aether_uninstall: *host
    _aether_standby: *host
    # Without an action plugin, ansible-core 2.18 looks for one that is named like the part before
    # the first underscore, and warns that the empty name is invalid.
    _aether_disk: &normal
      action_plugin: ansible.builtin.normal
    _aether_edited_files: *normal
    _aether_notes: *normal
    _aether_filter: *normal
    _aether_service: *normal
