# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The main playbooks on sandbox hosts, whose simulated nodes need a tenth of the real time."""

from __future__ import annotations

import tempfile
from collections.abc import Callable
from pathlib import Path

from lab import THREE, Lab
from task_times import play_seconds

FIVE = [*THREE, "n4", "n5"]
# Each run with its playbook and the options of Lab.play.
RUNS = {
    "form": ("site", {}),
    "unchanged_site": ("site", {}),
    "status": ("status", {}),
    "rolling_restart": ("rolling_restart", {}),
    "add_node": ("add_node", {"hosts": FIVE}),
    "remove_node": ("remove_node", {"hosts": FIVE, "given": {"aether_remove": "n4,n5"}}),
}


def measure(say: Callable[[str], None], profile: bool = False) -> dict:
    seconds = {}
    with tempfile.TemporaryDirectory() as folder, Lab("bench", FIVE, Path(folder)) as lab:
        for name, (playbook, options) in RUNS.items():
            say(name)
            seconds[name] = play_seconds(lab, playbook, profile, **options)
    return seconds
