# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: node_service
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: For older playbooks - make unit, command line and files of a node
  description:
    - Merges C(aether_config) into what the collection sets, and writes it as C(aether.toml).
    - Passwords and other secrets go to the environment, where Aether can read them there.
    - Fails with all errors at once, if a value cannot be written as it is.
  positional: step, lock
  options:
    _input:
      description: The variables of the host, each with its name.
      type: dict
      required: true
    step:
      description: The node's step of a plan, from P(pragmatica.aether.results_of#filter).
      type: dict
      required: true
    lock:
      description: The cluster's lock, from there, too.
      type: dict
      required: true
EXAMPLES: |
  earlier: "{{ hostvars | pragmatica.aether.results_of(inventory_hostname) }}"
  node: "{{ hostvars[inventory_hostname] | pragmatica.aether.node_service(earlier.step, earlier.lock) }}"
RETURN:
  _value:
    description:
      - C(service), the options of M(pragmatica.aether.aether_service); C(wanted), how the node must start.
      - C(remarks), sentences about settings without effect.
    type: dict
