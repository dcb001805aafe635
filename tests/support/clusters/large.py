# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three members with many slices, blueprints and thresholds."""

from __future__ import annotations

import json
from typing import Any
from unittest import mock

import httpx
from ansible_collections.pragmatica.aether.plugins.module_utils import run_operation
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import (
    session,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session

from support.clusters.fakes import parameters
from support.clusters.frozen import MEMBERS, Cluster


class Large(Cluster):
    """Members with ``count`` blueprints of one slice each, and as many thresholds.

    Every slice has two instances, and every third one is still starting if ``starting`` is set.
    """

    def __init__(self, count: int, starting: bool = False):
        self.slices = ["org.example:part-%d:1.0.0" % number for number in range(count)]
        self.starting = starting

    def answer(self, member: str, method: str, path: str) -> tuple[int, Any]:
        made = self.made(member, path) if method == "GET" else None
        return super().answer(member, method, path) if made is None else (200, made)

    def made(self, member: str, path: str) -> Any:
        """The document at a path of which the size counts. None for another path."""
        if path == "/api/v1/slices":
            return {"slices": [self.placed(number) for number in range(len(self.slices))]}
        if path.startswith("/api/v1/nodes/slices/"):
            placed = enumerate(self.slices)
            return {"slices": [name for n, name in placed if member in self.nodes_of(n)]}
        if path == "/api/v1/blueprints":
            return {"blueprints": [{"id": self.blueprint(s), "sliceCount": 1} for s in self.slices]}
        if path.startswith("/api/v1/blueprints/org."):
            identity = path.rpartition("/")[2]
            entry = {"artifact": identity.replace(":app-", ":part-"), "instances": 2}
            return {"id": identity, "slices": [dict(entry, isDependency=False)]}
        if path == "/api/v1/thresholds":
            return [
                {"metric": f"metric.{s}", "warning": 0.5, "critical": 0.75} for s in self.slices
            ]
        if path.startswith("/repository/info/"):
            return {"sha1": "9069ca78e7450a285173431b3e52c5c25299e473", "size": 4}
        return None

    def blueprint(self, artifact: str) -> str:
        return artifact.replace(":part-", ":app-")

    def nodes_of(self, number: int) -> list[str]:
        return [MEMBERS[(number + i) % len(MEMBERS)] for i in range(2)]

    def placed(self, number: int) -> dict[str, Any]:
        state = "LOADING" if self.starting and number % 3 == 0 else "ACTIVE"
        return {
            "artifact": self.slices[number],
            "targetInstances": 2,
            "minInstances": 1,
            "version": self.slices[number].rpartition(":")[2],
            "instances": [{"nodeId": f"{n}-1", "state": state} for n in self.nodes_of(number)],
        }

    def transport(self) -> httpx.MockTransport:
        def reply(request: httpx.Request) -> httpx.Response:
            status, body = self.answer(request.url.host, request.method, request.url.path)
            text = body if isinstance(body, str) else json.dumps(body)
            return httpx.Response(status, text=text)

        return httpx.MockTransport(reply)


ENDPOINTS = ["%s=http://%s:8080" % (member, member) for member in MEMBERS]


def run(operation: Any, cluster: Large, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    """The result of an operation with the members of ``cluster``."""
    given = parameters(operation, endpoints=ENDPOINTS, **options)

    def connected(*args: Any, **more: Any) -> session.Session:
        return Session(*args, **dict(more, transport=cluster.transport()))

    with (
        mock.patch.object(run_operation, "Session", connected),
        mock.patch.object(session, "SECOND_LOOK", 0.0),
    ):
        return run_operation.run_operation(operation, given, check_mode)
