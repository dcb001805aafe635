# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Note the phase of the switchover on the host
  pragmatica.aether._aether_standby:
    note: "{{ aether__switchover.notes[aether__stage] }}"
  when: inventory_hostname not in aether__switchover.unreachable
