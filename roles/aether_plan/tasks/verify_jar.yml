# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The plan refuses a JAR that cannot be used, unless the members keep their build.
- name: Verify the JAR before a host is touched
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: verify.yml
  vars:
    aether__may_lack_jar: "{{ lookup('pragmatica.aether._gate', 'may_keep_build') }}"
  when: aether__brings_jar and lookup('pragmatica.aether._gate', 'has_usable_jar')
