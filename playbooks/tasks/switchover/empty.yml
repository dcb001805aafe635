# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# It may have expired while the play waited for the confirmation.
- name: Renew the cluster's lock
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml

# An empty cluster is ready, too. So the note comes before its first keeper.
- name: Note the standby, and remove the previous node
  pragmatica.aether._aether_standby:
    note: "{{ aether__switchover.notes.build }}"
    empty: true
    cluster_name: "{{ aether_cluster_name | default(aether_group) }}"
