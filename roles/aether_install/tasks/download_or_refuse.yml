# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Download the JAR to the controller
  ansible.builtin.include_tasks:
    file: download.yml
    apply:
      delegate_to: localhost
      run_once: true
      check_mode: false  # a dry run has to judge the same file, and only fills the cache
      vars: {ansible_become: false}  # also if the inventory sets it
  when: aether__jar_url | length > 0

- name: Refuse a release that the collection cannot operate
  ansible.builtin.fail:
    msg: "{{ aether__local_jar | pragmatica.aether._jar_refusal }} No changes were made. [release]"
  when:
    - not aether__lists_findings | default(false)
    - aether__local_jar | pragmatica.aether._jar_refusal | length > 0
    - not aether__may_lack_jar | default(false) or lookup('pragmatica.aether._gate', 'has_usable_jar')
