# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the packet filter of this host, and removes it."""

from __future__ import annotations

import json
import os
import shutil
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from ...basics.errors import Data
from ..system.addresses import clients_of, own_addresses
from ..system.machine import read_text
from ..system.unit import is_foreign
from .admission import Admission
from .rules import COUNTING, DROP_IN, FAMILIES, LINK, OWN_UNIT, RULES, Rules, table_name

SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


@dataclass(frozen=True)
class FilterState:
    """What a visit finds. It travels as the result ``firewall`` of several modules."""

    at: float = 0.0  # by the host's clock
    addresses: Sequence[str] = ()  # of the host's interfaces
    clients: Sequence[str] = ()  # they use the management port
    has_nft: bool = False
    is_installed: bool = False  # it has one of the files
    is_in_order: bool = False  # it has all files as they were written, and their table is loaded
    admission: Admission = field(default_factory=Admission)  # that of the files
    admitted: Sequence[str] | None = None  # to all ports, by the loaded table; None without one

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> FilterState:
        return cls(**{**data, "admission": Admission(**data["admission"])})


def find_nft() -> str:
    """Return the path of the program nft. Empty if the host lacks it."""
    return shutil.which("nft", path=SYSTEM_PATH) or ""


def read_filter(module: Any, service: str, management_port: int = 0) -> Data:
    """Return the FilterState as plain data. Only a host with a file of rules runs nft."""
    nft = find_nft()
    rules = Rules.from_text(service, read_text(RULES % service))
    table = list_table(module, table_name(service)) if rules and nft else []
    state = FilterState(
        at=time.time(),
        addresses=own_addresses(),
        clients=clients_of(management_port),
        has_nft=bool(nft),
        is_installed=bool(installed_files(service)),
        is_in_order=bool(rules and _is_loaded(rules, table) and _has_files(rules, nft)),
        admission=rules.admission if rules else Admission(),
        admitted=addresses_in(table, "members") if table else None,
    )
    return asdict(state)


def _is_loaded(rules: Rules, table: Sequence[Data]) -> bool:
    return any(part.get("rule", {}).get("comment") == rules.checksum for part in table)


def _has_files(rules: Rules, nft: str) -> bool:
    are_unchanged = all(read_text(path) == text for path, text in rules.files(nft).items())
    return are_unchanged and os.path.exists(LINK.format(rules.service))


def list_table(module: Any, name: str) -> list[Data]:
    """Return the sets, chains and rules of a loaded table. Empty without one."""
    code, out, _err = module.run_command([find_nft(), "--json", "list", "table", "inet", name])
    return list(json.loads(out)["nftables"]) if code == 0 else []


def addresses_in(table: Sequence[Data], name: str) -> list[str]:
    """List the addresses in the two sets of this name."""
    names = [f"{name}_{family}" for family in FAMILIES.values()]
    sets = [part["set"] for part in table if part.get("set", {}).get("name") in names]
    elements = [element for one in sets for element in one.get("elem", ())]
    # An element that expires is a dictionary.
    return sorted(one["elem"]["val"] if isinstance(one, dict) else one for one in elements)


def installed_files(service: str) -> list[str]:
    """List the files of the filter. The rules are last, so that a removal can be repeated."""
    paths = [LINK.format(service), DROP_IN % service, OWN_UNIT % service, RULES % service]
    return [path for path in paths if os.path.lexists(path) and not is_foreign(path)]


def remove_filter(module: Any, service: str) -> None:
    """Remove the table and its files. Raises OSError."""
    paths = installed_files(service)
    if not paths:
        return
    name = table_name(service)
    for table in (name, name + COUNTING) if find_nft() else ():
        module.run_command([find_nft(), "delete", "table", "inet", table])  # it may not be loaded
    for path in map(Path, paths):
        path.unlink()
        if path.parent.suffix in (".d", ".requires"):
            with suppress(OSError):  # others have files there
                path.parent.rmdir()
    module.run_command(["systemctl", "daemon-reload"])
