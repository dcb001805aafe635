# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _exporter_files
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: Private - make the files of the exporter
  description:
    - Program, configuration, secrets and unit, for M(pragmatica.aether._aether_service).
  positional: hostvars, groups, group, certificates
  options:
    _input:
      description: The variables of the host, each with its name.
      type: dict
      required: true
    hostvars:
      description: The variable C(hostvars).
      type: dict
      required: true
    groups:
      description: The variable C(groups).
      type: dict
      required: true
    group:
      description: The inventory group of the cluster.
      type: str
      required: true
    certificates:
      description: The texts of the files that C(aether_monitoring_ca_path), C(_client_cert) and C(_client_key) name, without those that are empty. By default
        it reads them.
      type: list
    other_sides:
      description: The inventory groups of further clusters to watch.
      type: list
      elements: str
    host:
      description: The name of the monitoring host.
      type: str
