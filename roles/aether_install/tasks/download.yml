# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the folder for downloads
  ansible.builtin.file:
    path: "{{ aether_download_dir }}"
    state: directory
    mode: "0755"
  changed_when: false

# The URL may have a password.
- name: Download the JAR and verify its checksum
  ansible.builtin.get_url:
    url: "{{ aether_jar_url | trim }}"
    dest: "{{ aether__local_jar }}"
    checksum: "sha256:{{ aether__sha256 }}"
    mode: "0644"
  changed_when: false
  no_log: true
  ignore_errors: true
  register: aether__download

- name: Fail if the JAR cannot be downloaded
  ansible.builtin.fail:
    msg: >-
      The JAR cannot be downloaded from {{ aether_jar_url | pragmatica.aether.without_credentials }}:
      {{ aether__why | pragmatica.aether.without_credentials }}.
      Correct aether_jar_url or aether_jar_sha256. No changes were made on {{ inventory_hostname }}. [jar]
  vars:
    aether__why: "{{ (aether__download.response | default(aether__download.msg, true)).rstrip('.') }}"
  when: aether__download is failed and not aether__lists_findings | default(false)
