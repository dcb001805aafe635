# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Pause the scheduled tasks of the target
  pragmatica.aether._aether_side:
    check: paused
  when: aether__is_first_host

- name: Compare the target with the source
  pragmatica.aether._aether_side:
    check: equal
  when: aether__is_first_host
