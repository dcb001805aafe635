# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster that was installed by hand is taken over, and grows."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import by_hand
from client import failure
from cluster import APPLICATION_PORT, Cluster, ScenarioFailed
from inventories import make_untidy

THRESHOLD = '{"metric": "cpu.usage", "warning": 0.6, "critical": 0.85}'


def adopt(cluster: Cluster) -> None:
    """three nodes are installed by hand, with an application: adopt, adopt again, add_node"""
    cluster.wipe()
    lab, three, settings = cluster.lab, cluster.with_new("n1", "n2", "n3"), cluster.settings
    install(cluster, list(three))
    make_untidy(lab)
    cluster.members, cluster.has_state = three, True
    before = configuration(cluster, "n1")
    printed = cluster.play("adopt", three, "--check").output
    if by_hand.PASSWORD in printed:
        raise ScenarioFailed("adopt --check has shown a password")
    options = [*settings.play_options, *by_hand.paste(lab, printed)]
    cluster.settings = replace(settings, play_options=options)
    try:
        cluster.measure("`adopt`: 3 that were installed by hand", "adopt", three)
        cluster.measure("`adopt`: again", "adopt", three)
        changes = lab.results[-1].changes
        five = cluster.with_new("n4", "n5")
        cluster.measure("`add_node`: 3 -> 5 after `adopt`", "add_node", five)
        faults = {
            "the second adopt changed %s" % changes: changes,
            "another configuration": any(configuration(cluster, n) != before for n in five),
        }
        if any(faults.values()):
            cluster.judged("`adopt`, then `add_node`", "; ".join(filter(faults.get, faults)), 0)
    finally:
        cluster.settings = settings
    cluster.wipe()


def install(cluster: Cluster, hosts: list[str]) -> None:
    lab, slice_ = cluster.lab, cluster.slice
    jars = {slice_.repository_path.removeprefix("/repository/"): slice_.jar.read_bytes()}
    for host in hosts:
        by_hand.install(lab, host, hosts, jars)
    by_hand.start(lab, hosts)
    blueprint = cluster.blueprint.read_text(encoding="utf-8")
    for path, body in (("/api/blueprint", blueprint), ("/api/thresholds", THRESHOLD)):
        lab.wait(partial(lab.request, "POST", hosts[0], path, body), "an answer to " + path)
    addresses = ["%s:%d" % (lab.ips[host], APPLICATION_PORT) for host in hosts]
    lab.wait(lambda: not any(failure(a, "GET", slice_.route) for a in addresses), "the slice", 120)


def configuration(cluster: Cluster, node: str) -> tuple[object, ...]:
    """What the node shows to the application, and what its process has."""
    shown = cluster.lab.get(cluster.members[node], "/api/config")
    of_application = {key: value for key, value in shown.items() if key.startswith("app.")}
    if not of_application:
        raise ScenarioFailed("%s shows no configuration of the application" % node)
    return of_application, by_hand.environment(cluster.lab, cluster.members[node]).get("SHOP_MODE")
