# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy the shop
  hosts: aether_nodes
  gather_facts: false
  tasks:
    - name: Check that every member is healthy and in sync
      pragmatica.aether.aether_quorum_check:
        require: complete
        timeout: 30
      run_once: true

    - name: Copy the slice's JAR to the members
      pragmatica.aether.aether_artifact:
        artifact: org.example:cart:1.0.0
        src: cart-1.0.0.jar
      run_once: true

    - name: Apply the blueprint and wait until every slice is active
      pragmatica.aether.aether_blueprint:
        src: shop.toml
        rollback_on_failure: true
      run_once: true
