# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With the paths, later tasks know whether they have anything to do on the host.
- name: Look at the host
  pragmatica.aether._aether_inspect:
    lock: "{{ aether__lock_to_take | default({}) }}"
    cpu_seconds: "{{ aether__cpu_seconds | default(omit) }}"
    wanted_release: "{{ aether__wanted_release | default(omit) }}"
    paths: "{{ aether__own_files + (aether__release_paths if aether__wanted_release is defined else []) }}"
  vars:
    aether__keeper: "{{ aether_keeper_service_name | default('aether-keeper') }}"
    aether__keeper_unit: /etc/systemd/system/{{ aether__keeper }}.service
    aether__own_files: ["{{ aether__keeper_unit }}", "{{ aether__needrestart }}"]
  register: aether__host
