#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_preflight_info
short_description: Private - gather the facts of a host
description:
  - Returns cores, memory, disks, Java, clock, the ports that the node needs and the processes that
    use them, and the node that is already on the host.
    Changes nothing, and needs no library.
  - With O(listen), a process listens on the free ports, so that
    M(pragmatica.aether._aether_reach_info) can test them from the other hosts. It ends by itself.
  - Run it as root. Other users do not see which process uses a port.
options:
  java_package:
    description: The package that the playbooks install on a host without a suitable Java.
    type: str
    default: openjdk-25-jre-headless
  listen:
    description: Seconds for which a process listens on the free ports, at most. It only answers
      test packets. V(0) starts none.
    type: float
    default: 0
  askers:
    description: Number of hosts that will test each port. The listener ends soon after the last
      test.
    type: int
    default: 1
extends_documentation_fragment:
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.process
  - pragmatica.aether.installed_node.needs
  - pragmatica.aether.installed_node.ports
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import shutil
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options
from ..module_utils.basics.waiting import wait_for
from ..module_utils.host.firewall.state import read_filter
from ..module_utils.host.installed import service
from ..module_utils.host.installed.belonging import has_fresh_ids, node_id_of, peers_of
from ..module_utils.host.installed.launcher_files import has_launcher
from ..module_utils.host.installed.obstacles import NEEDS, OF_NODE, obstacles_of
from ..module_utils.host.jars.node_jar import installed
from ..module_utils.host.preflight import listening
from ..module_utils.host.system import machine, runtimes
from ..module_utils.host.system.ports import KEEPER, Port, named_ports
from ..module_utils.host.system.sockets import lowest_unprivileged_port
from ..module_utils.host.system.unit import properties

PACKAGE_MANAGERS = ("apt-get", "dnf", "yum", "zypper")
ARGUMENT_SPEC = {
    **OF_NODE,
    **NEEDS,
    **options(java_package="openjdk-25-jre-headless"),
    **options(cluster_port=8090, management_port=8080, app_http_port=8070),
    **options(keeper_port=9186, listen=0.0, askers=1),
}


def ports_of(given: dict[str, Any], unit: dict[str, str]) -> list[dict[str, Any]]:
    """The ports of the node, with the processes that use them."""
    return [{**p._asdict(), **service.use_of(p.protocol, p.port, unit)} for p in named_ports(given)]


def keeper_ports(module: Any) -> list[dict[str, Any]]:
    """The port of the keeper with the process that uses it, if the host gets a keeper."""
    given = module.params
    port = Port(KEEPER, "tcp", given["keeper_port"])
    if not given["keeper"] or not 1 <= port.port <= 65535:
        return []
    unit = properties(module, given["keeper_service_name"])
    return [{**port._asdict(), **service.use_of(port.protocol, port.port, unit)}]


def listen_on_free(ports: list[dict[str, Any]], given: dict[str, Any]) -> None:
    """Start one listener."""
    free = [port for port in ports if port["state"] == "free" and port["name"] != "app-http"]
    if given["listen"]:
        listening.listen(free, given["listen"], given["askers"])


def has_listener(ports: list[dict[str, Any]]) -> bool:
    return any(port["process"] == listening.LISTENER for port in ports)


def runtimes_of(module: Any) -> dict[str, Any]:
    given, run = module.params, module.run_command
    java, version = runtimes.find_java(run, given["java"], given["java_version"])
    is_old = version < given["java_version"]
    return {
        "java": java,
        "java_version": version,
        "lacks_java_package": is_old and runtimes.lacks_package(run, given["java_package"]),
        "old_systemd": runtimes.old_systemd(run),
    }


def main() -> None:
    began = time.time()
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given = module.params
    unit = properties(module)
    # The listener of an earlier preflight ends by itself, also if that was interrupted.
    ports = ports_of(given, unit)
    if has_listener(ports):
        patience = max(listening.PATIENCE, given["listen"]) + 3
        wait_for(lambda: not has_listener(ports_of(given, unit)), patience)
        time.sleep(0.2)  # its ports have no process while it ends
        ports = ports_of(given, unit)
    # A listener stays longer if a firewall hides it. That of the keeper must not delay the node.
    of_keeper = keeper_ports(module)
    listen_on_free(ports, given)
    listen_on_free(of_keeper, given)
    command = " ".join(service.command_of(unit))
    if has_launcher(unit["ExecStart"]):  # its process has the members as they were at its start
        command = unit["ExecStart"]
    manager = next(filter(shutil.which, PACKAGE_MANAGERS), "")
    found = runtimes_of(module)
    module.exit_json(
        changed=False,
        cores=machine.cores(),
        memory_mb=machine.memory_mb(),
        disks=[
            {"path": machine.existing(path), "free_mb": machine.free_mb(path), "jar": has_jar}
            for path, has_jar in ((given["install_dir"], True), (given["data_dir"], False))
        ],
        releases=machine.releases(given["install_dir"]),
        jar_releases=installed(given["install_dir"]),
        obstacles=obstacles_of({**given, "java": found["java"]}),
        **found,
        package_manager=manager,
        active=unit["ActiveState"] in ("active", "activating", "reloading"),
        boot_id=machine.boot_id(),
        node_id=node_id_of(command),
        peers=peers_of(command),
        lacks_adapter=has_fresh_ids(machine.read_text(unit["FragmentPath"])),
        ports=ports + of_keeper,
        firewall=read_filter(module, given["service"]),
        unprivileged_port_start=lowest_unprivileged_port(),
        clock={"began": began, "ended": time.time()},
    )


if __name__ == "__main__":
    main()
