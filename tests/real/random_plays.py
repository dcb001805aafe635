# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plays in an order that nobody has thought of, while one client asks all the time."""

from __future__ import annotations

import random
import time
from collections.abc import Iterator

from cluster import Cluster, ScenarioFailed
from serving import (
    Run,
    attention,
    counts,
    measured,
    serving,
    unanswered,
    works_again,
)
from unloading import FEWEST, REPAIRED_WITHIN, deploy_next_version, scale

# Shuffled for each round, so that a short run has every play, too.
ROUND = ("scale", "scale", "scale", "scale", "deploy", "resize", "resize", "restart")
PAUSE = 10  # seconds between two plays, before status runs


def random_plays(cluster: Cluster) -> None:
    """scale, deploy, add, remove and restart at random, for --minutes and by --seed"""
    settings = cluster.settings
    chance = random.Random(settings.seed)
    what = f"random playbooks for {settings.minutes:g} minutes"
    with serving(cluster, 5), measured(cluster, what) as run:
        run.gap_after_autoscaler = REPAIRED_WITHIN
        for number, kind in enumerate(kinds(settings.seed), start=1):
            if run.requests.elapsed > 60 * settings.minutes:
                break
            print(f"  {time.strftime('%T')} seed {settings.seed}, {number}: {kind}", flush=True)
            try:
                play(run, kind, chance)
            except ScenarioFailed as failure:
                run.faults.append(str(failure))
                with run.disturbed():
                    assert works_again(cluster), "site did not repair the cluster"
            time.sleep(PAUSE)
            compare_status(run, number)
            so_far = [f"{run.requests.failed} failed requests", *run.faults]
            so_far += run.missed_targets(run.messages.lost())
            print(f"    so far: {'; '.join(so_far)}", flush=True)


def kinds(seed: int) -> Iterator[str]:
    chance = random.Random(seed)
    while True:
        yield from chance.sample(ROUND, len(ROUND))


def play(run: Run, kind: str, chance: random.Random) -> None:
    cluster = run.cluster
    if kind == "scale":
        artifact, count = chance.choice(sorted(counts(cluster).items()))
        possible = set(range(FEWEST, len(cluster.members) + 1)) - {count}
        scale(run, artifact, chance.choice(sorted(possible) or [count]))
    elif kind == "deploy":
        deploy_next_version(run)
    elif kind == "restart":
        run.play("rolling_restart")
    elif len(cluster.members) == 3:
        run.change("add_node", cluster.with_new("n4", "n5"))
    else:
        fit_into(run, 3)
        run.change("remove_node", cluster.without("n4", "n5"), "-e", "aether_remove=n5,n4")


def fit_into(run: Run, members: int) -> None:
    """Lower the counts that the remaining members cannot run."""
    cluster = run.cluster
    for artifact in counts(cluster):
        if counts(cluster)[artifact] > members:
            scale(run, artifact, members)


def compare_status(run: Run, number: int) -> None:
    """Note a fault if a route does not answer, whatever else status reports."""
    reported = attention(run.cluster)
    if reported:
        print(f"    status: {reported}", flush=True)
    if lost := next(unanswered(run.cluster, run.probes), None):
        status = "is not clean" if reported else "is clean"
        run.faults.append(f"after play {number}, {lost}; status {status}")
