# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A version of a slice that cannot start, and how long it costs the application."""

from __future__ import annotations

import json
import re
import time

import judge
from client import Requests
from cluster import APPLICATION_PORT, BLUEPRINT, MEASURED, Cluster, ScenarioFailed
from slice_versions import CANNOT_START, next_version

KEEPERS = ("-e", "aether_keeper=true")
# Seconds until the keepers have saved a change, and old states of instances are known as such.
SETTLED_WITHIN = 25
PROBLEM = re.compile(r"[^\n]*(out of sync|has removed|instances active)[^\n]*")
WHAT = "`scale_slices`: a version that cannot start"


def bad_version(cluster: Cluster) -> None:
    """a new version that cannot start is applied; the former one serves again"""
    cluster.prepare(3)
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    version = next_version(cluster.slice, cluster.lab.folder / "bad.jar", CANNOT_START)
    host, file = cluster.members["n1"], cluster.lab.folder / "bad.toml"
    cluster.lab.request("PUT", host, version.repository_path, version.jar.read_bytes())
    file.write_text(BLUEPRINT % version.artifact, encoding="utf-8")
    members = cluster.addresses(cluster.members, APPLICATION_PORT)
    with Requests(members, cluster.slice.route) as requests:
        options = ("-e", "aether_blueprint=%s" % file, "-e", "aether_allow_swap=true")
        result = cluster.play("scale_slices", cluster.members, *options)
    time.sleep(SETTLED_WITHIN)
    faults = cluster.faults(cluster.members)
    if "Restored the previous state" not in result.output:
        faults.insert(0, "not restored: " + judge.reason(result.output))
    problem = PROBLEM.search(cluster.play("status", cluster.members, *KEEPERS).output)
    if problem:
        faults.append("status says: %s" % problem[0])
    hosts = cluster.members.values()
    faults += ["%s keeps another state" % h for h in hosts if not keeps_slice(cluster, h)]
    record = {
        **dict.fromkeys(MEASURED),
        "what": WHAT,
        "ended": "; ".join(faults) or "well",
        "seconds": round(result.seconds, 1),
        "requests": requests.sent,
        "failed_requests": requests.failed,
    }
    cluster.keep(WHAT, result.output, record, *requests.failures)
    cluster.settings.report(record)
    if faults:
        cluster.members = {}
        raise ScenarioFailed(record["ended"])


def keeps_slice(cluster: Cluster, host: str) -> bool:
    """Whether the newest saved state of the host has the slice in the version that runs."""
    newest = "cat $(ls -dt /var/lib/aether-state/*Z-*/ | head -1)state.json"
    state = json.loads(cluster.lab.pool.exec(host, "sh", "-c", newest).stdout)
    found = {s["artifact"] for blueprint in state["blueprints"] for s in blueprint["slices"]}
    return found == {cluster.slice.artifact}
