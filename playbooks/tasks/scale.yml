# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Scale the slice or apply the blueprint
  pragmatica.aether.aether_blueprint:
    src: "{{ aether__blueprint or omit }}"
  vars:
    aether__options:
      - aether_artifact
      - aether_instances
      - aether_prune
      - aether_allow_downtime
      - aether_allow_lost_routes
      - aether_allow_swap
      - aether_allow_unplaceable
      - aether_allow_starting
      - aether_deploy_allow
      - aether_rollback_on_failure
      - aether_scale_timeout
      - aether_cli
  run_once: true
  register: aether__scaled
  failed_when: aether__scaled is failed and aether__scaled.failure is undefined
