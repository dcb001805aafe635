# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quickstart without privileges: the modules grow a cluster of local processes.

README.md beside this file says why the collection's playbooks cannot run on them.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import random
import shutil
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from client import REQUESTS_PER_SECOND, Ask, Requests
from example_shop import build_shop
from hosts_rootfs import SandboxError
from local_node import ADDRESS
from messages import Messages
from quickstart_steps import FIVE, ROOT, THREE, Progress, play
from request_shares import measure_shares, share_lines
from sampler import Sampler
from simnode.repository import path_of
from simrc4.free_ports import free_ports

HOME = ROOT / ".dev" / "quickstart-local"
LOCK = HOME / "lock"
RUN = HOME / "run"
FORM = "tests/sandbox/playbooks/local_form.yml"
GROW = "tests/sandbox/playbooks/local_grow.yml"
TIME_FACTOR = 0.2
CONFIG = """\
[cluster]
environment = "local"
[slice]
repositories = ["local"]
[app-http]
enabled = true
port = {port}
[messaging.orders]
topic_name = "orders"
"""


@dataclass(frozen=True)
class LocalHost:
    """A folder and three ports on loopback."""

    name: str
    cluster_port: int
    management_port: int
    application_port: int

    @property
    def folder(self) -> Path:
        return RUN / self.name

    @property
    def url(self) -> str:
        return f"http://{ADDRESS}:{self.management_port}"

    @property
    def application(self) -> str:
        return f"{ADDRESS}:{self.application_port}"

    def variables(self) -> dict[str, object]:
        return {
            "local_folder": str(self.folder),
            "local_cluster_port": self.cluster_port,
            "local_management_port": self.management_port,
        }


class BalancedRequests(Requests):
    """Needs no HAProxy: it asks the members that the playbook has put in service."""

    def __init__(self, hosts: Sequence[LocalHost], paths: Sequence[str]):
        super().__init__([host.application for host in hosts], asks=[Ask(path) for path in paths])
        self._hosts = hosts

    def start_balancer(self) -> None:
        pass

    def destination(self) -> str:
        in_service = [host for host in self._hosts if (host.folder / "in_service").exists()]
        return random.choice(in_service or self._hosts).application


@contextlib.contextmanager
def only_run() -> Iterator[None]:
    """Keep a second quickstart out. The nodes end with this lock, also after a SIGKILL."""
    HOME.mkdir(parents=True, exist_ok=True)
    with LOCK.open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise SandboxError("Another quickstart runs in this clone. Let it end first.") from None
        yield


def make_host(name: str) -> LocalHost:
    cluster_port, management_port = free_ports()
    _unused, application_port = free_ports()
    host = LocalHost(name, cluster_port, management_port, application_port)
    host.folder.mkdir(parents=True)
    (host.folder / "aether.toml").write_text(CONFIG.format(port=application_port), encoding="utf-8")
    return host


def install_shop() -> list[str]:
    """Put the example application into the nodes' repository, and return its routes."""
    paths = build_shop(RUN, section="messaging.orders")
    for jar in RUN.glob("*.jar"):
        name, version = jar.stem.split("-")
        target = RUN / "repository" / path_of(f"org.example:{name}:{version}")
        target.parent.mkdir(parents=True)
        shutil.copyfile(jar, target)
    return paths


def write_inventory(name: str, hosts: Sequence[LocalHost]) -> Path:
    common = {
        "ansible_connection": "local",
        "ansible_python_interpreter": "{{ ansible_playbook_python }}",
        "aether_bundle": False,  # a support bundle needs hosts
        "local_endpoints": [f"{host.name}={host.url}" for host in hosts],
        "local_lock": str(LOCK),
        "local_peers": [f"{host.name}:{ADDRESS}:{host.cluster_port}" for host in hosts],
        "local_time_factor": TIME_FACTOR,
    }
    group = {"hosts": {host.name: host.variables() for host in hosts}, "vars": common}
    path = RUN / f"{name}.json"
    path.write_text(json.dumps({"local_nodes": group}, indent=2), encoding="utf-8")
    return path


def keep_ansible_in_the_clone() -> None:
    os.environ.update(
        ANSIBLE_HOME=str(RUN / "ansible"),
        ANSIBLE_REMOTE_TMP=str(RUN / "ansible" / "tmp"),
        XDG_STATE_HOME=str(RUN / "state"),
    )


def grow_under_traffic(hosts: Sequence[LocalHost], paths: Sequence[str]) -> None:
    """Raises SandboxError if the majority or a message is lost."""
    print(f"  A client sends {REQUESTS_PER_SECOND} requests a second, without retries.")
    urls = {host.name: host.url for host in hosts}
    addresses = {host.name: f"{ADDRESS}:{host.management_port}" for host in hosts}
    with (
        Sampler(urls, baseline=THREE, time_factor=TIME_FACTOR, patient=True) as witness,
        BalancedRequests(hosts, paths) as requests,
        Messages(requests.members, "/checkout") as messages,
    ):
        before = measure_shares(addresses)
        play(write_inventory("five", hosts), GROW)
        after = measure_shares(addresses)
    if not witness.report["majority_kept"]:
        raise SandboxError(f"The cluster has lost its majority.\n{witness.table()}")
    if complaints := messages.ledger.complaints(["cart"]):
        raise SandboxError(" ".join(complaints))
    print(f"\nThe nodes end now. To see the tasks, read {GROW}.")
    print(f"The majority was kept, and all {len(messages.ledger.acknowledged)} messages arrived.")
    print(share_lines(before, after))
    if requests.failures:
        print(f"The first failed request: {requests.failures[0][1]}")
    print(f"{requests.failed} of {requests.sent} requests failed, on simulated nodes.")


def up(reason: str) -> None:
    print(
        "Hosts: local processes without ssh, systemd, keepers or HAProxy, so the modules run"
        f" instead of the playbook add_node.\n{reason}"
    )
    progress = Progress()
    with only_run():
        shutil.rmtree(RUN, ignore_errors=True)
        hosts = [make_host(name) for name in FIVE]
        paths = install_shop()
        keep_ansible_in_the_clone()
        progress.step("Form a cluster of three simulated nodes, and deploy an application")
        play(write_inventory("three", hosts[: len(THREE)]), FORM, brief=True)
        progress.step("Grow the cluster to five")
        grow_under_traffic(hosts, paths)


def down() -> None:
    with only_run():
        shutil.rmtree(HOME)
