# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The growth of the live heap of three real nodes under an application, against its estimate.

The nodes run on loopback with the collector and the heap of the default unit. A client sends one
request a second, to each node in turn. The estimate is that of aether_capacity_info before the
first request. It is for the member that keeps most, which is the leader.
"""

from __future__ import annotations

import argparse
import contextlib
import itertools
import tempfile
import time
import tomllib
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import loopback
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.heap import (
    MEGABYTE,
    SAMPLES,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
)
from built import Application
from client import Ask
from database import served
from support.clusters.fakes import parameters

BAR = 0.3
INTERVALS = 6
# The simple compiler saves processor time, and changes the size of no object.
JAVA_OPTIONS = ("-Xmx512m", "-XX:+UseZGC", "-XX:TieredStopAtLevel=1")


def add_options(parser: argparse.ArgumentParser) -> None:
    about = "As for bin/test real. JAVA_HOME names a JDK 25."
    add = parser.add_argument_group("heap", about).add_argument
    add("--jar", type=Path, metavar="PATH", help="a real aether-node.jar")
    add("--application", type=Path, metavar="PATH", help="a blueprint, with its JARs beside it")
    add("--application-requests", type=Path, metavar="PATH", help="requests that call every method")
    add("--schema", type=Path, metavar="PATH", help="SQL for its tables, if it needs PostgreSQL")
    add("--config", type=Path, metavar="PATH", help="TOML with sections that it needs")
    add("--minutes", type=float, default=30.0, help="at most 120; default %(default)s")
    add("--port", type=int, default=21000, help="the first of 200 free ports; default %(default)s")


def what_is_wrong(options: argparse.Namespace) -> str:
    if not (options.jar and options.application and options.application_requests):
        return "heap needs --jar, --application and --application-requests"
    if not 0 < options.minutes * 60 <= SAMPLES:
        return "--minutes must be above 0 and at most 120: then the history is full"
    files = [options.jar, options.application, options.application_requests]
    files += filter(None, [options.schema, options.config])
    return "; ".join(f"{path} does not exist" for path in files if not path.exists())


def read_toml(path: Path) -> dict:
    return tomllib.loads(path.read_text(encoding="utf-8"))


@contextlib.contextmanager
def deployed(options: argparse.Namespace) -> Iterator[list[loopback.Node]]:
    with contextlib.ExitStack() as stack:
        config = read_toml(options.config) if options.config else {}
        if options.schema:
            database = stack.enter_context(served(options.schema, "127.0.0", options.port))
            config.update(database.section)
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        setup = loopback.Setup(options.jar.resolve(), folder, options.port, config, JAVA_OPTIONS)
        nodes = stack.enter_context(loopback.formed(setup, 3))
        loopback.deploy(nodes, Application(options.application, (options.application.parent,), ""))
        yield nodes


def estimated_history_mb(nodes: Sequence[loopback.Node]) -> int:
    endpoints = [f"{node.name}=http://127.0.0.1:{node.management_port}" for node in nodes]
    params = parameters(capacity_info, endpoints=endpoints, api_key=loopback.KEY, window=0.1)
    with Session(params) as session:
        return capacity_info.run(params, session)["history"]["history_mb"]


def live_mb(nodes: Sequence[loopback.Node]) -> dict[str, float]:
    return {node.name: round(node.live_bytes() / MEGABYTE, 1) for node in nodes}


def measure(say: Callable[[str], None], options: argparse.Namespace) -> dict:
    asks = [Ask(**entry) for entry in read_toml(options.application_requests)["request"]]
    seconds = options.minutes * 60
    with deployed(options) as nodes:
        estimated = estimated_history_mb(nodes) * seconds / SAMPLES
        calls = [(ask, f"127.0.0.1:{node.application_port}") for node in nodes for ask in asks]
        for ask, address in calls * 3:  # so that each instance has served each method
            ask.send(address)
        began = time.monotonic()
        series = [live_mb(nodes)]
        for ask, address in itertools.cycle(calls):
            ask.send(address)
            time.sleep(1)
            if time.monotonic() - began >= seconds * len(series) / INTERVALS:
                series.append(live_mb(nodes))
                say(f"live MB after {time.monotonic() - began:.0f} s: {series[-1]}")
                if len(series) > INTERVALS:
                    break
    growth = {name: round(series[-1][name] - first, 1) for name, first in series[0].items()}
    error = estimated / max(growth.values()) - 1
    return {
        "growth_mb": growth,
        "estimated_mb": round(estimated, 1),
        "error": round(error, 2),
        "within_bar": abs(error) <= BAR,
        "conditions": {"minutes": options.minutes},
    }
