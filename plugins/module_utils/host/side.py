# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a switchover reads and resets on one host. ``module``: _aether_standby."""

from __future__ import annotations

import errno
import os
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..basics.errors import Data
from ..basics.files import read_json
from ..basics.release import refusal
from .installed.ownership import inside
from .jars.node_jar import of_jar
from .notes import notes
from .notes.standby import PROOF, read_note
from .preflight.listening import open_port
from .system import machine
from .system.ports import KEEPER, Port, named_ports
from .system.unit import UNIT, foreign, is_own, properties
from .uninstall import removal
from .uninstall.installation import Installation
from .uninstall.kept_states import add_states

RUNNING = ("active", "activating", "reloading", "deactivating")


def inspect(module: Any) -> Data:
    """Return the fields of ``SideHost`` that only the host knows."""
    given = module.params
    unit = properties(module)
    unit_path = UNIT % given["service"]
    runs = unit["ActiveState"] in RUNNING
    return {
        "note": asdict(read_note(given["install_dir"])),
        "proof": read_json(os.path.join(given["install_dir"], PROOF)),
        "runs": runs,
        "is_installed": os.path.exists(unit_path),
        "unsupported": unsupported_version(given["install_dir"]),
        "foreign": foreign(unit_path, unit["FragmentPath"], given["config_dir"] + "/aether.toml"),
        "has_saved_applications": bool(inside(given["state_dir"], "*/blueprints/*")),
        "busy_ports": list(_busy_ports(given, runs)),
        "memory_mb": machine.memory_mb(),
        "available_mb": machine.memory_mb("MemAvailable"),
    }


def unsupported_version(install_dir: str) -> str:
    """Say why the installed Aether version is refused, in words that follow the host's name."""
    return refusal("has", of_jar(f"{install_dir}/current/aether-node.jar"))


def _busy_ports(given: Data, runs: bool) -> Iterator[int]:
    """Find the ports of the node and of its keeper that something else uses."""
    ports = [] if runs else named_ports(given)
    if given["keeper"] and not is_own(UNIT % given["keeper_service_name"]):
        ports.append(Port(KEEPER, "tcp", given["keeper_port"]))
    for port in ports:
        try:
            open_port(port._asdict()).close()
        except OSError as error:
            if error.errno == errno.EADDRINUSE:
                yield port.port


def empty(module: Any) -> None:
    """Remove the node and its keeper, so that ``site`` forms an empty cluster here.

    The saved states are set aside, as by uninstall: the new keepers would restore them.
    """
    given = module.params
    keeper_service = given["keeper_service_name"]
    services = [keeper_service, given["service"]]
    for service in services:
        if is_own(UNIT % service):
            removal.stop(module, service)
    installation = Installation(services)
    keeper = installation.keeper(keeper_service)
    keeper.jars = keeper.jars or given["data_dir"] + "/repository"
    cluster = keeper.facts.get("cluster", given["cluster_name"])
    add_states(installation, keeper, os.path.normpath(given["state_dir"]), cluster, remove=False)
    removal.remove(module, keeper)
    if is_own(UNIT % given["service"]):
        # With the link, site would start the previous Aether version again.
        for name in ("current", *notes.OF_STEPS):
            Path(given["install_dir"], name).unlink(missing_ok=True)
    removal.purge(module)
