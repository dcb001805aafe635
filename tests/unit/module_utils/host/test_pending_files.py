# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rollback restores what the node ran with, also if its files were written long before."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host import pending_files
from test_service import machine  # noqa: F401


@pytest.fixture
def host(machine, monkeypatch):  # noqa: F811
    monkeypatch.setattr(pending_files, "PENDING", str(machine.folder / "%s.pending.json"))
    monkeypatch.setattr(pending_files, "invocation_of", lambda _service: machine.invocation)
    machine.invocation = "first"
    machine.run(files=[machine.file("node.pem", "old")], report=False)
    for content in ("newer", "newest"):
        machine.run(files=[machine.file("node.pem", content)], for_next_start=True, report=False)
    return machine


def stop(host):
    host.run(state="stopped")
    host.invocation = ""


def restart_and_roll_back(host):
    files = [host.file("node.pem", "newest"), host.file("aether.toml", "new")]
    answer, _commands = host.run(state="restarted", files=files, report=False)
    host.run(former=True, report=False)
    return len(answer["changed_files"]), host.read("node.pem")


@pytest.mark.parametrize("stops_first", [False, True])
@pytest.mark.parametrize("invocation, expected", [("first", (2, "old")), ("next", (1, "newest"))])
def test_a_rollback_restores_the_files_of_the_last_start(host, stops_first, invocation, expected):
    host.invocation = invocation
    if stops_first:
        stop(host)
    assert restart_and_roll_back(host) == expected


def test_a_report_and_a_dry_run_keep_them(host):
    assert not host.run(report=False)[0]["changed"]
    host.run(check_mode=True, state="restarted")
    assert restart_and_roll_back(host) == (2, "old")


def test_the_snapshot_of_a_full_restart_has_them(host):
    snapshot = {"file": str(host.folder / "kept"), "id": "one"}
    host.run(snapshot={**snapshot, "paths": [str(host.folder / "node.pem")]}, report=False)
    host.run(snapshot=snapshot, former=True, report=False)
    assert host.read("node.pem") == "old"
