# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter newest_state, which goes by the names of folders. No playbook uses it any more."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.saving.lineage import Version
from ...module_utils.saving.versions import Keepers
from ...module_utils.saving.versions import Report as Claim

SAVED = re.compile(r"-(\d{8}T\d{6}Z)-(\d+)$")


def newest_state(found: Mapping[str, Iterable[Any]], most: bool = False, members: int = 0) -> Data:
    """See newest_state.yml."""
    saved: dict[str, dict[Version, str]] = {host: {} for host in found}
    for host, entries in found.items():
        for path in (e if isinstance(e, str) else e["path"] for e in entries):
            for at, number in SAVED.findall(path):
                saved[host][Version(int(number), at, number)] = path
    holders = sorted(host for host in saved if saved[host])
    if not holders or most and len(holders) <= len(found) // 2:
        return {}
    silent = (str(number) for number in range(len(found), members))
    claims = {host: Claim(tuple(sorted(saved[host], reverse=True))) for host in holders}
    newest = Keepers("", (*found, *silent), claims).winner()
    newest = newest or max(version for host in holders for version in saved[host])
    host = next(host for host in found if newest in saved[host])
    return {
        "host": host,
        "path": saved[host][newest],
        "number": newest.number,
        "at": newest.at,
        "hosts": holders,
    }
