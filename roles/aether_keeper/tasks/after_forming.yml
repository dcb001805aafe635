# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restores the saved state into a cluster that has just formed.
- name: Look for saved states on the hosts
  ansible.builtin.import_tasks: find.yml
  vars:
    # Their keepers may just have saved the empty cluster.
    aether__ignored_hosts: "{{ aether__earlier.without_states }}"

- name: Restore the saved state, or say how to do that
  when: aether__on_hosts is truthy
  vars:
    # One old copy, or a copy from another cluster, must not fill a new cluster. In a recovery, the
    # user has confirmed the copy that the plan has shown.
    aether__is_trusted: "{{ aether__is_on_most_hosts or aether_recover | default(false) | bool }}"
  block:
    - name: Restore the newest saved state
      ansible.builtin.import_tasks: restore.yml
      when: aether__is_trusted

    - name: Say how to restore a state that too few hosts have
      ansible.builtin.debug:
        msg: >-
          Warning: the cluster has started empty. A saved state is only on
          {{ aether__on_hosts.hosts | join(', ') }}, and it is restored automatically only if most
          hosts have one. If you want it back, run restore_state with
          -e aether_state_host={{ aether__on_hosts.host }}
          -e aether_state_path={{ aether__on_hosts.path }}
      run_once: true
      when: not aether__is_trusted
