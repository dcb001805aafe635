# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every route stays reachable while instances are unloaded, on five members behind HAProxy.

The application has fewer instances than members. The second application is the slice of --slice.
"""

from __future__ import annotations

import contextlib
import json
import time
from collections import Counter
from collections.abc import Iterator

from autoscaler import scalings
from built import Application
from cluster import Cluster, ScenarioFailed
from probes import Probes
from serving import (
    MOST_FAILED,
    Run,
    another_version,
    attention,
    counts,
    deploy_options,
    extra_vars,
    measured,
    serving,
    unanswered,
)
from several_slices import loaded_slices
from slice_versions import next_version

MEMBERS = 5
FEWEST = 2  # instances
SECOND = "org.example:second:1.0.0"
LONGEST_GAP = 5  # seconds with failed requests, while another application is unloaded
REPAIRED_WITHIN = 30  # seconds
LOCK = "/run/aether.lock"
BALANCER_RISES = 3  # seconds until HAProxy uses a member that is ready again


def routes_scale(cluster: Cluster) -> None:
    """two slices in turn go to five instances, then to two; other ones in each run"""
    what = "`scale_slices`: two slices in turn to 5 instances, then to 2"
    with serving(cluster, MEMBERS), measured(cluster, what) as run:
        slices = sorted(cluster.deployed.slices)
        starts_before = starts(cluster)
        for _slice in range(2):
            cluster.turns["scaled"] += 1
            artifact = slices[cluster.turns["scaled"] % len(slices)]
            scale(run, artifact, MEMBERS)
            scale(run, artifact, FEWEST)
        restarts = starts(cluster) - starts_before
        run.most_failed = 2 * (MEMBERS - FEWEST) + MOST_FAILED * restarts


def routes_second_application(cluster: Cluster) -> None:
    """a second application on every member is deployed in a new version, then removed"""
    with serving(cluster, MEMBERS), second_application(cluster):
        try:
            with measured(cluster, "`deploy`: a new version of a second application") as run:
                run.most_seconds = LONGEST_GAP
                run.play("deploy", *deploy_options(next_of_second(cluster)))
        finally:
            with measured(cluster, "`undeploy`: a second application") as run:
                run.most_seconds = LONGEST_GAP
                run.play("undeploy", *extra_vars(aether_blueprint=SECOND))


def routes_new_version(cluster: Cluster) -> None:
    """all slices get a new version; no request fails after the play"""
    what = "`deploy`: a new version of all slices"
    with serving(cluster, MEMBERS), measured(cluster, what) as run:
        deploy_next_version(run)


def routes_lost(cluster: Cluster) -> None:
    """a direct API call erases routes; status names them, and the keepers repair them"""
    what = "no playbook: an API call erases routes; `status`, then the keepers' repair"
    with serving(cluster, MEMBERS), second_application(cluster), measured(cluster, what) as run:
        with run.disturbed():
            with keepers_waiting(cluster):
                cluster.lab.request("DELETE", cluster.members["n1"], f"/api/blueprint/{SECOND}")
                cluster.lab.wait(lambda: lacks_a_route(cluster), "a route to be lost", 20)
                status = attention(cluster)
            seconds = seconds_until_repaired(cluster)
            time.sleep(BALANCER_RISES)
        print(f"    repaired after {seconds:.0f} s; status: {status}", flush=True)
        if "404" not in status:
            run.faults.append("status did not name the lost routes")
        if seconds > REPAIRED_WITHIN:
            run.faults.append(f"repaired after {seconds:.0f} s")


@contextlib.contextmanager
def keepers_waiting(cluster: Cluster) -> Iterator[None]:
    """Hold the cluster's lock. Else the keepers repair the routes before status has started."""
    lock = json.dumps({"until": time.time() + 120})
    for host in cluster.members.values():
        cluster.lab.pool.exec(host, "sh", "-c", f"cat > {LOCK}", input=lock)
    try:
        yield
    finally:
        for host in cluster.members.values():
            cluster.lab.pool.exec(host, "rm", LOCK)


def seconds_until_repaired(cluster: Cluster) -> float:
    """Wait longer than it may take, so that the table tells by how much it was late."""
    began = time.monotonic()
    while (seconds := time.monotonic() - began) < 3 * REPAIRED_WITHIN:
        if not lacks_a_route(cluster):
            return seconds
        time.sleep(1)
    raise ScenarioFailed(f"not repaired within {seconds:.0f} s")


def scale(run: Run, artifact: str, instances: int) -> None:
    """Scale a slice. It must then run exactly so often, and the others as often as before."""
    cluster = run.cluster
    expected = {**counts(cluster), artifact: instances}
    loaded_before = Counter(loaded_slices(cluster))
    since = time.time()
    run.play("scale_slices", *extra_vars(aether_artifact=artifact, aether_instances=instances))
    wanted = counts(cluster)
    loaded = Counter(loaded_slices(cluster))
    for name, count in expected.items():
        is_as_before = name != artifact and loaded[name] == loaded_before[name]
        if wanted.get(name) == count and (loaded[name] == count or is_as_before):
            continue
        fault = f"{name.split(':')[1]} runs {loaded[name]} of {wanted.get(name)}, not {count}"
        if name != artifact and name in {scaling.artifact for scaling in scalings(cluster, since)}:
            print(f"    by the autoscaler, {fault}", flush=True)
        else:
            run.faults.append(fault)


def lacks_a_route(cluster: Cluster) -> bool:
    """Ask only once, because the callers repeat it, and measure the time."""
    return any(unanswered(cluster, Probes(rounds=1)))


def starts(cluster: Cluster) -> int:
    return sum(map(cluster.lab.starts, cluster.members.values()))


def deploy_next_version(run: Run) -> None:
    cluster = run.cluster
    version = another_version(cluster)
    run.play("deploy", *deploy_options(version))
    cluster.deployed = version
    if not set(version.slices) <= set(loaded_slices(cluster)):
        run.faults.append("the new version does not run")


def next_of_second(cluster: Cluster) -> Application:
    """Write a version of the second application that the cluster has never seen."""
    cluster.turns["second"] += 1
    folder = cluster.lab.folder / f"second-{cluster.turns['second']}"
    folder.mkdir()
    version = next_version(cluster.slice, folder / "slice.jar", later=cluster.turns["second"])
    _group, name, number = version.artifact.split(":")
    version.jar.rename(folder / f"{name}-{number}.jar")
    blueprint = folder / "blueprint.toml"
    text = f'id = "{SECOND}"\n[[slices]]\nartifact = "{version.artifact}"\ninstances = {MEMBERS}\n'
    blueprint.write_text(text, encoding="utf-8")
    return Application(blueprint, (folder,), version.route)


@contextlib.contextmanager
def second_application(cluster: Cluster) -> Iterator[None]:
    """Deploy it for the block, and remove it if the block has not."""
    cluster.play_first("deploy", cluster.members, *deploy_options(next_of_second(cluster)))
    try:
        yield
    finally:
        if SECOND in cluster.lab.request("GET", cluster.members["n1"], "/api/blueprints"):
            cluster.play("undeploy", cluster.members, *extra_vars(aether_blueprint=SECOND))


SCENARIOS = (routes_scale, routes_second_application, routes_new_version, routes_lost)
