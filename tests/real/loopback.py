# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Real nodes on loopback, without hosts and plays, for measurements of the product itself."""

from __future__ import annotations

import contextlib
import json
import os
import secrets
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
)
from built import Application
from client import HEADERS, Answer, send

ATTEMPTS = 4
STARTS_WITHIN = 90  # seconds
KEY = secrets.token_hex(16)


@dataclass(frozen=True)
class Setup:
    """``port``: the first of 200 that the nodes may use. ``config``: as aether_config."""

    jar: Path
    folder: Path
    port: int
    config: Mapping[str, Any]
    java_options: Sequence[str]

    @property
    def repository(self) -> Path:
        return self.folder / "repository"


def java_tool(name: str) -> str:
    home = os.environ.get("JAVA_HOME")
    return f"{home}/bin/{name}" if home else name


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.5)
    return True


class Node:
    """A process, and what its ports answer."""

    process: subprocess.Popen

    def __init__(self, number: int, setup: Setup):
        self.name = f"n{number}"
        self.setup = setup
        self.cluster_port = setup.port + 10 * number
        self.management_port = self.cluster_port + 4
        self.application_port = self.cluster_port + 5
        self.folder = setup.folder / self.name

    @contextlib.contextmanager
    def running(self, members: Sequence[Node]) -> Iterator[None]:
        self.folder.mkdir(exist_ok=True)
        own = {
            "cluster.environment": "local",
            "cluster.tls": False,
            "cluster.nodes": len(members),
            "slice.repositories": ["local"],
            "app-http.enabled": True,
            "app-http.port": self.application_port,
        }
        configuration = configure(own, self.setup.config, keys=True)
        (self.folder / "aether.toml").write_text(configuration.toml, encoding="utf-8")
        environment = {
            **os.environ,
            **configuration.environment,
            "AETHER_API_KEYS": f"{KEY}:bench:service:ADMIN",
            "SYNC_RETRY_INTERVAL_MS": "300",
        }
        peers = ",".join(f"{node.name}:127.0.0.1:{node.cluster_port}" for node in members)
        command = [
            java_tool("java"),
            *self.setup.java_options,
            "-Djava.net.preferIPv4Stack=true",
            f"-Dmaven.repo.local={self.setup.repository}",
            "-jar",
            str(self.setup.jar),
            "--config=aether.toml",
            f"--node-id={self.name}",
            f"--port={self.cluster_port}",
            f"--management-port={self.management_port}",
            f"--peers={peers}",
        ]
        with open(self.folder / "log", "a", encoding="utf-8") as log:
            self.process = subprocess.Popen(
                command, stdout=log, stderr=log, cwd=self.folder, env=environment
            )
        try:
            yield
        finally:
            self.process.kill()
            self.process.wait()

    def request(self, method: str, path: str, body: str = "") -> Answer:
        return send(f"127.0.0.1:{self.management_port}", method, path, body)

    def get(self, path: str) -> Any:
        answer = self.request("GET", path)
        return json.loads(answer.text) if answer.is_success else {}

    def live_bytes(self) -> int:
        """Return the size of the objects that a full collection leaves."""
        command = [java_tool("jcmd"), str(self.process.pid), "GC.class_histogram"]
        return int(subprocess.check_output(command, text=True).split()[-1])


def start_in_turn(stack: contextlib.ExitStack, nodes: Sequence[Node]) -> bool:
    """Start each node when the one before sees all earlier ones. Tell whether all are in sync."""
    for earlier, node in enumerate(nodes):
        stack.enter_context(node.running(nodes))
        wait_until(lambda: node.get("/api/health").get("connectedPeers") == earlier, STARTS_WITHIN)  # noqa: B023
    return wait_until(
        lambda: all(len(node.get("/api/nodes/lifecycle")) == len(nodes) for node in nodes), 30
    )


@contextlib.contextmanager
def formed(setup: Setup, size: int) -> Iterator[list[Node]]:
    HEADERS["X-API-Key"] = KEY
    nodes = [Node(number, setup) for number in range(1, size + 1)]
    for _attempt in range(ATTEMPTS):
        with contextlib.ExitStack() as stack:
            if start_in_turn(stack, nodes):
                yield nodes
                return
    raise SystemExit(f"The cluster did not form in {ATTEMPTS} attempts.")


def deploy(nodes: Sequence[Node], application: Application) -> None:
    """Apply the blueprint until every instance is loaded. A caller may start too early and fail."""
    for artifact in application.slices:
        group, name, version = artifact.split(":")
        folder = nodes[0].setup.repository.joinpath(*group.split("."), name, version)
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copy(application.jar_of(artifact), folder)

    def is_loaded() -> bool:
        loaded = [
            artifact
            for node in nodes
            for artifact in node.get("/api/node/slices").get("slices", [])
        ]
        return all(
            loaded.count(artifact) >= count for artifact, count in application.slices.items()
        )

    for _attempt in range(ATTEMPTS):
        nodes[0].request("POST", "/api/blueprint", application.file.read_text(encoding="utf-8"))
        if wait_until(is_loaded, 30):
            time.sleep(10)
            if is_loaded():
                return
    raise SystemExit(f"{application.name} did not start in {ATTEMPTS} attempts.")
