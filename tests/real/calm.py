# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A calm cluster shrinks, restarts, loses a host and rests. Use the options of growing.py.

These scenarios take the members that the one before has left, whatever their ids.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from api_keys import deploying
from bursts import steps_in
from cluster import Cluster, ScenarioFailed, ids
from growing import MESSAGES, MOST_LOST, form_with_random_ids, rejections, steps
from orders import remove
from promises import reported_undrained
from replacement import lost_for_good
from serving import (
    Run,
    another_version,
    counts,
    deploy_options,
    extra_vars,
    first_host,
    form_with_keepers,
    measured,
    serving,
    usual_counts,
)
from subscriptions import require_topics
from under_load import CALM
from upgrade import build, state_of
from wanted_counts import lowered_twice

MOST_FAILED = 5  # requests in a whole playbook
MOST_FAILED_IN_REPLACEMENT = 60
AFTER_DEPLOYMENT = 60  # seconds
# At DEBUG, it shows each subscription that comes or goes. No other logger is raised, because many
# lines from the thread that applies decisions may make stale entries likelier.
SUBSCRIPTIONS_LOGGER = "org.pragmatica.aether.endpoint.TopicSubscriptionRegistry"
CONTROL = "org.example:control:1.0.0"
QUIET_FOR = 600  # seconds
WAVES = 4  # of load on the machine in that time, at most
WAVE_LASTS = 15  # seconds
BUSY_PROCESSES = 12
LOWERED_WITHIN = 120  # seconds


def calm_shrink(cluster: Cluster) -> None:
    """remove the two newest members of five that do not lead, and watch for three minutes"""
    with serving(cluster, 5, any_ids=True):
        remark = "" if sorted(cluster.members) == ids(5) else ", after `add_node` with other ids"
        with within_limits(cluster, f"`remove_node` 5 -> 3{remark}") as run:
            remove_lowering_once(run, *followers(cluster)[:2])


def calm_leader_leaves(cluster: Cluster) -> None:
    """as calm-shrink, but one of the two is the leader"""
    what = "`remove_node` 5 -> 3, with the leader"
    with serving(cluster, 5, any_ids=True), within_limits(cluster, what) as run:
        remove_lowering_once(run, followers(cluster)[0], leader(cluster))


def remove_lowering_once(run: Run, *nodes: str) -> None:
    """Remove members, and note each count that a step has to lower again.

    Before the first step, counts may rise and fall, because making room moves instances.
    """
    run.change_as_planned(
        "remove_node", run.cluster.without(*nodes), *extra_vars(aether_remove=nodes)
    )
    log = Path(run.cluster.lab.more["ANSIBLE_LOG_PATH"]).read_text(encoding="utf-8")
    first_step = min((step.moment for step in steps_in(log)), default=0.0)
    twice = lowered_twice(run.wanted.changes, since=first_step)
    run.faults += [f"{artifact} had to be lowered twice" for artifact in sorted(twice)]


def calm_shrink_killed(cluster: Cluster) -> None:
    """kill a removal while it makes room, and run add_node; kill another, and run it again"""
    what = "`remove_node` 5 -> 3, killed twice while it makes room: reversed, then finished"
    with serving(cluster, 5, any_ids=True), within_limits(cluster, what) as run:
        run.most_failed = float("inf")  # nobody protects the unload that the kill may have begun
        run.most_lost = 1
        leaving = followers(cluster)[:2]
        kill_while_making_room(run, leaving)
        run.play("add_node")
        run.require_usual_counts()
        kill_while_making_room(run, leaving)
        remove(run, *leaving)
        run.require_usual_counts()


