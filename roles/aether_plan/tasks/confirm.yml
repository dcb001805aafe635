# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Prepare the downtime
  ansible.builtin.include_tasks: state.yml
  when: aether_change != 'full_restart' and aether__plan.plan.anew

- name: Confirm the change
  ansible.builtin.import_tasks: ask.yml
  when: aether__host_plan.confirmation is truthy
  vars:
    aether__answer: "{{ aether__host_plan.confirmation }}"

- name: Save the state on the controller and the hosts
  when: aether__plan.plan.save
  block:
    - name: Save and verify the state
      pragmatica.aether.aether_state:
        endpoints: "{{ aether__endpoints }}"
        state: saved
        path: "{{ aether__seen.path }}"
        packed: true
        cluster: "{{ aether__host_plan.cluster }}"
        # The hosts have saved the files, too, and the members may not show their blueprints any more.
        blueprint_files: "{{ omit if aether__choice.host else lookup(aether__read, 'aether_blueprint_files') }}"
        allow: "{{ aether_state_allow | default([]) + (aether__whole_state if aether__choice.host else []) }}"
        source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
        overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
      vars:
        aether__whole_state: [blueprint, counts, override, artifact, nothing]
      run_once: true
      register: aether__saved

    # The controller may be the container of a job, which is gone after the job.
    - name: Copy the saved state to the hosts
      ansible.builtin.copy:
        src: "{{ aether__saved.packed }}"
        dest: "{{ aether__copy }}/"
        mode: "0600"
        directory_mode: "0700"
      when: not (ansible_check_mode or aether__host.unreachable | default(false))
