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
from .repair import LOADED, SCRIPT, TIMER, TIMER_FILE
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
    is_in_order: bool = (
        False  # its files and its table are as they were written, and the timer runs
    )
    admission: Admission = field(default_factory=Admission)  # that of the files
    admitted: Sequence[str] | None = None  # to all ports, by the loaded table; None without one
    guests: Sequence[str] = ()  # those of them whose place expires

    @property
    def has_rules(self) -> bool:
        """Tell whether the host has a file of rules, from which it repairs its table."""
        return bool(self.admission.members)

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
        is_in_order=bool(rules and table and _has_files(rules, nft) and _is_kept(module, service)),
        admission=rules.admission if rules else Admission(),
        admitted=addresses_in(table, "members") if table else None,
        guests=_guests_in(table),
    )
    return asdict(state)


def _is_kept(module: Any, service: str) -> bool:
    """Tell whether the whole table is the one of the file, and its timer runs."""
    commands = (["/bin/sh", SCRIPT % service, "check"], ["systemctl", "is-active", TIMER % service])
    return all(module.run_command(command)[0] == 0 for command in commands)


def _has_files(rules: Rules, nft: str) -> bool:
    are_unchanged = all(read_text(path) == text for path, text in rules.files(nft).items())
    return are_unchanged and os.path.exists(LINK.format(rules.service))


def list_table(module: Any, name: str) -> list[Data]:
    """Return the sets, chains and rules of a loaded table. Empty without one."""
    code, out, _err = module.run_command([find_nft(), "--json", "list", "table", "inet", name])
    return list(json.loads(out)["nftables"]) if code == 0 else []


def addresses_in(table: Sequence[Data], name: str) -> list[str]:
    """List the addresses in the two sets of this name."""
    addresses = (element["val"] for element in _elements_in(table, name))
    # A set that was replaced by hand may also have ranges.
    return sorted(address for address in addresses if isinstance(address, str))


def _guests_in(table: Sequence[Data]) -> list[str]:
    return sorted(str(one["val"]) for one in _elements_in(table, "members") if "timeout" in one)


def _elements_in(table: Sequence[Data], name: str) -> list[Data]:
    """List the elements of the two sets of this name, each with its value as ``val``."""
    names = [f"{name}_{family}" for family in FAMILIES.values()]
    sets = [part["set"] for part in table if part.get("set", {}).get("name") in names]
    elements = [element for one in sets for element in one.get("elem", ())]
    return [one["elem"] if _has_details(one) else {"val": one} for one in elements]


def _has_details(element: object) -> bool:
    return isinstance(element, dict) and "elem" in element


def installed_files(service: str) -> list[str]:
    """List the files of the filter. The rules are last, so that a removal can be repeated."""
    others = (DROP_IN, TIMER_FILE, OWN_UNIT, SCRIPT, RULES)
    paths = [LINK.format(service), *(path % service for path in others)]
    return [path for path in paths if os.path.lexists(path) and not is_foreign(path)]


def remove_filter(module: Any, service: str) -> None:
    """Remove the table and its files. Raises OSError."""
    paths = installed_files(service)
    if not paths:
        return
    unit = os.path.basename(OWN_UNIT % service)
    module.run_command(["systemctl", "stop", TIMER % service])
    # This waits for a repair that the timer has just ordered, which would load the table again.
    module.run_command(["systemctl", "start", "--job-mode=ignore-dependencies", unit])
    Path(LOADED % service).unlink(missing_ok=True)
    _delete_tables(module, service)
    _remove_files(paths)
    module.run_command(["systemctl", "daemon-reload"])
    module.run_command(["systemctl", "reset-failed", unit])


def _delete_tables(module: Any, service: str) -> None:
    name = table_name(service)
    for table in (name, name + COUNTING) if find_nft() else ():
        module.run_command([find_nft(), "delete", "table", "inet", table])  # it may not be loaded


def _remove_files(paths: Sequence[str]) -> None:
    for path in map(Path, paths):
        path.unlink()
        if path.parent.suffix in (".d", ".requires"):
            with suppress(OSError):  # others have files there
                path.parent.rmdir()
