# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Scale the slice or apply the blueprint
  pragmatica.aether.aether_blueprint:
    src: "{{ aether__blueprint or omit }}"
    artifact: "{{ lookup('pragmatica.aether._variable', 'aether_artifact') }}"
    instances: "{{ lookup('pragmatica.aether._variable', 'aether_instances') }}"
    slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') }}"
    prune: "{{ lookup('pragmatica.aether._variable', 'aether_prune') }}"
    allow_downtime: "{{ lookup('pragmatica.aether._variable', 'aether_allow_downtime') }}"
    allow_lost_routes: "{{ lookup('pragmatica.aether._variable', 'aether_allow_lost_routes') }}"
    allow_swap: "{{ lookup('pragmatica.aether._variable', 'aether_allow_swap') }}"
    allow_unplaceable: "{{ lookup('pragmatica.aether._variable', 'aether_allow_unplaceable') }}"
    allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
    allow: "{{ lookup('pragmatica.aether._variable', 'aether_deploy_allow') }}"
    rollback_on_failure: "{{ lookup('pragmatica.aether._variable', 'aether_rollback_on_failure') }}"
    timeout: "{{ lookup('pragmatica.aether._variable', 'aether_scale_timeout') }}"
    cli: "{{ lookup('pragmatica.aether._variable', 'aether_cli') }}"
  run_once: true
  register: aether__scaled
  failed_when: aether__scaled is failed and aether__scaled.failure is undefined
