# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One life of a cluster: its rows, and those that only it needs."""

from __future__ import annotations

import json
import re
import time

from . import nodes, plays
from .bed import ROOT, Bed, RowFailed
from .changes import CONSENT
from .row import Row

SEED = 1
# Each row with its name in the table of figures. Rows without one only check.
ROWS = {
    "form": "`site` forms three members",
    "record": "",
    "lower-logging": "",
    "roles": "README's three roles, with nothing to change",
    "deploy-echo": "`deploy` of a stateless application",
    "save": "`save_state`",
    "undeploy-and-restore": "`undeploy`, and `restore_state`",
    "status": "`status`",
    "deploy-entity": "`deploy` of an application with entities",
    "grow": "`add_node`, 3 to 5",
    "scale": "`scale_slices` from 3 instances to 4",
    "shrink": "`remove_node`, 5 to 3",
    # Only now, because five members with all four applications overload two cores.
    "deploy": "`deploy` of two applications with a stream and a durable topic",
    "drain": "README's `drain.yml`",
    "restart": "`rolling_restart` of three",
    "kill-leader": "`kill -9` of the leader, until it has a seat again",
    "replace": "`replace_node` moves a member to a new host",
    "verify": "",
    "uninstall": "`uninstall`",
}
ECHO = "org.pragmatica.aether.test:test-echo"
ECHO_SLICE = "org.pragmatica.aether.test:test-echo-echo-slice"
# One logs each request. The other logs each message that has to wait, so more when cores are busy.
NOISY_LOGGERS = (
    "org.pragmatica.aether.trace",
    "org.pragmatica.consensus.net.quic.QuicClusterNetwork",
)
RECORDINGS = ROOT / "tests" / "recordings" / "rc4"
PAGE = ROOT / "docs" / "real.md"
TABLE = re.compile(r"(?<=<!-- figures -->\n).*?(?=<!-- end -->)", re.S)
LEFT_BEHIND = (
    "/opt/aether",
    "/etc/aether",
    "/var/lib/aether",
    "/etc/systemd/system/aether.service",
)


def record(row: Row) -> None:
    """Renew the recordings, which are of three members without an application."""
    for path in sorted(RECORDINGS.glob("*.json")):
        former = json.loads(path.read_text())
        renewed = _answer_like(row.bed, former)
        path.write_text(json.dumps(renewed, indent=1) + "\n")


def _answer_like(bed: Bed, recording: dict) -> dict:
    """Ask the same member, unless another one has its role for a partition now.

    The recordings keep the names of the simulated nodes: n2-1 stands for app-2-1.
    """

    def role(body: object) -> object:
        return body.get("servedByOwner") if isinstance(body, dict) else None

    path = re.sub(r"\bn(?=\d-)", "app-", recording["path"])
    ids = {name: _with_recorded_ids(f"{name}-1") for name in bed.state.members}
    for name in sorted(ids, key=lambda name: ids[name] != recording["node"]):
        status, answer = nodes.ask(bed, bed.host_of(name), path)
        text = _with_recorded_ids(answer)
        if status == recording["status"] and role(json.loads(text)) == role(recording["body"]):
            return {**recording, "node": ids[name], "body": json.loads(text)}
    raise RowFailed(f"No member answers {recording['path']} as it was recorded")


def _with_recorded_ids(text: str) -> str:
    return re.sub(r"\bapp-(?=\d-)", "n", text)


def lower_logging(row: Row) -> None:
    host = row.bed.host_of(nodes.leader(row.bed))
    for logger in NOISY_LOGGERS:
        level = {"logger": logger, "level": "ERROR"}
        status, text = nodes.ask(row.bed, host, "/api/v1/logging/levels", level)
        if status != 200:
            raise RowFailed(f"The level of {logger} cannot be set: {status} {text}")


def save(row: Row) -> None:
    row.step("save_state", "-e", f"aether_state_path={row.bed.memory / 'saved'}")


def undeploy_and_restore(row: Row) -> None:
    row.step("undeploy", "-e", f"aether_blueprint={ECHO}", *CONSENT)
    if not nodes.fault_of_slices(row.bed):
        raise RowFailed("The application still runs after undeploy")
    row.step("restore_state", "-e", f"aether_state_path={row.bed.memory / 'saved'}")
    row.wait_until_whole()


def scale(row: Row) -> None:
    row.step("scale_slices", "-e", json.dumps({"aether_slice_instances": {ECHO_SLICE: 4}}))
    row.wait_until_whole()


def drain(row: Row) -> None:
    row.step(plays.DRAIN_PLAYBOOK)
    row.wait_until_whole()


def uninstall(row: Row) -> None:
    bed = row.bed
    row.is_readable = False
    row.step("uninstall", *CONSENT)
    for host in bed.state.members.values():
        if left := bed.pool.exec(host, "ls", "-d", *LEFT_BEHIND, check=False).stdout.split():
            raise RowFailed(f"{host} still has {', '.join(left)}")


def write_figures(bed: Bed) -> None:
    lines = [
        f"These figures are of one run, on {time.strftime('%F')}.",
        "",
        "| step | seconds | dry run | second run | failed stateless requests | failed writes |",
        "|---|---|---|---|---|---|",
    ]
    for result in map(json.loads, bed.results.read_text().splitlines()):
        if ROWS[result["row"]]:
            lines.append(_table_row(result))
    PAGE.write_text(TABLE.sub(lambda _match: "\n".join(lines) + "\n", PAGE.read_text()))


def _table_row(result: dict) -> str:
    figures = result["figures"]
    names = ("seconds", "dry_run_seconds", "again_seconds")
    seconds = [f"{figures[name]:.0f}" if name in figures else "" for name in names]
    is_outage = result["row"] in ("undeploy-and-restore", "uninstall")
    sent = {} if is_outage else result["sent"]
    requests = [counts for kind, counts in sent.items() if kind == "requests"]
    writes = [counts for kind, counts in sent.items() if kind != "requests"]
    cells = [ROWS[result["row"]], *seconds, _failed(requests), _failed(writes)]
    return f"| {' | '.join(cells)} |"


def _failed(counts: list[dict]) -> str:
    total = sum(count["total"] for count in counts)
    return f"{sum(count['failed'] for count in counts)} of {total:,}" if total else ""
