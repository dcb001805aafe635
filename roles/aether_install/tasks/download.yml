# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the folder for downloads
  ansible.builtin.file:
    path: "{{ aether_download_dir | expanduser | realpath }}"
    state: directory
    mode: "0755"
  changed_when: false

# The URL may have a password. Despite no_log, Ansible prints the error of a task that fails.
- name: Download the JAR and verify its checksum
  ansible.builtin.get_url:
    url: "{{ aether__source.url }}"
    url_username: "{{ aether__source.username or omit }}"
    url_password: "{{ aether__source.password if aether__source.username else omit }}"
    dest: "{{ aether__local_jar }}"
    checksum: "sha256:{{ aether__sha256 }}"
    mode: "0644"
  vars:
    aether__source: "{{ aether__jar_url | pragmatica.aether._download_options }}"
  changed_when: false
  no_log: true
  failed_when: false
  register: aether__response

- name: Read the checksum of the downloaded JAR
  ansible.builtin.stat:
    path: "{{ aether__local_jar }}"
    checksum_algorithm: sha256
    follow: true
  register: aether__on_disk

- name: Note the outcome of the download
  ansible.builtin.set_fact:
    aether__download:
      dest: "{{ aether__local_jar }}"
      problem: "{{ '' if aether__on_disk.stat.checksum | default('') == aether__sha256 else aether__problem }}"
  vars:
    aether__why: "{{ aether__response.response | default(aether__response.msg, true) }}"
    aether__problem: "{{ aether__jar_url | pragmatica.aether._download_problem(aether__why | string) }}"

- name: Fail if the JAR cannot be downloaded
  ansible.builtin.fail:
    msg: "{{ aether__download.problem }} No changes were made on {{ inventory_hostname }}. [jar]"
  when:
    - aether__download.problem is truthy
    - not aether__lists_findings | default(false)
    - not aether__may_lack_jar | default(false)
