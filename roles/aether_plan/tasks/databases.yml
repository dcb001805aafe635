# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Role aether_preflight has done this where there are new hosts. If a database that the node has already is down, a restart does not make that worse.
- name: Sign in to the databases of the nodes
  pragmatica.aether.aether_database_info:
    config_dir: "{{ aether_config_dir }}"
    on_errors: "{{ 'warn' if 'database' in aether_preflight_accept | default([]) else 'fail' }}"
  when: "'databases' in aether__host_plan.parts"
