# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A host watches the cluster that its own aether_group names, and the other side of a blue-green pair.
# Variables of the members are not visible on a host of another group.
aether__named: ["{{ aether_group | default('') }}", "{{ aether_monitoring_groups }}"]
aether__sides: "{{ hostvars | pragmatica.aether._watched_groups(inventory_hostname, *aether__named) }}"
aether__nodes: "{{ aether__sides[0] }}"
# With a virtual environment, pip installs the libraries.
aether__exporter_packages: [python3-prometheus-client, python3-cryptography]
aether__names: "{{ query('ansible.builtin.varnames', '^aether_monitoring_') }}"
aether__given: "{{ dict(aether__names | zip(query('ansible.builtin.vars', *aether__names))) }}"
aether__rules: "{{ aether__given | pragmatica.aether._alert_rules }}"
aether__pair: {group: "{{ aether__nodes }}", other_sides: "{{ aether__sides[1:] }}", host: "{{ inventory_hostname }}"}
aether__exporter_files: "{{ aether__given | pragmatica.aether._exporter_files(hostvars, groups, **aether__pair) }}"
# In check mode, changes on a new host cannot be predicted.
aether__is_unknown: "{{ ansible_check_mode and aether__prometheus_config.content is not defined }}"
# Without that option, Prometheus listens on all addresses. Only a managed one is asked.
aether__is_asked: "{{ aether__prometheus_status.stdout is defined }}"
aether__lacks_address: "{{ aether__is_asked and '--web.listen-address' not in aether__prometheus_status.stdout }}"
# For the defaults that come from the cluster.
aether__first_node: "{{ groups[aether__nodes] | default([inventory_hostname], true) | first }}"
aether__read: pragmatica.aether._variable
aether__has_keeper: "{{ lookup(aether__read, 'aether_keeper', host=aether__first_node, default=true) }}"
aether__keeper_port: "{{ lookup(aether__read, 'aether_keeper_port', host=aether__first_node, default=9186) }}"
