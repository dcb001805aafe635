# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""save_state with five JARs of 90 MiB against scp, and the memory of a keeper that saves them.

Three sandbox hosts. The seconds are those of the whole commands. scp copies from one host.
"""

from __future__ import annotations

import os
import re
import shutil
import statistics
import subprocess
import tempfile
import time
import zipfile
from pathlib import Path

import hosts as sandbox
from lab import Lab
from support.files.slice_jars import slice_jar

HOSTS = ["n1", "n2", "n3"]
ROUNDS, JARS, MIB = 3, 5, 90
BAR, KEEPER_BAR_MIB = 3.0, 150
ON_HOST = "/var/lib/aether/repository/org/example/*/*/*.jar"
SAVED = "ls /var/lib/aether-state/*[0-9]/artifacts/*.jar"
STATUS = "cat /proc/$(systemctl show aether-keeper --property MainPID --value)/status"


def build(folder: Path) -> None:
    """A blueprint and its JARs, whose content cannot be compressed."""
    lines = ['id = "org.example:shop:1.0.0"']
    for number in range(JARS):
        artifact = "org.example:part%d:1.0.0" % number
        path = slice_jar(folder / ("part%d-1.0.0.jar" % number), artifact)
        with zipfile.ZipFile(path, "a") as jar:
            jar.writestr("filling", os.urandom(MIB * 2**20))
        lines += ["[[slices]]", 'artifact = "%s"' % artifact, "instances = 2"]
    (folder / "shop.toml").write_text("\n".join(lines) + "\n", encoding="utf-8")


def has_saved(lab: Lab, host: str) -> bool:
    paths = lab.pool.exec(host, "sh", "-c", SAVED, check=False).stdout.split()
    return len({Path(path).name for path in paths}) == JARS


def keeper_peak_mib(lab: Lab, host: str) -> int:
    """The most resident memory that the process has had."""
    return (
        int(re.search(r"VmHWM:\s+(\d+)", lab.pool.exec(host, "sh", "-c", STATUS).stdout)[1]) >> 10
    )


def by_play(lab: Lab, target: Path) -> None:
    result = lab.play("save_state", aether_state_dir=str(target))
    assert "MiB done" in result.text, result.tail()


def by_scp(lab: Lab, target: Path) -> None:
    words = ["scp", "-q", "-i", str(sandbox.ssh_key()), *" ".join(sandbox.SSH_OPTIONS).split()]
    subprocess.run([*words, "root@%s:%s" % (lab.ips["n1"], ON_HOST), target], check=True)


def seconds_of(copy, lab: Lab) -> float:
    target = Path(tempfile.mkdtemp(dir=lab.folder))
    began = time.monotonic()
    copy(lab, target)
    seconds = time.monotonic() - began
    assert [jar.stat().st_size >> 20 for jar in target.rglob("*.jar")] == [MIB] * JARS
    shutil.rmtree(target)
    return seconds


def measure(say) -> dict:
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab("bench-save", HOSTS, Path(folder), time_factor=0.2, formation="ok") as lab,
    ):
        say("forming the cluster, and deploying %d JARs of %d MiB" % (JARS, MIB))
        lab.variables = {"aether_keeper": True, "aether_min_healthy_time": 1}
        lab.play("site")
        build(lab.folder)
        lab.play("deploy", given={"aether_blueprint": "shop.toml"})
        lab.wait(lambda: all(has_saved(lab, host) for host in HOSTS), "the keepers to save", 180)
        say("%d rounds" % ROUNDS)
        rounds = [(seconds_of(by_play, lab), seconds_of(by_scp, lab)) for _round in range(ROUNDS)]
        peak = max(keeper_peak_mib(lab, host) for host in HOSTS)
    play, scp = map(statistics.median, zip(*rounds))
    return {
        "seconds": round(play, 1),
        "scp_seconds": round(scp, 1),
        "ratio": round(play / scp, 2),
        "bar": BAR,
        "keeper_peak_mib": peak,
        "keeper_bar_mib": KEEPER_BAR_MIB,
        "within": play / scp <= BAR and peak < KEEPER_BAR_MIB,
        "conditions": {"jars": JARS, "mib_each": MIB, "rounds": ROUNDS, "node": "simulated"},
    }
