# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the first rule of support/clusters/run_rules.py on sandbox hosts, for counts and minimums.

Keepers and the tests' own faults write there at any time. So a run is judged only if the cluster is
complete, and has no note that a keeper may carry out, both before and afterwards.
"""

from __future__ import annotations

import http.client
import json
import re
import sys
import urllib.request
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))  # for programs that run without pytest
from support.clusters.run_rules import Count, Snapshot, check_nothing_written
from support.clusters.snapshots import EXTRAS, read_notes

# The others have several stages, or are a test's own.
WITH_ONE_PLAN = ("site", "add_node", "remove_node", "rolling_restart", "upgrade")
PLAN = re.compile(r"^TASK \[[^\n]*Show or refuse the plan\].*?^(ok|fatal): ", re.M | re.S)
PATIENCE = 0.5  # seconds; a test may have made the member hang


def calm_snapshot(lab, hosts) -> Snapshot | None:
    """Ask the first of these hosts. None if the cluster is not calm, or does not tell."""
    try:
        status, topology, slices, overrides = (
            _get(lab, hosts[0], f"/api/{path}")
            for path in ("status", "cluster/topology", "slices", "config/overrides")
        )
        is_complete = status["cluster"]["nodeCount"] == topology["clusterSize"]
        counts = {
            entry["artifact"]: Count(entry["targetInstances"], entry["minInstances"])
            for entry in slices["slices"]
        }
        has_notes = overrides.get(EXTRAS) or read_notes(_note_files(lab))
    except (OSError, ValueError, KeyError, TypeError, http.client.HTTPException):
        return None
    if has_notes or not is_complete or status["leader"] == "none":
        return None
    return Snapshot(counts, writes=frozenset(counts.items()))


def check_run(lab, hosts, result, before: Snapshot | None, is_dry_run: bool) -> None:
    if before and (is_dry_run or _is_refused(result)):
        after = calm_snapshot(lab, hosts)
        if after and after.counts.keys() == before.counts.keys():  # else a keeper restores
            check_nothing_written(before, after, is_dry_run)


def _is_refused(result) -> bool:
    if result.code == 0 or result.name not in WITH_ONE_PLAN:
        return False
    return "[not_confirmed]" in result.output or PLAN.findall(result.output) == ["fatal"]


def _get(lab, host, path):
    url = lab.url(host) + path
    with urllib.request.urlopen(url, timeout=PATIENCE, context=lab.context) as response:
        return json.load(response)


def _note_files(lab) -> list[Path]:
    roots = [Path(f"/proc/{pid}/root") for pid in map(lab.pool.init_pid, lab.hosts) if pid]
    on_hosts = [file for root in roots for file in root.glob("var/lib/aether/drains/*.json")]
    return [*lab.folder.glob("state/pragmatica.aether/*.json"), *on_hosts]
