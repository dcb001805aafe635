# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# In a file of its own: Ansible refuses files with modules that it does not know, before it runs their first task.
- name: Check that the collection community.crypto is installed
  ansible.builtin.assert:
    that: "'community.crypto' | pragmatica.aether._installed_collection"
    fail_msg: >-
      A private authority needs the collection community.crypto on the controller. Install it with: ansible-galaxy collection install community.crypto
      [no_collection]
    quiet: true
  run_once: true
