# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# In a file of its own: the strategy free aborts at this module, even if a condition skips it.
- name: Pause between two members
  ansible.builtin.pause:
    seconds: "{{ omit if aether_pause == 'key' else aether_pause }}"
