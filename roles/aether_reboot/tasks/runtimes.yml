# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Later tasks use the Python that this finds, and the node's unit gets the Java.
- name: Find Python and Java again
  pragmatica.aether._aether_inspect:
  register: aether__java_now
  when: not ansible_check_mode
