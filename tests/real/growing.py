# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A busy cluster grows. Run it with --topics, --linger 90 and -e aether_slice_instances=80%.

--application must have the slice of under_load.py beside slices with topics, and
--application-route must be a path of that slice. Another client publishes five messages a second.
"""

from __future__ import annotations

import contextlib
import os
import random
import re
import signal
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from pathlib import Path

from cluster import SMALL, Cluster, ScenarioFailed, ids
from serving import MOST_FAILED, Run, form_with_keepers, measured, serving, usual_counts
from subscriptions import require_topics
from under_load import BUSY, require_shares

OVERLOAD = 36  # requests a second; three instances serve 30, four serve 40
MESSAGES = 5  # requests a second that publish
MOST_LOST = 0.001  # of the messages
REJECTED = "overloaded"
RANDOM_PREFIX = "i-"
STEP_BEGINS = re.compile(r"^(\S+ \S+) .*Starting step \d+ of \d+: (\w+) (\S+)", re.M)


def busy_grow(cluster: Cluster) -> None:
    """add two members to three that are 80 percent busy, and take orders"""
    grow(cluster, ids(3), ("n4", "n5"))


def busy_grow_to_7(cluster: Cluster) -> None:
    """the same from five members to seven"""
    grow(cluster, ids(5), ("n6", "n7"))


def busy_grow_first_ids(cluster: Cluster) -> None:
    """as busy-grow, with new ids that sort before all others, so the leader restarts first"""
    with growing(cluster, ids(3), ("a4", "a5"), ", new ids sort first") as (run, grown):
        run.most_failed = float("inf")  # two instances cannot serve the load meanwhile
        run.most_lost = 1
        run.change("add_node", grown)


def busy_grow_middle_ids(cluster: Cluster) -> None:
    """as busy-grow, with new ids that sort between the others"""
    grow(cluster, ids(3), ("n1b", "n2b"), ", new ids sort between")


def busy_grow_random_ids(cluster: Cluster) -> None:
    """as busy-grow, with random ids, as a cloud's are (see --seed); keeps three such members"""
    if form_with_random_ids(cluster):
        new = random_ids(cluster.settings.seed, 5)[3:]
    else:
        cluster.turns["random ids"] += 1
        new = random_ids(f"{cluster.settings.seed}-{cluster.turns['random ids']}", 2)
    members = list(cluster.members)
    print(f"    ids: {', '.join([*members, *new])}", flush=True)
    grow(cluster, members, new, ", random ids")


def form_with_random_ids(cluster: Cluster) -> bool:
    """Provide three members with random ids, and tell whether that took a new cluster."""
    members = cluster.members
    if len(members) == 3 and all(node.startswith(RANDOM_PREFIX) for node in members):
        return False
    form_with_keepers(cluster, random_ids(cluster.settings.seed, 5)[:3])
    return True


def random_ids(seed: int | str, count: int) -> list[str]:
    numbers = random.Random(seed).sample(range(16**6), count)
    return [f"{RANDOM_PREFIX}{number:06x}" for number in numbers]


def busy_grow_killed(cluster: Cluster) -> None:
    """as busy-grow-middle-ids, killed after step 1 and after step 3, and run again each time"""
    remark = ", new ids sort between, killed after steps 1 and 3"
    with growing(cluster, ids(3), ("n1b", "n2b"), remark) as (run, grown):
        run.most_failed = float("inf")  # nobody finishes the drain that the kill may have begun
        run.most_lost = 1
        with run.disturbed():
            kill_after(cluster, grown, "Step 1 of 6")
            kill_after(cluster, grown, "Step 2 of 5")
        run.change("add_node", grown)


def overloaded_grow(cluster: Cluster) -> None:
    """add two members to three that cannot serve their load"""
    with growing(cluster, ids(3), ("n4", "n5"), rate=OVERLOAD) as (run, grown):
        run.most_failed = float("inf")
        run.change("add_node", grown)
        time.sleep(run.linger)
        run.linger = 0
        last_rejection = max(rejections(run), default=0.0)
        fifth_step = steps(run)[4][0]
        early = fifth_step - last_rejection
        print(f"    the overload ended {early:.0f} s before the fifth step", flush=True)
        if early < 0:
            run.faults.append("overloaded after the fifth step began")


def grow(cluster: Cluster, members: Sequence[str], new: Sequence[str], remark: str = "") -> None:
    with growing(cluster, members, new, remark) as (run, grown):
        run.change_as_planned("add_node", grown)
        run.most_failed = MOST_FAILED * sum(verb == "restart" for _at, verb, _node in steps(run))
        if rejections(run):
            run.faults.append(f"{len(rejections(run))} requests were rejected for overload")


@contextlib.contextmanager
def growing(
    cluster: Cluster,
    members: Sequence[str],
    new: Sequence[str],
    remark: str = "",
    rate: float = BUSY,
) -> Iterator[tuple[Run, dict[str, str]]]:
    """Yield the measurement, and the members that it must end with."""
    require_topics(cluster)
    what = f"busy: `add_node` {len(members)} -> {len(members) + len(new)}{remark}, {rate} a second"
    with serving(cluster, len(members), any_ids=set(members) == set(cluster.members)):
        grown = cluster.with_new(*new)
        for node in new:
            cluster.lab.wipe(grown[node])  # so each run includes the installation
        with measured(cluster, what, rate, publishing=MESSAGES) as run:
            run.may_fail_afterwards = True
            run.most_lost = MOST_LOST
            run.must_run = usual_counts(cluster, len(grown))
            yield run, grown
            order = ", ".join(f"{verb} {node}" for _at, verb, node in steps(run))
            print(f"    order: {order}", flush=True)
            require_shares(run)


def steps(run: Run) -> list[tuple[float, str, str]]:
    """Read when each step began, in seconds since the client's start, with its verb and node."""
    log = Path(run.cluster.lab.more["ANSIBLE_LOG_PATH"]).read_text(encoding="utf-8")
    client_began = time.time() - run.requests.elapsed
    return [
        (datetime.fromisoformat(moment).timestamp() - client_began, verb, node)
        for moment, verb, node in STEP_BEGINS.findall(log)
    ]


def rejections(run: Run) -> list[float]:
    return [sent for sent, why in run.requests.failures if REJECTED in why]


def kill_after(cluster: Cluster, members: Mapping[str, str], line: str) -> None:
    """Run add_node, and kill it when the step after the one with this line begins."""

    def kill(play: subprocess.Popen) -> None:
        for printed in play.stdout:
            if "Starting step" in printed:
                os.killpg(play.pid, signal.SIGKILL)
                return

    node_ids = {host: node for node, host in members.items()}
    options = cluster.settings.play_options
    given = dict(option.split("=", 1) for option in options if "=" in option)
    variables = {**SMALL, "ids": node_ids, "given": {**cluster.settings.config, **given}}
    result = cluster.lab.play_until("add_node", list(node_ids), line, kill, **variables)
    if result.code != -signal.SIGKILL:
        raise ScenarioFailed(f"add_node ended with {result.code} before it was killed")


SCENARIOS = (
    busy_grow,
    busy_grow_to_7,
    busy_grow_first_ids,
    busy_grow_middle_ids,
    busy_grow_random_ids,
    busy_grow_killed,
    overloaded_grow,
)
