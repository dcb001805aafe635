# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""unchanged: tasks and seconds of README's play on three hosts that need no change.

With another checkout, that one forms the cluster, and both take turns on it. Each turn begins with
a run that is not measured, because each version installs its own keepers. No run may start a node.
"""

from __future__ import annotations

import re
import statistics
import tempfile
import time
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.host.inspection import STEADY_AFTER
from lab import ROOT, Lab, Result
from task_times import play_seconds

ROUNDS = 3
HOSTS = ["n1", "n2", "n3"]
# README's inventory, with the defaults that a lab changes.
VARIABLES = {
    "aether_graceful": True,
    "aether_slice_instances": "80%",
    "aether_keeper": True,
    "aether_allow_overload": False,
}


def measure(say, profile: bool = False, against: Path | None = None) -> dict:
    checkouts = {"other_": against, "": ROOT} if against else {"": ROOT}
    results: dict[str, list[Result]] = {prefix: [] for prefix in checkouts}
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab("bench-unchanged", HOSTS, Path(folder), seed=1) as lab,
    ):
        play = write_project(lab)
        use_checkout(lab, against or ROOT)
        lab.form(HOSTS)
        starts = [lab.started(host) for host in HOSTS]
        for number in range(1, ROUNDS + 1):
            for prefix, checkout in checkouts.items():
                say(f"round {number} of {ROUNDS}: {checkout}")
                use_checkout(lab, checkout)
                results[prefix].append(unchanged_run(lab, play, profile))
                if [lab.started(host) for host in HOSTS] != starts:
                    raise SystemExit(f"bench: the play of {checkout} has restarted a node.")
    figures: dict = {}
    for prefix, runs in results.items():
        figures[f"{prefix}tasks"] = max(run.output.count("\nTASK [") for run in runs)
        figures[f"{prefix}seconds"] = round(statistics.median(run.seconds for run in runs), 1)
    if against:
        figures["ratio"] = round(figures["seconds"] / figures["other_seconds"], 2)
    return {**figures, "conditions": {"rounds": ROUNDS, "node": "simulated"}}


def write_project(lab: Lab) -> str:
    """Write README's play and ansible.cfg, and return the play's name. A lab sets the callback."""
    blocks = re.findall(r"```\w+\n(.*?)```", (ROOT / "README.md").read_text("utf-8"), re.S)
    for name, mark in (("roles.yml", "serial: 1"), ("ansible.cfg", "[defaults]")):
        (lab.folder / name).write_text(next(block for block in blocks if mark in block), "utf-8")
    lab.more["ANSIBLE_CONFIG"] = str(lab.folder / "ansible.cfg")
    lab.variables.update(VARIABLES)
    return str(lab.folder / "roles")


def use_checkout(lab: Lab, checkout: Path) -> None:
    collections = lab.folder / "collections"
    link = collections / "ansible_collections/pragmatica/aether"
    link.parent.mkdir(parents=True, exist_ok=True)
    link.unlink(missing_ok=True)
    link.symlink_to(checkout.resolve())
    lab.more["ANSIBLE_COLLECTIONS_PATH"] = str(collections)


def unchanged_run(lab: Lab, play: str, profile: bool) -> Result:
    if lab.play(play).changed:
        time.sleep(STEADY_AFTER)  # until then, a run visits a keeper that has restarted
    play_seconds(lab, play, HOSTS, profile)
    result = lab.results[-1]
    if result.changed:
        raise SystemExit(f"bench: the second run has changed something: {result.changes}")
    return result
