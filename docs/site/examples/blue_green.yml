# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
blue:
  hosts:
    n1: {ansible_host: 10.0.0.11}
    n2: {ansible_host: 10.0.0.12}
    n3: {ansible_host: 10.0.0.13}
  vars:
    aether_group: blue

green:
  hosts:
    g1: {ansible_host: 10.0.0.11}
    g2: {ansible_host: 10.0.0.12}
    g3: {ansible_host: 10.0.0.13}
    g4: {ansible_host: 10.0.0.14}
    g5: {ansible_host: 10.0.0.15}
  vars:
    aether_group: green
    aether_instance: green  # only needed on shared hosts

all:
  vars:
    aether_jar: aether-node.jar
    aether_cluster_secret: "{{ vault_aether_secret }}"
