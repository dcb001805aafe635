# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove what the target has restored from its own backup
  pragmatica.aether._aether_side:
    check: empty
  when: aether__is_first_host

- name: Check that the target's JAR accepts the applications
  pragmatica.aether._aether_scratch:
    state_path: "{{ aether__switchover.state_path }}"
  when: aether__is_first_host and aether_scratch_node | default(true) | bool
