# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The members run another release than the inventory names, and this host lacks it.
- name: Fetch the release from a member
  ansible.builtin.fetch:
    src: "{{ aether__release_folder }}/aether-node.jar"
    dest: "{{ aether__fetched_folder }}/"
    flat: true
  vars: &folders
    aether__release_folder: "{{ aether_install_dir }}/releases/{{ aether__host_plan.release }}"
    aether__fetched_folder: "{{ aether_download_dir | expanduser | realpath }}/{{ aether__host_plan.release }}"
  become: false
  delegate_to: "{{ aether__host_plan.release_from or inventory_hostname }}"
  throttle: 1  # several hosts may fetch the same file

- name: Copy the release to the host
  ansible.builtin.copy:
    src: "{{ aether__fetched_folder }}/aether-node.jar"
    dest: "{{ aether__release_folder }}/"
    mode: "0644"
    directory_mode: "0755"
  vars: *folders
