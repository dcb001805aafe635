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
import secrets
import shutil
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from client import REQUESTS_PER_SECOND, Requests
from example_shop import build_shop
from hosts_rootfs import SandboxError
from quickstart_steps import FIVE, ROOT, THREE, Progress, outcome, play
from request_shares import measure_shares, share_lines
from simrc4 import admission
from simrc4.free_ports import free_ports
from simrc4.repository import path_of
from simrc4.settings import derived_key
from simrc4.witness import Watcher

ADDRESS = "127.0.0.1"
HOME = ROOT / ".dev" / "quickstart-local"
LOCK = HOME / "lock"
RUN = HOME / "run"
FORM = "tests/sandbox/playbooks/local_form.yml"
GROW = "tests/sandbox/playbooks/local_grow.yml"
TIME_FACTOR = 0.2
CONFIG = """\
[cloud]
provider = "own-hosts"
[app-http]
enabled = true
port = {port}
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


def balanced(hosts: Sequence[LocalHost]) -> str:
    """Choose one of the members that the playbook has put in service, as a load balancer would."""
    in_service = [host for host in hosts if (host.folder / "in_service").exists()]
    return random.choice(in_service).application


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
    paths = build_shop(RUN)
    for jar in RUN.glob("*.jar"):
        name, version = jar.stem.split("-")
        target = RUN / "repository" / path_of(f"org.example:{name}:{version}")
        target.parent.mkdir(parents=True)
        shutil.copyfile(jar, target)
    return paths


def install_adapter() -> None:
    """Write the files by which a simulated node knows that it has the admission adapter."""
    for name, text in ((admission.CLASS, ""), (admission.SERVICE, "OwnHosts\n")):
        file = RUN / "admission" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")


def write_inventory(name: str, hosts: Sequence[LocalHost], secret: str) -> Path:
    common = {
        "ansible_connection": "local",
        "ansible_python_interpreter": "{{ ansible_playbook_python }}",
        "aether_bundle": False,  # a support bundle needs hosts
        "local_endpoints": [f"{host.name}={host.url}" for host in hosts],
        "local_key": derived_key(secret),
        "local_lock": str(LOCK),
        "local_peers": [f"{host.name}-1:{ADDRESS}:{host.cluster_port}" for host in hosts[:3]],
        "local_secret": secret,
        "local_time_factor": TIME_FACTOR,
    }
    group = {"hosts": {host.name: host.variables() for host in hosts}, "vars": common}
    path = RUN / f"{name}.json"
    path.touch(mode=0o600)
    path.write_text(json.dumps({"local_nodes": group}, indent=2), encoding="utf-8")
    return path


def keep_ansible_in_the_clone() -> None:
    os.environ.update(
        ANSIBLE_HOME=str(RUN / "ansible"),
        ANSIBLE_REMOTE_TMP=str(RUN / "ansible" / "tmp"),
        XDG_STATE_HOME=str(RUN / "state"),
    )


def grow_under_traffic(hosts: Sequence[LocalHost], paths: Sequence[str], secret: str) -> None:
    """Raises SandboxError if the majority is lost."""
    print(f"  A client sends {REQUESTS_PER_SECOND} requests a second, without retries.")
    urls = {host.name: host.url for host in hosts}
    key = derived_key(secret)
    with Watcher(urls, key) as witness, Requests(lambda: balanced(hosts), paths) as requests:
        before = measure_shares(urls, key)
        play(write_inventory("five", hosts, secret), GROW)
        after = measure_shares(urls, key)
    if complaints := witness.complaints():
        raise SandboxError(" ".join(complaints))
    print(f"\nThe nodes end now. To see the tasks, read {GROW}.")
    print("The majority was kept.")
    print(share_lines(before, after))
    print(outcome(requests, "simulated"))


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
        install_adapter()
        secret = secrets.token_urlsafe(24)
        keep_ansible_in_the_clone()
        progress.step("Form a cluster of three simulated nodes, and deploy an application")
        play(write_inventory("three", hosts[: len(THREE)], secret), FORM, brief=True)
        progress.step("Grow the cluster to five")
        grow_under_traffic(hosts, paths, secret)


def down() -> None:
    with only_run():
        shutil.rmtree(HOME)
