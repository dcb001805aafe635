# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members and their keepers. One that does not answer as expected says nothing."""

from __future__ import annotations

import json
import ssl
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Any
from weakref import WeakSet

from aether.api.admin_key import admin_key, archive_key
from aether.api.exchange import NoResponse, Outgoing
from aether.api.standard_http import StandardConnections
from aether.archive.exchange import CERTIFICATE_FILE, ArchiveClient
from aether.cluster.members.launch_rules import Report
from aether.cluster.members.verdict import Verdict
from aether.host.installed.launcher_files import Listed
from aether.host.system.threads import ask_at_once
from aether.saving.verdict_report import verdict_from

TIMEOUT = 3.0  # seconds for one request
MOST_CHUNKS = 256  # of an answer, each with up to 64 KB
NO_ANSWER = (OSError, NoResponse, ValueError, LookupError, TypeError, AttributeError)


class Members:
    def __init__(self, secret: str, authority: Path):
        self._key = admin_key(secret)
        self._archive_key = archive_key(secret)
        self._authority = authority
        self._urls: dict[str, str] = {}  # where each process has answered
        self._connections: dict[str, StandardConnections] = {}
        self._turned: set[str] = set()  # plain URLs whose port has turned into HTTPS

    def reports(self, listed: Sequence[Listed]) -> list[Report]:
        urls = sorted({member.url for member in listed})
        answers = ask_at_once(self._report, urls, 2 * TIMEOUT)
        return list({report.id: report for report in answers if report}.values())

    def keepers_allow_forming(self, listed: Sequence[Listed]) -> bool:
        """Tell whether the keeper of every member agrees to a new cluster."""
        keepers = list({member.name: member for member in listed}.values())
        return bool(keepers) and all(ask_at_once(self._allows_forming, keepers, 2 * TIMEOUT))

    def ask(self, node_id: str, path: str, body: object = None) -> Any:
        """Send a request to a process that has answered before. Raises one of NO_ANSWER."""
        return self._request(self._urls[node_id], path, body, self._key)

    def generation(self, listed: Sequence[Listed], names: Collection[str]) -> int | None:
        """Ask the keepers of these members which cluster they archive. None if none tells it."""
        keepers = [member for member in listed if member.name in names]
        answers = ask_at_once(self._generation, keepers, 2 * TIMEOUT)
        return max((answer for answer in answers if answer is not None), default=None)

    def fetch_seed(self, first: Listed, target: Path) -> None:
        """Get the data of the new cluster from the first member's keeper. Raises OSError."""
        target.parent.mkdir(exist_ok=True)
        self._archives().fetch_seed(first.keeper_url, target)

    def fetch_logs(
        self, holder: Listed, node_id: str, without: Collection[str], target: Path
    ) -> None:
        """Get what a joiner inherits from this process. Raises OSError."""
        self._archives().fetch_logs(holder.keeper_url, node_id, without, target)

    def owners(self, live: Sequence[str]) -> dict[str, str]:
        """Map STREAM:PARTITION to its owner, if that is one of these processes."""
        for node_id in live:
            with suppress(*NO_ANSWER):
                entries = self.ask(node_id, "/api/v1/ownership/stream").get("entries", ())
                return {e["identity"]: e["owner"] for e in entries if e["owner"] in live}
        return {}

    def verdict(self, member: Listed) -> Verdict | None:
        try:
            return verdict_from(self._request(member.keeper_url, "/")["verdict"])
        except NO_ANSWER:
            return None

    def _archives(self) -> ArchiveClient:
        certificate = self._authority.with_name(CERTIFICATE_FILE).read_text(encoding="ascii")
        return ArchiveClient(certificate, self._archive_key)

    def _generation(self, member: Listed) -> int | None:
        try:
            return int(self._request(member.keeper_url, "/")["archive"]["generation"])
        except NO_ANSWER:
            return None

    def _allows_forming(self, member: Listed) -> bool:
        try:
            report = self._request(member.keeper_url, "/")
            return report["member"] == member.name and report["may_form"] is True
        except NO_ANSWER:
            return False

    def _report(self, url: str) -> Report | None:
        try:
            node_id = str(self._request(url, "/health/live")["nodeId"])
        except NO_ANSWER:
            return None
        self._urls[node_id] = url
        try:
            return self._report_of_member(node_id)
        except NO_ANSWER:  # it knows the key only once it is in a cluster
            return Report(node_id)

    def _report_of_member(self, node_id: str) -> Report:
        status = self.ask(node_id, f"/api/v1/nodes/status/{node_id}")
        membership = self.ask(node_id, "/api/v1/cluster/membership")
        voting = status["voterReconfiguration"]
        is_forming = voting["stage"] == "GENESIS_PENDING"
        report = Report(
            node_id,
            leader=status["leader"],
            has_quorum=not membership["belowThreshold"],
            voters=frozenset(() if is_forming else voting["installedVoters"]),
            states={member["nodeId"]: member["state"] for member in membership["members"]},
        )
        if report.leader != node_id:
            return report
        try:
            nodes = self.ask(node_id, "/api/v1/nodes/live")["nodes"]
            sockets = {node["nodeId"]: node["address"] for node in nodes if node.get("address")}
            wanted = self.ask(node_id, "/api/v1/cluster/config")["coreCount"]
        except NO_ANSWER:  # it has only just been elected
            return report
        return replace(report, sockets=sockets, wanted=wanted)

    def _request(self, url: str, path: str, body: object = None, key: str = "") -> Any:
        """A plain port that cuts the connection has got TLS with Aether's renewed certificate."""
        headers = {"Content-Type": "application/json", **({"X-API-Key": key} if key else {})}
        with_tls = url.replace("http:", "https:", 1)
        has_turned = url in self._turned
        try:
            return self._exchange(with_tls if has_turned else url, path, body, headers)
        except NoResponse as error:
            self._turned.discard(url)  # the member's next process begins without TLS again
            if has_turned or url == with_tls or not error.is_cut:
                raise
        answer = self._exchange(with_tls, path, body, headers)
        self._turned.add(url)
        return answer

    def _exchange(self, url: str, path: str, body: object, headers: dict[str, str]) -> Any:
        """Connections are kept, because each handshake costs a starting node processor time."""
        if url not in self._connections:
            tls = self._tls if url.startswith("https:") else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            self._connections[url] = StandardConnections(tls, WeakSet())
        method = "GET" if body is None else "POST"
        content = None if body is None else json.dumps(body).encode()
        request = Outgoing(method, url + path, headers, content, TIMEOUT, TIMEOUT)
        with self._connections[url].send(request) as response:
            text = b"".join(islice(response.chunks, MOST_CHUNKS))
        if response.status != 200 and not path.startswith("/health/"):
            raise ValueError(response.status)
        return json.loads(text)

    @cached_property
    def _tls(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(self._authority)
        return context