def kill_while_making_room(run: Run, leaving: Sequence[str]) -> None:
    """Kill the removal when a count is below that of five members, and that of three."""
    cluster = run.cluster
    smaller = min(usual_counts(cluster, len(cluster.members) - len(leaving)).values())

    def is_lowered() -> bool:
        return min(counts(cluster).values()) < smaller

    def kill(playbook: subprocess.Popen) -> None:
        try:
            cluster.lab.wait(is_lowered, "a lowered count", LOWERED_WITHIN)
        finally:
            os.killpg(playbook.pid, signal.SIGKILL)

    with run.disturbed():
        removal = extra_vars(aether_remove=leaving)
        result = cluster.play_until("remove_node", "Making room", kill, *removal)
    if result.code != -signal.SIGKILL or "Lowered until" in result.text:
        raise ScenarioFailed("remove_node had made its room before it was killed")


def calm_restart(cluster: Cluster) -> None:
    """restart three members that each run every slice"""
    with serving(cluster, 3, any_ids=True), within_limits(cluster, "`rolling_restart` of 3") as run:
        run.change_as_planned("rolling_restart", cluster.members)


def calm_upgrade(cluster: Cluster) -> None:
    """upgrade three members to another build, and roll that back"""
    lab = cluster.lab
    previous = lab.jar
    what = "`upgrade` of 3 to another build, and its rollback"
    check = extra_vars(aether_check_path=cluster.settings.application.route)
    with serving(cluster, 3, any_ids=True):
        newer = build(previous, lab.folder / time.strftime("build-%H%M%S.jar"))
        with within_limits(cluster, what) as run:
            run.most_failed = 2 * MOST_FAILED
            lab.jar = newer
            try:
                run.play("upgrade", *check)
                require_release(run, release_of(newer.read_bytes()))
                release = release_of(previous.read_bytes())
                run.play("upgrade", *check, *extra_vars(aether_release=release))
                require_release(run, release)
            finally:
                lab.jar = previous


def calm_upgrade_after_deploy(cluster: Cluster) -> None:
    """upgrade three members with random ids, a minute after a new version of the application"""
    lab = cluster.lab
    what = "`upgrade` of 3, random ids, a minute after `deploy`"
    form_with_random_ids(cluster)
    with serving(cluster, 3, any_ids=True):
        version = another_version(cluster)
        newer = build(lab.jar, lab.folder / f"build-{cluster.turns['version']}.jar")
        with deploying(lab):
            cluster.play_first("deploy", cluster.members, *deploy_options(version))
        cluster.deployed = version
        time.sleep(AFTER_DEPLOYMENT)
        lab.jar = newer  # later scenarios keep it, as the members do
        with within_limits(cluster, what, drains_all=False) as run:
            run.change_as_planned("upgrade", cluster.members)
            require_release(run, release_of(newer.read_bytes()))


def calm_replace(cluster: Cluster) -> None:
    """replace one of three with random ids at a new address: the middle id, the lowest, the last"""
    what = "`replace_node` of 1 of 3 at a new address, random ids"
    form_with_random_ids(cluster)
    with serving(cluster, 3, any_ids=True):
        dead = sorted(cluster.members)[(1, 0, 2)[cluster.turns["calm replacement"] % 3]]
        cluster.turns["calm replacement"] += 1
        with lost_for_good(cluster, dead) as after:
            options = extra_vars(aether_replace=dead, aether_confirm_dead=dead)
            with within_limits(cluster, what, drains_all=False) as run:
                run.most_failed = MOST_FAILED_IN_REPLACEMENT
                run.fewest_instances = 1
                run.change_as_planned("replace_node", after, *options)
                require_no_overload_after_first_restart(run)


def require_no_overload_after_first_restart(run: Run) -> None:
    planned = steps(run)
    first_restart = [verb for _at, verb, _node in planned].index("restart")
    next_step_began = planned[first_restart + 1][0]
    late = [sent for sent in rejections(run) if sent > next_step_began]
    print(f"    rejected for overload: {len(rejections(run))}, late: {len(late)}", flush=True)
    if late:
        run.faults.append(f"{len(late)} requests were rejected after the first restart")


