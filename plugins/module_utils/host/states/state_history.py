# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads from a keeper's folder whether a cluster has come back with an older state than its last.

Keepers note that in the next manifest. Those of 0.8.0 and earlier do not, and take a state of a
newer format for a damaged one. That shows as a restored state of an older format that
lacks slices.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from glob import escape, glob

from ...basics.errors import Data
from ...basics.files import read_json
from ...saving.lineage import ANEW
from ...saving.stored import fits

MANIFEST = {"number": int, "cluster": str, "format": (int,), "passed_over": ([str],)}
SLICES = {"blueprints": [{"slices": [{"artifact": str}]}]}


def survey(folder: str, cluster: str | None) -> Data:
    """Return ``saved_states`` of aether_host_info. ``cluster``: None on a host without a keeper."""
    paths = sorted(glob(f"{escape(folder)}/*-????????T??????Z-*[0-9]"))
    manifests = [{**read_json(f"{path}/manifest.json"), "path": path} for path in paths]
    states = [m for m in manifests if fits(m, MANIFEST) and cluster in (None, m["cluster"])]
    if not states:
        return {}
    states.sort(key=lambda state: state["number"])
    return {
        "newest": states[-1]["path"],
        "format": _format(states[-1]),
        "passed_over": [*_damaged(states, paths), *_too_new(states)],
    }


def _format(state: Data) -> int:
    return int(state.get("format") or 1)


def _damaged(states: Sequence[Data], paths: Sequence[str]) -> Iterator[Data]:
    noted = {name for state in states for name in state.get("passed_over") or ()}
    for path in paths:
        if path.rpartition("/")[2] in noted:
            yield {"path": path, "number": path.rpartition("-")[2], "slices": []}


def _too_new(states: Sequence[Data]) -> Iterator[Data]:
    for index, state in enumerate(states[:-1]):
        restored, *later = states[index + 1 :]
        is_of_old_keeper = restored["number"] % ANEW == 0 and "passed_over" not in restored
        if is_of_old_keeper and _format(restored) < _format(state):
            lost = _lost_slices(state, restored, later)
            if lost:
                yield {"path": state["path"], "number": str(state["number"]), "slices": lost}


def _lost_slices(state: Data, restored: Data, later: Sequence[Data]) -> list[str]:
    """List the slices that did not come back, and of which no version was deployed since."""
    back = _slices(restored)
    deployed = {name.rpartition(":")[0] for each in later for name in _slices(each) - back}
    return sorted(name for name in _slices(state) - back if name.rpartition(":")[0] not in deployed)


def _slices(state: Data) -> set[str]:
    content = read_json(f"{state['path']}/state.json")
    blueprints = content["blueprints"] if fits(content, SLICES) else []
    return {part["artifact"] for blueprint in blueprints for part in blueprint["slices"]}
