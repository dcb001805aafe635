# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rollback restores what the node ran with, also if its files were written long before."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host import inspection
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes import pending_files


@pytest.fixture
def host(machine, monkeypatch):
    monkeypatch.setattr(pending_files, "PENDING", str(machine.folder / "%s.pending.json"))
    monkeypatch.setattr(pending_files, "SYSTEMD_RUNS", str(machine.folder))
    machine.systemd(SubState="running", InvocationID="first")
    machine.run(files=[machine.file("node.pem", "old")], report=False)
    for content in ("newer", "newest"):
        machine.run(files=[machine.file("node.pem", content)], for_next_start=True, report=False)
    return machine


def stop(host):
    host.run(state="stopped")
    host.systemd()


def restart_and_roll_back(host):
    files = [host.file("node.pem", "newest"), host.file("aether.toml", "new")]
    answer, _commands = host.run(state="restarted", files=files, report=False)
    host.run(former=True, report=False)
    return len(answer["changed_files"]), host.read("node.pem")


@pytest.mark.parametrize("stops_first", [False, True])
@pytest.mark.parametrize("invocation, expected", [("first", (2, "old")), ("next", (1, "newest"))])
def test_a_rollback_restores_the_files_of_the_last_start(host, stops_first, invocation, expected):
    host.systemd(SubState="running", InvocationID=invocation)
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


@pytest.mark.parametrize("state", ["dead", "failed", "auto-restart", "auto-restart-queued"])
def test_the_id_of_a_start_that_has_ended_does_not_count(host, state):
    host.systemd(SubState=state, InvocationID="first")
    assert pending_files.invocation_of("aether") == ""


def test_systemctl_may_fail_only_where_systemd_does_not_run(host, monkeypatch):
    (host.folder / "bin/systemctl").write_text("#!/bin/sh\necho No bus >&2; exit 1")
    with pytest.raises(OSError, match="systemctl show aether failed: No bus"):
        pending_files.invocation_of("aether")
    monkeypatch.setattr(pending_files, "SYSTEMD_RUNS", str(host.folder / "missing"))
    assert pending_files.invocation_of("aether") == ""


def test_other_nodes_are_those_that_run(host, monkeypatch):
    monkeypatch.setattr(inspection, "UNIT", f"{host.folder}/%s.service")
    for name, text in {"blue": "Aether node n1", "green": "Aether node g1", "web": "Shop"}.items():
        (host.folder / f"{name}.service").write_text(f"Description={text}")
    assert inspection.other_nodes("blue") == ["green"]
    host.systemd()
    assert inspection.other_nodes("blue") == []