def calm_rest(cluster: Cluster) -> None:
    """deploy, then ten quiet minutes: the autoscaler must lower --slice, and no other"""
    form_with_keepers(cluster, ids(3))
    deploy_control(cluster)
    control = cluster.slice.artifact
    with serving(cluster, 3):
        try:
            with within_limits(cluster, "`deploy`, then ten quiet minutes, with a control") as run:
                run.most_lost = 0
                run.linger = 0
                run.took = QUIET_FOR
                rest(cluster)
                unloaded = {move.artifact for move in run.instances.moves if move.verb == "unloads"}
                run.faults += [f"{artifact} was unloaded" for artifact in unloaded - {control}]
                if counts(cluster)[control] != 2:
                    run.faults.append("the autoscaler has not lowered the control")
        finally:
            cluster.play_first("undeploy", cluster.members, *extra_vars(aether_blueprint=CONTROL))


def deploy_control(cluster: Cluster) -> None:
    blueprint = cluster.lab.folder / "control.toml"
    blueprint.write_text(
        f'id = "{CONTROL}"\n[[slices]]\nartifact = "{cluster.slice.artifact}"\n'
        "instances = 3\nminAvailable = 2\n",
        encoding="utf-8",
    )
    folder = cluster.slice.jar.resolve().parent
    options = extra_vars(aether_blueprint=blueprint, aether_jars=[folder], aether_yes=True)
    cluster.play_first("deploy", cluster.members, *options)


def rest(cluster: Cluster) -> None:
    """Wait, and let the machine's load rise and fall until the autoscaler has acted."""
    for wave in range(WAVES):
        if wave and counts(cluster)[cluster.slice.artifact] == 3:
            peak_of_load()
        else:
            time.sleep(WAVE_LASTS)
        time.sleep(QUIET_FOR / WAVES - WAVE_LASTS)


def peak_of_load() -> None:
    """Raise the machine's load for a while. Each node takes that for its own."""
    with contextlib.ExitStack() as stack:
        for _process in range(BUSY_PROCESSES):
            command = ["nice", "-n", "19", "sha256sum", "/dev/zero"]
            stack.callback(stack.enter_context(subprocess.Popen(command)).kill)
        time.sleep(WAVE_LASTS)


@contextlib.contextmanager
def within_limits(cluster: Cluster, what: str, drains_all: bool = True) -> Iterator[Run]:
    """Measure a block that must keep the counts. ``drains_all``: and drain each member it stops."""
    require_topics(cluster)
    level = json.dumps({"logger": SUBSCRIPTIONS_LOGGER, "level": "DEBUG"})
    cluster.lab.request("POST", first_host(cluster), "/api/logging/levels", level)
    earlier_plays = len(cluster.lab.results)
    with measured(cluster, f"calm: {what}", CALM, publishing=MESSAGES) as run:
        run.most_failed = MOST_FAILED
        run.may_fail_afterwards = True
        run.most_lost = MOST_LOST
        yield run
        run.must_run = usual_counts(cluster, len(cluster.members))
        output = " ".join(play.text for play in cluster.lab.results[earlier_plays:])
        if drains_all and (run.instances.undrained or reported_undrained(output)):
            run.faults.append("a member stopped without a complete drain")


def leader(cluster: Cluster) -> str:
    return cluster.lab.get(first_host(cluster), "/api/status")["leader"]


def followers(cluster: Cluster) -> list[str]:
    """List the members that do not lead, the newest first."""
    leading = leader(cluster)
    return [node for node in reversed(cluster.members) if node != leading]


def release_of(jar: bytes) -> str:
    return hashlib.sha256(jar).hexdigest()[:12]


def require_release(run: Run, release: str) -> None:
    for host in run.cluster.members.values():
        installed, _process = state_of(run.cluster, host)
        if release not in installed:
            run.faults.append(f"{host} has {installed}, not {release}")


SCENARIOS = (
    calm_shrink,
    calm_restart,
    calm_upgrade,
    calm_leader_leaves,
    calm_upgrade_after_deploy,
    calm_replace,
    calm_shrink_killed,
    calm_rest,
)
