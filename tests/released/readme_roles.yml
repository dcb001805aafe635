# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# README of 0.15.0: the play with the three roles.
- hosts: aether_nodes
  become: true
  serial: 1
  roles:
    - pragmatica.aether.aether_install
    - pragmatica.aether.aether_tls
    - pragmatica.aether.aether_roll
