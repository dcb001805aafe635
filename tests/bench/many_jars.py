# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How long it takes to find 1,000 JARs in a Maven project, against 100."""

from __future__ import annotations

import statistics
import tempfile
import time
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.search import JarSearch
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    build,
)
from support.files.slice_jars import slice_jar

ROUNDS, FEW, MANY = 5, 100, 1000
BAR = 15.0


def seconds_to_find(count: int, project: Path) -> float:
    """Processor time, as the median of the rounds."""
    artifacts = [f"org.example:s{number}:1.0.0" for number in range(count)]
    for number, artifact in enumerate(artifacts):
        slice_jar(project / f"s{number}" / "target" / f"s{number}-1.0.0.jar", artifact)
    rounds = []
    for _round in range(ROUNDS):
        began = time.process_time()
        found = build.find_jars(artifacts, JarSearch([project]))
        rounds.append(time.process_time() - began)
        assert len(found) == count
    return statistics.median(rounds)


def measure(say) -> dict:
    say(f"{ROUNDS} rounds")
    with tempfile.TemporaryDirectory() as folder:
        few = seconds_to_find(FEW, Path(folder, "few"))
        many = seconds_to_find(MANY, Path(folder, "many"))
    return {
        "seconds_for_100": round(few, 3),
        "seconds_for_1000": round(many, 3),
        "ratio": round(many / few, 1),
        "bar": BAR,
        "within": many / few <= BAR,
        "conditions": {"rounds": ROUNDS},
    }
