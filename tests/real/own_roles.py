# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's playbooks with the roles only, as their READMEs show them. Needs --topics."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator

from cluster import Cluster, ids
from lab import ROOT
from orders import within_limits
from role_examples import example_of
from serving import VARIABLES, serving
from subscriptions import require_topics

HEAP = "544m"


def own_roles(cluster: Cluster) -> None:
    """with roles only: form three, run again, change the heap, grow to five"""
    require_topics(cluster)
    with defaults_of_ansible(cluster):
        form(cluster)
    with serving(cluster, 3), defaults_of_ansible(cluster):
        with within_limits(cluster, "the three roles, with nothing to change", stops=0) as run:
            run.play(playbook(cluster, "aether_roll"))
            run.faults += [f"changed: {task}" for task in cluster.lab.results[-1].changes]
        heap = ("-e", f"aether_heap={HEAP}")  # the options of the run may set it with -e, too
        with within_limits(cluster, "the three roles, with another heap", stops=3) as run:
            run.play(playbook(cluster, "aether_roll"), *heap)
            run.faults += [f"{host} has its old heap" for host in with_old_heap(cluster)]
        with within_limits(cluster, "`aether_plan` and `aether_roll`, 3 -> 5", stops=3) as run:
            run.change(playbook(cluster, "aether_plan"), cluster.with_new("n4", "n5"))


def form(cluster: Cluster) -> None:
    cluster.wipe()
    members = cluster.with_new(*ids(3))
    cluster.play_first(playbook(cluster, "aether_roll"), members, "-e", json.dumps(VARIABLES))
    cluster.members = members


def playbook(cluster: Cluster, role: str) -> str:
    (cluster.lab.folder / f"{role}.yml").write_text(json.dumps(example_of(role)), encoding="utf-8")
    return str(cluster.lab.folder / role)


def with_old_heap(cluster: Cluster) -> Iterator[str]:
    command = "cat /proc/$(systemctl show --value --property=MainPID aether)/cmdline"
    for host in cluster.members.values():
        if f"-Xmx{HEAP}" not in cluster.lab.pool.exec(host, "sh", "-c", command).stdout:
            yield host


@contextlib.contextmanager
def defaults_of_ansible(cluster: Cluster) -> Iterator[None]:
    """Except the interval, whose default takes processor time from the nodes."""
    lab = cluster.lab
    config = lab.folder / "defaults.cfg"
    config.write_text("[defaults]\nhost_key_checking = false\ninternal_poll_interval = 0.01\n")
    previous = lab.more
    lab.more = {
        **previous,
        "ANSIBLE_CONFIG": str(config),
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"),
    }
    try:
        yield
    finally:
        lab.more = previous


SCENARIOS = (own_roles,)
