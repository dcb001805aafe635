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
    url: "{{ aether__source.url }}"
    url_username: "{{ aether__source.username or omit }}"
    url_password: "{{ aether__source.password if aether__source.username else omit }}"
    dest: "{{ aether__local_jar }}"
    checksum: "sha256:{{ aether__sha256 }}"
    mode: "0644"
  vars:
    aether__source: "{{ lookup('pragmatica.aether._download', aether_jar_url) }}"
  changed_when: false
  no_log: true
  ignore_errors: true
  register: aether__download

- name: Fail if the JAR cannot be downloaded
  ansible.builtin.fail:
    msg: >-
      {{ lookup('pragmatica.aether._download', aether_jar_url, error=aether__why) }}
      No changes were made on {{ inventory_hostname }}. [jar]
  vars:
    aether__why: "{{ aether__download.response | default(aether__download.msg, true) }}"
  when: aether__download is failed and not aether__lists_findings | default(false)
