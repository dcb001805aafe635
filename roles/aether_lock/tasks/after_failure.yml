# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A refusal may come before the lock. Then no host is visited, because that could fail, too.
- name: Release the cluster's lock unless the run was refused earlier
  ansible.builtin.include_tasks: free.yml
  when:
    - aether_group | default('aether_nodes') in groups
    - aether__cluster_hosts | map('extract', hostvars, 'aether__lock_first') | select('defined') is any
