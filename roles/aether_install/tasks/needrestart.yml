# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After an update of a library, needrestart would restart the nodes of all hosts, with no quorum check.
# The file is also written where needrestart is not installed yet.
- name: Keep needrestart from restarting the node
  pragmatica.aether._aether_service:
    service: "{{ aether_service_name }}"
    files: ["{{ aether__needrestart_file }}"]
    report: false
  when:
    - aether__needrestart not in aether__host.paths
    - aether__needrestart not in aether__prepared.changed_files | default([])
