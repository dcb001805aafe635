# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The way back of a full restart, and the scratch node that is to make it needless."""

from __future__ import annotations

import os
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.rollback import (
    Former,
    plan_rollback,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.written_files import (  # noqa: E501
    WrittenFiles,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.scratch import (
    Scratch,
    last_words,
    with_copies,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.process import jar_in
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.scratch_node import (
    ScratchNode,
)
from support.files.node_files import SECRET

ENTRIES = ("n1:10.0.0.1:8090", "n2:10.0.0.2:8090", "n3:10.0.0.3:8090")
STEP = {"action": "form", "node": "n2", "entries": ENTRIES, "release": "abc"}
STARTED = {"running": True, "answered": True, "exit_code": None, "lines": []}


def noted(**entries):
    return {
        "host-" + node: Former(node, peers, node + "=http://h:1", "old", True, 1.0)
        for node, peers in entries.items()
    }


def test_former_members_start_in_the_order_of_their_list_and_new_hosts_do_not():
    hosts = noted(n4=(), n3=ENTRIES, n2=ENTRIES, n1=ENTRIES)
    steps = plan_rollback(hosts, set(hosts), ())
    assert [(s.host, s.start.earlier) for s in steps] == [
        ("host-n1", ()),
        ("host-n2", ("n1",)),
        ("host-n3", ("n1", "n2")),
    ]
    assert {(s.peers, s.start.release) for s in steps} == {(("n1", "n2", "n3"), "")}


@pytest.mark.parametrize(
    ("hosts", "reason"),
    [
        ({}, "No host tells"),
        (noted(n1=ENTRIES, n3=ENTRIES), "needs 3 members, and only 2 can start"),
        (noted(n4=()), "No host tells"),
        (noted(n1=ENTRIES, n4=(), n5=()), "needs 2 of its 3 members, and n2, n3 cannot start"),
    ],
)
def test_there_is_no_way_back_without_a_former_majority(hosts, reason):
    with pytest.raises(AetherError, match=reason):
        plan_rollback(hosts, hosts, ())


class Failed(Exception):
    pass


@pytest.fixture
def files(tmp_path):
    def fail_json(msg):
        raise Failed(msg)

    module = SimpleNamespace(params={"service": "x"}, check_mode=False, fail_json=fail_json)
    made = WrittenFiles(module)
    made.former = str(tmp_path / "last-call.json")
    return made


def test_a_snapshot_brings_back_content_mode_link_and_absence(files, tmp_path):
    config, link, new = (tmp_path / name for name in ("config", "link", "new"))
    config.write_bytes(b"old \xff")
    config.chmod(0o640)
    link.symlink_to("old")
    paths = [str(path) for path in (config, link, new)]
    snapshot = {"file": str(tmp_path / "a/kept"), "id": "one", "paths": paths, "note": {"a": 1}}
    files.take_snapshot(snapshot)
    assert os.stat(snapshot["file"]).st_mode & 0o777 == 0o600
    for path in paths:
        files.replace(path, {"content": "new"})
    assert files.put_back_snapshot(snapshot) == {"a": 1}
    assert (config.read_bytes(), config.stat().st_mode & 0o777) == (b"old \xff", 0o640)
    assert os.readlink(link) == "old" and not new.exists()
    files.changed.clear()
    files.put_back_snapshot(snapshot)
    assert files.changed == []


@pytest.mark.parametrize("text", [None, "", "[1]", '{"format": 1, "id": "an earlier run"}'])
def test_only_the_snapshot_of_this_restart_is_put_back(files, tmp_path, text):
    if text is not None:
        (tmp_path / "kept").write_text(text)
    with pytest.raises(Failed, match="no_way_back"):
        files.put_back_snapshot({"file": str(tmp_path / "kept"), "id": "one"})


def test_a_scratch_node_has_the_new_release_and_knows_no_member():
    option = '-Dwords=100% "of" $HOME\\'
    variables = {**SECRET, "aether_java_options": [option]}
    node = ScratchNode(variables, MemberStep.from_data(STEP)).options()["node"]
    command = node["command"]
    assert option in command and jar_in(command) == "/opt/aether/releases/abc/aether-node.jar"
    assert (
        command[-1] == "--peers=n2-1:127.0.0.1:8090,peer0-1:127.0.0.1:21000,peer1-1:127.0.0.1:21002"
    )
    copies = {file["path"]: "/copy" for file in node["files"]}
    named = with_copies([*command, *node["properties"]], copies)
    assert [word for word in named if "/etc/aether" in word or "/run/" in word] == []


@pytest.mark.parametrize(
    ("outcome", "codes"),
    [
        ({}, []),
        ({"answered": False}, ["no_answer"]),
        ({"running": False, "exit_code": 0}, ["exited"]),
        ({"probe_status": 200}, ["api_open"]),
    ],
)
def test_only_a_node_that_answers_with_its_configuration_has_started(outcome, codes):
    assert [
        f.code for f in ScratchNode({}, MemberStep.from_data(STEP)).findings({**STARTED, **outcome})
    ] == codes


def test_the_last_words_have_the_reason_and_no_stack_trace():
    lines = ["Invalid maximum heap size", *["\tat a.B.c()"] * 9, "Error: Could not create"]
    words = last_words({**STARTED, "running": False, "lines": lines})
    assert words.endswith(": Invalid maximum heap size | Error: Could not create")


def test_no_node_starts_in_the_network_of_the_host():
    commands = []

    def run_command(words, **_options):
        commands.append(words[:2])
        return 0, str(os.getpid()), ""

    scratch = Scratch(SimpleNamespace(run_command=run_command), "x", 1)
    with pytest.raises(AetherError, match="network of its own"), scratch:
        pass
    assert commands[-1] == ["systemctl", "stop"]
