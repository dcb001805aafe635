# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Full restarts that cannot succeed. Afterwards the former release must serve, with its state."""

from __future__ import annotations

import json
import re
import time

import hosts as sandbox
import judge
from client import Requests
from cluster import APPLICATION_PORT, MEASURED, Cluster, ScenarioFailed
from upgrade import SOURCES, build, state_of

LEFT_BEHIND = "ls -d /run/aether-scratch*; systemctl list-units --all --no-legend 'aether-scratch*'"


def restart_refused(cluster: Cluster) -> None:
    """full_restart with a JAR that ends at once, a wrong Java option, a section that ends a node"""
    cluster.prepare(3)
    jar = build(cluster.lab.jar, cluster.lab.folder / "bad.jar", "Missing")
    storage = {"storage": {"blocks": {"disk_path": "/var/lib/aether/blocks"}}}
    for what, reason, variables in (
        ("a JAR that ends at once", "main class Missing", {"aether_jar": str(jar)}),
        ("a wrong Java option", "NoSuchOption", {"aether_java_options": ["-XX:+NoSuchOption"]}),
        ("a configuration that ends the node", "storage|StackOverflow", {"aether_config": storage}),
    ):
        restart(cluster, what, reason, variables, stops=False)


def restart_undone(cluster: Cluster) -> None:
    """full_restart with a JAR that starts and never forms a cluster"""
    cluster.prepare(3)
    sandbox.javac(SOURCES, cluster.lab.folder / "classes")
    jar = build(cluster.lab.jar, cluster.lab.folder / "bad.jar", "NeverForms")
    said = r"The cluster was down for [\d.]+ s.*\[went_back\]"
    restart(cluster, "a JAR that never forms", said, {"aether_jar": str(jar)}, stops=True)


def restart(cluster: Cluster, what: str, said: str, variables: dict, stops: bool) -> None:
    """``said``: a pattern of the play's message. ``stops``: whether the nodes may stop."""
    members, lab = cluster.members, cluster.lab
    given = {"aether_yes": True, "aether_blueprint_files": [str(cluster.blueprint)], **variables}
    before = {host: state_of(cluster, host) for host in members.values()}
    with Requests(cluster.addresses(members, APPLICATION_PORT), cluster.slice.route) as requests:
        result = cluster.play("full_restart", members, "-e", json.dumps(given))
    faults = cluster.faults(members)
    if result.code != 2 or not re.search(said, result.text):
        faults.append("the play ended with %d: %s" % (result.code, judge.reason(result.output)))
    for host, (release, process) in before.items():
        now = state_of(cluster, host)
        faults += ["%s has the new release" % host] * (now[0] != release)
        faults += ["%s was restarted" % host] * (now[1] != process and not stops)
        left = lab.pool.exec(host, "sh", "-c", LEFT_BEHIND, check=False).stdout
        faults += ["%s still has %s" % (host, left)] * bool(left)
    faults += ["requests failed"] * bool(requests.failed and not stops)
    record = {
        **dict.fromkeys(MEASURED),
        "what": "`full_restart`: 3, %s, with %s" % ("undone" if stops else "refused", what),
        "ended": "; ".join(faults) or "well",
        "seconds": round(result.seconds, 1),
        "requests": requests.sent,
        "failed_requests": requests.failed,
    }
    cluster.keep(record["what"] + time.strftime(" %H%M%S"), result.output, record)
    cluster.settings.report(record)
    if faults:
        raise ScenarioFailed(record["ended"])
