# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads from a keeper's folder whether a cluster has come back with an older state than its last.

Keepers note that in the next manifest.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from glob import escape, glob

from ...basics.errors import Data
from ...basics.files import read_json
from ...saving.stored import fits

MANIFEST = {"number": int, "cluster": str, "format": (int,), "passed_over": ([str],)}


def survey(folder: str, cluster: str | None) -> Data:
    """Return ``saved_states`` of a HostState. ``cluster``: None on a host without a keeper."""
    paths = sorted(glob(f"{escape(folder)}/*-????????T??????Z-*[0-9]"))
    manifests = [{**read_json(f"{path}/manifest.json"), "path": path} for path in paths]
    states = [m for m in manifests if fits(m, MANIFEST) and cluster in (None, m["cluster"])]
    if not states:
        return {}
    states.sort(key=lambda state: state["number"])
    return {
        "newest": states[-1]["path"],
        "format": _format(states[-1]),
        "passed_over": list(_damaged(states, paths)),
    }


def _format(state: Data) -> int:
    return int(state.get("format") or 1)


def _damaged(states: Sequence[Data], paths: Sequence[str]) -> Iterator[Data]:
    noted = {name for state in states for name in state.get("passed_over") or ()}
    for path in paths:
        if path.rpartition("/")[2] in noted:
            yield {"path": path, "number": path.rpartition("-")[2]}
