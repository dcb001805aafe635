# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Upgrades: a good release, and three that must not get past the first member."""

from __future__ import annotations

import zipfile
from pathlib import Path

import hosts as sandbox
import judge
from cluster import MEASURED, Cluster, ScenarioFailed

MANIFEST = "META-INF/MANIFEST.MF"
SOURCES = Path(__file__).parent / "java"
BAD = {  # main class -> what is wrong with the release
    "Missing": "ends at once",
    "NeverReady": "never gets ready",
    "SlowLater": "is slow after a minute",
}
TRIAL = ("-e", "aether_trial_seconds=90", "-e", "aether_sync_attempts=1")


def upgrade(cluster: Cluster) -> None:
    """upgrade five members to another build, and to three bad releases, of which none must stay"""
    cluster.prepare(5)
    good, first = cluster.lab.folder / "build.jar", cluster.lab.jar
    build(first, good)
    cluster.lab.jar = good
    try:
        cluster.measure("`upgrade`: 5, to another build", "upgrade", cluster.members)
        sandbox.javac(SOURCES, cluster.lab.folder / "classes")
        for main, what in BAD.items():
            cluster.lab.jar = build(first, cluster.lab.folder / "bad.jar", main)
            try_bad_release(cluster, what)
    finally:
        cluster.lab.jar = first


def try_bad_release(cluster: Cluster, what: str) -> None:
    before = {host: state_of(cluster, host) for host in cluster.members.values()}
    result = cluster.play("upgrade", cluster.members, *TRIAL)
    after = {host: state_of(cluster, host) for host in before}
    faults = cluster.faults(cluster.members)
    if result.code != 2:
        faults.append("the play ended with %d" % result.code)
    faults += ["%s has the new release" % h for h in before if after[h][0] != before[h][0]]
    restarted = [host for host in before if after[host][1] != before[host][1]]
    if len(restarted) > 1:
        faults.append("restarted: %s" % ", ".join(restarted))
    record = dict.fromkeys(MEASURED)
    record.update(
        what="`upgrade`: 5, to a release that %s" % what, seconds=round(result.seconds, 1)
    )
    record["ended"] = "; ".join(faults) or "well"
    cluster.keep(str(record["what"]), result.output, record, judge.reason(result.output))
    cluster.settings.report(record)
    if faults:
        raise ScenarioFailed(record["ended"])


def state_of(cluster: Cluster, host: str) -> tuple[str, str]:
    """(release, id of the node's process)."""
    read = "readlink /opt/aether/current; systemctl show --property=MainPID --value aether"
    release, process = cluster.lab.pool.exec(host, "sh", "-c", read).stdout.split()
    return release, process


def build(jar: Path, path: Path, main: str = "") -> Path:
    """Another build of the same release. ``main``: the class that starts instead of the node's."""
    classes = path.parent / "classes"
    with zipfile.ZipFile(jar) as old, zipfile.ZipFile(path, "w") as new:
        for entry in old.infolist():
            if entry.filename == "build.txt":
                continue
            data = old.read(entry)
            if main and entry.filename == MANIFEST:
                data = data.replace(b"org.pragmatica.aether.Main", main.encode())
            new.writestr(entry, data)
        new.writestr("build.txt", path.name)
        if main and (classes / (main + ".class")).exists():
            new.write(classes / (main + ".class"), main + ".class")
    return path
