# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at the node, and refuse one that the inventory does not name
  pragmatica.aether._aether_host_info:
  vars: {aether__checks_identity: true}
  register: aether__before_reboot
  ignore_errors: false  # whatever your play says
