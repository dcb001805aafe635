# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the preflight finds on hosts that are in order."""

from __future__ import annotations

import copy

from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    lines as lines_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.reachability import (
    reach_targets,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.ports import named_ports


def entry(name, state="free", **changes):
    """A host with nothing wrong.

    ``changes`` of wants by name, of facts as facts={…}, of the entry as entry={…}.
    """
    number = int(name[1:])
    wants = dict(
        id=name,
        address="10.0.0.%d" % number,
        cluster_port=8090,
        management_port=8080,
        app_http_port=8070,
        heap="512m",
        endpoint="",
        profile="",
        disk_mb=1024,
        java="java",
        java_version=25,
        java_install=True,
        java_package="openjdk-25-jre-headless",
        jar="/j.jar",
        jar_url="",
        jar_sha256="",
    )
    facts_changes, entry_changes, errors = (
        changes.pop("facts", {}),
        changes.pop("entry", {}),
        changes.pop("errors", []),
    )
    wants.update(changes)
    ports = [
        dict(name=p.name, protocol=p.protocol, port=p.port, state=state, process="", pid=0, unit="")
        for p in named_ports(wants)
    ]
    facts = dict(
        cores=16,
        memory_mb=64 * 1024,
        disks=[
            dict(path="/opt", free_mb=9000, jar=True),
            dict(path="/var/lib", free_mb=9000, jar=False),
        ],
        java_version=25,
        package_manager="apt-get",
        active=False,
        node_id="",
        peers=[],
        ports=ports,
        unprivileged_port_start=1024,
        releases=["0123456789ab"],
        obstacles=[],
        firewall=dict(addresses=[wants["address"]], admitted=None),
        wants=wants,
        clock=dict(sent=100.0, began=100.4, ended=100.6, received=101.0),
    )
    facts.update(facts_changes)
    made = dict(
        host=name,
        in_play=True,
        unreachable="",
        wants=wants,
        errors=errors,
        facts=facts,
        probes=[],
        databases={},
        jar=dict(problem="", size=10_000_000),
    )
    made.update(entry_changes)
    return made


def hosts(count=3, state="free", **of_n2):
    return [
        entry("n%d" % i, state, **(copy.deepcopy(of_n2) if i == 2 else {}))
        for i in range(1, count + 1)
    ]


class Network:
    """Carries what reach_targets asks for.

    ``closed(a, b, protocol, port)``: does a question from a to this port of b get lost?
    """

    def __init__(self, closed, silent=()):
        self.closed, self.silent = closed, set(silent)

    def carry(self, entries):
        looks = {e["host"]: e["facts"] for e in entries if e["facts"]}
        for asker in entries if looks else ():
            for target in reach_targets(looks) if asker["facts"] else ():
                a, b = asker["host"], target["host"]
                is_lost = (
                    a != b
                    and self.closed(a, b, target["protocol"], target["port"])
                    or (b, target["name"]) in self.silent
                )
                asker["probes"].append(
                    dict(target, result="timeout" if is_lost else "ok", detail="")
                )
        return entries


def lines(found):
    return list(lines_of(found))


def open_network(entries):
    return Network(lambda *packet: False).carry(entries)


def one(found, code):
    matching = [f for f in found if f.code == code]
    assert len(matching) == 1, lines(found)
    return matching[0]


def jdk(folder, says, release):
    """Where its java is, which runs no virtual machine."""
    (folder / "bin").mkdir()
    java = folder / "bin" / "java"
    java.write_text("#!/bin/sh\necho 'openjdk version \"%s\" 2026-11-17' >&2\n" % says)
    java.chmod(0o755)
    if release:
        (folder / "release").write_text(release)
    return java
