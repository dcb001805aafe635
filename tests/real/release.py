# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""New versions of an application: a good one, and two that must not stay."""

from __future__ import annotations

import time

import judge
from client import Requests
from cluster import APPLICATION_PORT, BLUEPRINT, MEASURED, Cluster, ScenarioFailed, Slice
from slice_versions import ANSWERS_404, CANNOT_START, next_version

MOST_FAILED = 5  # requests, of 10 a second
LONGEST_OUTAGE = 10.0  # seconds
SETTLED_WITHIN = 25  # seconds; members show old states of removed instances meanwhile


def release(cluster: Cluster) -> None:
    """release a new version, one that cannot start, one without its routes, and the first again"""
    cluster.prepare(3)
    first = cluster.slice
    try:
        releases(cluster, first)
    finally:  # the next scenario needs the first version
        cluster.slice = first
    cluster.wipe()  # and its own blueprint, which has other numbers


def releases(cluster: Cluster, first: Slice) -> None:
    good = next_version(first, cluster.lab.folder / "good.jar")
    release_well(cluster, good)
    faults = (
        ("cannot start", CANNOT_START, "failed"),
        ("answers with 404", ANSWERS_404, "bad_version"),
    )
    for later, (what, without, code) in enumerate(faults, 1):
        bad = next_version(good, cluster.lab.folder / "bad.jar", without, later)
        away = outage(measured(cluster, bad, "a version that " + what, code))
        if away > LONGEST_OUTAGE:
            raise ScenarioFailed("the former version was away for %.1f s" % away)
    release_well(cluster, first)


def release_well(cluster: Cluster, version: Slice, what: str = "a good version") -> None:
    requests = measured(cluster, version, what)
    cluster.slice = version
    if requests.failed > MOST_FAILED:
        raise ScenarioFailed("%d requests failed" % requests.failed)


def measured(cluster: Cluster, version: Slice, what: str, code: str = "") -> Requests:
    """Run the play while a client asks. ``code``: of the failure that it should have."""
    file = cluster.lab.folder / "release.toml"
    new_id = "org.example:real:" + version.artifact.split(":")[2]
    text = (BLUEPRINT % version.artifact).replace("org.example:real:1.0.0", new_id)
    text = text.replace("instances = 2", "instances = %d" % len(cluster.members))
    file.write_text(text, encoding="utf-8")
    members = cluster.addresses(cluster.members, APPLICATION_PORT)
    with Requests(members, version.route) as requests:
        options = ("-e", "aether_blueprint=%s" % file, "-e", "aether_check_path=" + version.route)
        result = cluster.play("deploy", cluster.members, *options)
    faults = cluster.faults(cluster.members)
    ends = time.monotonic() + SETTLED_WITHIN
    while faults and time.monotonic() < ends:
        time.sleep(2)
        faults = cluster.faults(cluster.members)
    if bool(result.code) != bool(code) or code and "[%s]" % code not in result.output:
        faults.insert(0, "exit code %d: %s" % (result.code, judge.reason(result.output)))
    record = {
        **dict.fromkeys(MEASURED),
        "what": "`deploy`: " + what,
        "ended": "; ".join(faults) or "well",
        "seconds": round(result.seconds, 1),
        "requests": requests.sent,
        "failed_requests": requests.failed,
    }
    cluster.keep(record["what"], result.output, record, *requests.failures)
    cluster.settings.report(record)
    if faults:
        raise ScenarioFailed(record["ended"])
    return requests


def outage(requests: Requests) -> float:
    """Seconds from the first to the last request that a member failed."""
    times = [when for when, _ in requests.failures]
    return max(times) - min(times) if times else 0.0
