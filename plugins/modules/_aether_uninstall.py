#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_uninstall
short_description: Private - remove a host's node, keeper and exporter
description:
  - Stops these services, and removes their units, files and users. It asks no other member, and
    does not check to which cluster they belong. The playbook C(uninstall) does that first.
  - A unit of the collection says where the files of its service are. The options count only on a
    host without that unit.
  - Files of others, packages, and what another service uses stay. Run it as root.
options:
  parts:
    description: What to remove. V(keeper) includes what O(remove_states) says.
    type: list
    elements: str
    choices: [exporter, keeper, node]
    required: true
  remove_states:
    description: Whether to remove the saved states of the cluster. Else they are moved into the
      folder C(uninstalled) of O(state_dir), where no keeper restores them.
    type: bool
    default: false
  cluster_name:
    description: The name of the cluster in its saved states.
    type: str
    default: aether
  state_dir:
    description: Where the saved states are.
    type: path
    default: /var/lib/aether-state
  lock_path:
    description: The file with the cluster's lock. Collection 0.3 kept a copy of it in C(/var/lib).
    type: path
    default: /run/aether.lock
  keeper_service_name:
    description: Name of the keeper's systemd service.
    type: str
    default: aether-keeper
  monitoring_service_name:
    description: Name of the exporter's systemd service.
    type: str
    default: aether-monitoring
  monitoring_user:
    description: User and group of the exporter.
    type: str
    default: aether-monitoring
  monitoring_dir:
    description: Where the exporter is.
    type: path
    default: /opt/aether-monitoring
  monitoring_config_dir:
    description: Where the exporter's configuration is.
    type: path
    default: /etc/aether-monitoring
  monitoring_config_path:
    description: The configuration of Prometheus. If the collection has written it, it is removed,
      and Prometheus is stopped.
    type: path
    default: /etc/prometheus/prometheus.yml
  monitoring_rules_path:
    description: Where the alert rules are.
    type: path
    default: /etc/prometheus/aether_rules.yml
  monitoring_scrape_path:
    description: Where the scrape configuration is.
    type: path
    default: /etc/prometheus/aether_scrape.yml
  monitoring_prometheus_service:
    description: The systemd service of Prometheus.
    type: str
    default: prometheus
extends_documentation_fragment:
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.process
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.installed.obstacles import OF_NODE, not_root
from ..module_utils.host.installed.ownership import inside
from ..module_utils.host.system.unit import IN_UNIT, properties
from ..module_utils.host.uninstall import removal
from ..module_utils.host.uninstall.installation import Installation, Part
from ..module_utils.host.uninstall.kept_states import add_states

# The option with the name of each service. A keeper could start its node again, so it goes before.
SERVICES = {
    "exporter": "monitoring_service_name",
    "keeper": "keeper_service_name",
    "node": "service",
}
PROMETHEUS = options(
    "path",
    monitoring_config_path="/etc/prometheus/prometheus.yml",
    monitoring_rules_path="/etc/prometheus/aether_rules.yml",
    monitoring_scrape_path="/etc/prometheus/aether_scrape.yml",
)
ARGUMENT_SPEC = {
    **OF_NODE,
    **PROMETHEUS,
    "parts": {"type": "list", "elements": "str", "choices": list(SERVICES), "required": True},
    **options(remove_states=False, cluster_name="aether", keeper_service_name="aether-keeper"),
    **options("path", state_dir="/var/lib/aether-state", lock_path="/run/aether.lock"),
    **options(monitoring_service_name="aether-monitoring", monitoring_user="aether-monitoring"),
    **options("path", monitoring_dir="/opt/aether-monitoring"),
    **options("path", monitoring_config_dir="/etc/aether-monitoring"),
    **options(monitoring_prometheus_service="prometheus"),
}


def find(module: Any, kind: str) -> Part:
    given = module.params
    service = given[SERVICES[kind]]
    found = Installation([given[SERVICES[leaving]] for leaving in given["parts"]])
    if kind == "exporter":
        named = {"install_dir": given["monitoring_dir"], "user": given["monitoring_user"]}
        named.update(config_dir=given["monitoring_config_dir"], group=named["user"])
        return found.exporter(service, named, [given[name] for name in PROMETHEUS])
    if kind == "keeper":
        part = found.keeper(service)
        folder = os.path.normpath(part.facts.pop("folder", given["state_dir"]))
        part.jars = part.jars or given["data_dir"] + "/repository"
        add_states(found, part, folder, given["cluster_name"], given["remove_states"])
        return part
    unit = properties(module)
    part = found.node(service, {name: given[name] for name in IN_UNIT}, unit["FragmentPath"])
    part.facts["active"] = unit["ActiveState"] == "active"
    part.files += inside("/var/lib", given["lock_path"].removeprefix("/run/").replace("/", "-"))
    return part


def described(part: Part) -> Data:
    going, staying = removal.paths_of(part)
    removes = [
        *(["the service " + part.service] if part.has_unit else []),
        *(["the user " + part.user] if part.user else []),
        *(["the group " + part.group] if part.group else []),
        *going,
        *("the collection's lines in " + path for path in part.shared),
    ]
    stays = [*dict.fromkeys(part.stays + staying)]
    changes = bool(removes or part.set_aside)
    return {**part.facts, "removes": removes, "stays": stays, "changes": changes}


def uninstall(module: Any, kind: str, part: Part) -> None:
    given = module.params
    prometheus = given["monitoring_prometheus_service"]
    if part.has_unit:
        removal.stop(module, part.service)
        part = find(module, kind)  # it may have written files until its end
    if given["monitoring_config_path"] in part.files:
        module.run_command(["systemctl", "disable", "--now", prometheus])  # it may be missing
    removal.remove(module, part)
    if given["monitoring_rules_path"] in part.files:
        module.run_command(["systemctl", "try-reload-or-restart", prometheus])


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    for obstacle in not_root():
        module.fail_json(msg=with_code(obstacle.message, obstacle.code))
    parts = {}
    for kind in (kind for kind in SERVICES if kind in module.params["parts"]):
        part = find(module, kind)
        parts[kind] = described(part)
        if parts[kind]["changes"] and not module.check_mode:
            uninstall(module, kind, part)
    module.exit_json(changed=any(part["changes"] for part in parts.values()), parts=parts)


if __name__ == "__main__":
    main()
