# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For role aether_roll. The other keepers learn of the member after the last step.
- name: Start the keeper, which answers the load balancer
  pragmatica.aether._aether_keeper:
