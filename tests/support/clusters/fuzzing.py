# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs each module against three members, one of which answers with a single field changed."""

from __future__ import annotations

import contextlib
import functools
import json
import random
import zipfile
from pathlib import Path
from typing import Any, Dict, Iterator, List, NamedTuple, Optional, Tuple
from unittest import mock

import httpx
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils import run_operation
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import waiting
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import artifact, blueprint
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import capacity_info, info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import node
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import ordering, plan_info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state, state_info, threshold
from support.clusters.fakes import parameters
from support.clusters.frozen import BLUEPRINT, KEY, MEMBERS, SLICE, TEXT, Cluster

REMOVED = "removed"
# As JSON, so that they need not be valid.
VALUES = (
    *"null true false 0 -1 1.5 7 99999999999 NaN Infinity -Infinity 1e999".split(),
    *'"" "x" "none" "7" "N/A"'.split(),
    *'[] {} [null] [7] ["x"] [[]] [{}] {"x":null} {"x":{}} "n1" "n9"'.split(),
    *r'"\ud800" "\u0000" "\u202e" "\u001b[2J" "a\nok:\u0020[localhost]" "%s{0}{{1/0}}"'.split(),
    *'"../../../../tmp/x" "../x:a:1.0.0" "org.example:../../x:1.0.0" "/etc/passwd"'.split(),
    *("9" * 30, "9" * 5000, "[" * 500 + "]" * 500, '"%s"' % KEY, '"%s"' % ("x" * 100_000), REMOVED),
)
NEW_SLICE = "org.example:new:1.0.0"
PLACEHOLDER = "the changed field"
Place = Tuple[Any, ...]  # keys and indexes from the outermost document to a field


class Change(NamedTuple):
    """An answer of ``member`` has another value at ``place``."""

    member: str
    method: str
    path: str
    place: Place
    value: str


def places(document: Any, place: Place = ()) -> Iterator[Place]:
    """Of every value in a document, itself included."""
    yield place
    entries = (
        document.items()
        if isinstance(document, dict)
        else enumerate(document) if isinstance(document, list) else ()
    )
    for key, value in entries:
        yield from places(value, (*place, key))


def with_change(document: Any, change: Change) -> str:
    """The document as JSON. Where nothing is at the place any more, it stays as it is."""
    if not change.place:
        return "" if change.value == REMOVED else change.value
    parent = document
    try:
        for key in change.place[:-1]:
            parent = parent[key]
        if change.value == REMOVED:
            del parent[change.place[-1]]
        else:
            parent[change.place[-1]] = PLACEHOLDER
    except (KeyError, IndexError):
        pass
    return json.dumps(document).replace('"%s"' % PLACEHOLDER, change.value)


class Clock:
    """Goes on when somebody waits."""

    def __init__(self):
        self.now = 0.0

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


class Run:
    """One run of a module.

    ``result``: as a task has it; ``asked``: (member, method, path) -> the JSON document answered.
    """

    def __init__(self, name: str, folder: Path, change: Optional[Change] = None):
        self.asked: Dict[Tuple[str, str, str], Any] = {}
        self.said: List[str] = []
        self.cluster = Cluster()
        self.change = change
        operation, options, check_mode = operations(folder)[name]
        endpoints = ["%s=http://%s:8080" % (member, member) for member in MEMBERS]
        given = parameters(operation, endpoints=endpoints, api_key=KEY, **options)
        make_session = functools.partial(
            run_operation.Session, transport=httpx.MockTransport(self._answer)
        )
        patches = (
            (run_operation, "Session", make_session),
            (waiting, "time", Clock()),
            (session, "SECOND_LOOK", 0.0),
            (client, "FIRST_BACK_OFF", 0.0),
            (ordering, "PATIENCE", 2.0),
        )
        with contextlib.ExitStack() as stack:
            for patch in patches:
                stack.enter_context(mock.patch.object(*patch))
            self.result = run_operation.run_operation(
                operation, given, check_mode, self.said.append, folder=str(folder)
            )

    def _answer(self, request: httpx.Request) -> httpx.Response:
        asked = request.url.host, request.method, request.url.path
        status, body = self.cluster.answer(*asked)
        if isinstance(body, str):
            return httpx.Response(status, text=body)
        self.asked[asked] = body
        changed = self.change and self.change[:3] == asked
        return httpx.Response(
            status, text=with_change(body, self.change) if changed else json.dumps(body)
        )


def operations(folder: Path) -> Dict[str, Tuple[Any, Dict[str, Any], bool]]:
    """Name -> (operation, options, check mode). Saved states are real, in ``folder``."""
    jar = folder / "echo.jar"
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr("text", "echo")
    return {
        "quorum_check": (quorum_check, {}, False),
        "info": (info, {"gather": ["all"]}, False),
        "state_info": (state_info, {}, False),
        "state": (
            state,
            {"state": "saved", "path": str(folder / "saved"), "allow": ["blueprint"]},
            False,
        ),
        "capacity_info": (capacity_info, {"window": 0.1}, False),
        "threshold": (threshold, {"metric": "cpu.usage", "warning": 0.5, "critical": 0.6}, True),
        "blueprint scaled": (blueprint, {"artifact": SLICE, "instances": 3}, True),
        "blueprint applied": (blueprint, {"content": TEXT}, True),
        "blueprint deleted": (blueprint, {"id": BLUEPRINT, "state": "absent"}, True),
        "artifact": (artifact, {"artifact": NEW_SLICE, "src": str(jar)}, True),
        "node present": (node, {"name": "n2", "timeout": 3.0}, False),
        "plan_info": (
            plan_info,
            {
                "change": "restart",
                "allow_overload": True,
                "hosts": [_host(member) for member in MEMBERS],
            },
            False,
        ),
    }


def _host(member: str) -> Dict[str, Any]:
    """As plugin_utils/hosts/facts.py tells it."""
    socket = "%s:8090" % member
    return {
        "id": member,
        "host": member,
        "address": member,
        "cluster_port": 8090,
        "management_port": 8080,
        "endpoint": "%s=http://%s:8080" % (member, member),
        "peer": "%s:%s" % (member, socket),
        "socket": socket,
        "in_play": True,
        "wanted_release": "",
        "installed": False,
        "seen": {
            "active": True,
            "enabled": True,
            "release": "0123456789ab",
            "peers": ["%s:%s:8090" % (i, i) for i in MEMBERS],
        },
    }


def random_change(run: Run, chance: random.Random) -> Change:
    """Of any field that the run read; each answer is as likely as any other, whatever its size."""
    asked = chance.choice(sorted(run.asked))
    return Change(
        *asked,
        chance.choice(list(places(run.asked[asked]))),
        chance.choice(VALUES),
    )
