# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What this run knows of each host's packet filter, and the visits that read or change it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from ansible import constants as C

from ...module_utils.basics.errors import Data
from ...module_utils.basics.files import read_json, replacing
from ...module_utils.host.firewall.admission import Admission
from ...module_utils.host.firewall.state import FilterState
from ..hosts.member_hosts import run_at_once
from ..inventory.cluster import Inventory
from ..inventory.variables import value_of
from ..plain import plain
from ..report.failure_reasons import reason
from ..run_state import HostResults

PATIENCE = 90.0  # seconds for one visit


class Request(NamedTuple):
    """The options of the module _aether_filter."""

    state: str
    admission: Admission = Admission()


class Visits(NamedTuple):
    """By host, the result of the module, or why there is none."""

    results: dict[str, Data]
    errors: dict[str, str]


def known_state(inventory: Inventory, host: str) -> FilterState | None:
    """Return the newest that an inspection or a visit of this run has found on the host."""
    inspection = HostResults(inventory.variables_of(host)).inspection
    if inspection.get("unreachable"):
        return None
    states = (plain(inspection.get("firewall")), read_json(str(_note_of(host))))
    known = [data for data in states if data]
    return FilterState.from_data(max(known, key=lambda data: data["at"])) if known else None


def _note_of(host: str) -> Path:
    """A file, because a later batch of a serial play does not get the results of this one."""
    return Path(C.DEFAULT_LOCAL_TMP, f"firewall-{quote(host, safe='')}.json")


class FilterHosts:
    """Visits hosts of the inventory for the task of ``action``."""

    def __init__(self, action: Any, inventory: Inventory):
        self._action = action
        self._inventory = inventory

    def visit(self, requests: Mapping[str, Request], as_root: bool = True) -> Visits:
        """Visit these hosts at the same time, and note what each has afterwards."""
        options = {host: self._options(host, request) for host, request in requests.items()}
        module = "pragmatica.aether._aether_filter"
        results = run_at_once(self._action, self._inventory, module, options, PATIENCE, as_root)
        visits = Visits({}, {})
        for host, result in results.items():
            if result.get("failed"):
                visits.errors[host] = " ".join(reason(result)).rstrip(".")
            else:
                visits.results[host] = plain(result)
                with suppress(OSError), replacing(_note_of(host), durable=False) as file:
                    file.write(json.dumps(visits.results[host]["firewall"]).encode())
        return visits

    def _options(self, host: str, request: Request) -> Data:
        service = value_of("aether_service_name", self._inventory.variables_of(host))
        return {"service": service, "state": request.state, "admission": asdict(request.admission)}
