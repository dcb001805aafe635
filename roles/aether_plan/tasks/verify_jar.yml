# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify the JAR before a host is touched
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: verify.yml
  when: aether__brings_jar
