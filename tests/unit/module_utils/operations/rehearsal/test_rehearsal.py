# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rehearsal on simrc4's World: only the clock, the sockets and systemd are replaced."""

import json
import shlex
import shutil
import time
from base64 import b64decode
from contextlib import contextmanager
from pathlib import Path
from unittest import mock
from urllib.parse import urlsplit

import pytest
from ansible_collections.pragmatica.aether.plugins.action._aether_rehearsal import Rehearsal
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.recording import RecordingClient
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.rehearsal import (
    run as rehearsal,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.rehearsal.rows import Row
from simrc4.disk import WrittenDisk
from simrc4.world import World
from support.plays.rc4_plays import environment_of

pytestmark = pytest.mark.lengthy


class Nodes:
    """In the place of Scratch. They start with the real command lines and files."""

    def __init__(self, world):
        self.world = world
        world.disks.default_factory = WrittenDisk  # the adapter, the list and the logs are real

    def run_command(self, command):
        """Stand in for the compiler."""
        if "--list-modules" in command:
            return 0, "jdk.compiler@25", ""
        if not self.world.switches.has_admission_hook:
            return 1, "", "OwnHosts.java:9: error: cannot find symbol"
        Path(command[command.index("-d") + 1], "OwnHosts.class").write_bytes(b"compiled")
        return 0, "", ""

    def data_of(self, node):
        return Path(node["folders"][0])

    @contextmanager
    def new_data(self, node):
        shutil.rmtree(self.data_of(node), ignore_errors=True)
        yield self.data_of(node)

    def start(self, node):
        environment = environment_of("\n".join(node["properties"]))
        for file in node["files"]:
            text = file.get("content") or b64decode(file["secret_content"]).decode()
            self.world.disks[node["name"]].files[file["path"]] = text
            if file["path"].endswith(".env"):
                environment.update(word.split("=", 1) for word in shlex.split(text, comments=True))
        self.world.start(node["name"], node["command"], environment)

    def stop(self, node, patience):
        (self.world.stop if patience else self.world.kill)(node["name"])

    def outcome(self, node, deadline, settle):
        world, name = self.world, node["name"]
        while world.now < deadline and name in world.running:
            if world.running[name].is_listening:
                break
            world.advance(0.5)
        lines, code = world.log(name).splitlines(), world.exit_code(name)
        runs = name in world.running
        return {"running": runs, "answered": runs, "exit_code": code, "lines": lines}

    def exchange(self, endpoint, method, path, content, headers, most):
        node = self.world.running.get(endpoint.name)
        url = urlsplit(endpoint.url)
        if node and node.settings.management_port != url.port:
            raise ConnectionRefusedError
        if node and node.settings.tls != (url.scheme == "https"):
            raise ConnectionResetError
        response = self.world.request(endpoint.name, method, path, content or b"", headers)
        body = response.body if isinstance(response.body, str) else json.dumps(response.body)
        return response.status, body.encode()


@pytest.fixture
def options(tmp_path):
    planned = Rehearsal({})
    planned.folder = str(tmp_path)
    return planned.options()


@pytest.fixture
def rehearse(tmp_path, options):
    def run(**switches):
        world = World(**switches)
        nodes = Nodes(world)
        with (
            mock.patch.multiple(time, time=lambda: world.now, monotonic=lambda: world.now),
            mock.patch.object(time, "sleep", lambda seconds: world.advance(max(seconds, 5))),
            mock.patch.object(RecordingClient, "exchange", nodes.exchange),
            mock.patch.object(Client, "ask_all", one_by_one),
        ):
            result = rehearsal.run(options, nodes, str(tmp_path), [].append)
        assert world.running == {}
        return {**result, "by_name": {r["name"]: r for r in result["rows"]}}

    return run


def one_by_one(client, question, endpoints=None):
    return [question(endpoint) for endpoint in endpoints or client.endpoints]


def test_the_simulated_node_does_all_that_the_plays_rely_on(rehearse, options):
    result = rehearse()
    assert result["not_good"] == [], "\n".join(result["table"])
    assert all(row["evidence"] for row in result["rows"])
    exchanges = result["record"]["exchanges"]
    for row, count in (("grow", 5), ("shrink", 3)):
        scales = [e["body"] for e in exchanges[row] if e["path"].endswith("/cluster/scale")]
        assert [body["count"] for body in scales] == [count]
    processes = result["record"]["processes"]
    assert {process["exit_code"] for process in processes} >= {2, 65}
    assert len({process["id"] for process in processes}) == len(processes)
    assert not any(options[n] in json.dumps(result) for n in ("api_key", "cluster_secret"))


@pytest.mark.parametrize(
    ("switch", "row"),
    [
        ("ignores_bad_config", "broken_file"),
        ("ignores_keys", "keys"),
        ("forgets_thresholds", "threshold"),
        ("accepts_few_instances", "instances"),
        ("never_halts", "halt"),
        ("drain_never_ends", "drain"),
        ("admits_anybody", "unlisted"),
        ("ignores_logs", "archive"),
    ],
)
def test_one_other_behaviour_fails_exactly_its_row(rehearse, switch, row):
    result = rehearse(**{switch: True})
    assert result["not_good"] == [row], "\n".join(result["table"])
    assert sum("-> Affects: " in line for line in result["table"]) == 1


def results(result, wanted):
    return [row["name"] for row in result["rows"] if row["result"] == wanted]


def test_lost_records_fail_only_the_rows_of_the_copies(rehearse):
    result = rehearse(forgets_records=True)
    assert "lacks 5 of 5 records" in result["by_name"]["copies_shrink"]["evidence"]
    assert all(name.startswith("copies_") for name in results(result, "bad"))


def test_a_backup_of_an_unknown_format_fails_only_the_row_of_the_archive(rehearse):
    with mock.patch("simrc4.backup._declaration", return_value=b"\x01"):
        result = rehearse()
    assert result["not_good"] == ["archive"]
    assert result["by_name"]["archive"]["evidence"].startswith("Aether's backup has a format")


def test_a_jar_that_gives_no_seat_is_not_changed_further(rehearse):
    result = rehearse(never_swaps=True)
    assert results(result, "bad") == ["listed"], "\n".join(result["table"])
    assert {"leader", "grow", "shrink"} <= set(results(result, "not tried"))


def test_a_jar_that_the_adapter_does_not_fit_forms_no_cluster(rehearse):
    result = rehearse(has_admission_hook=False)
    assert results(result, "bad") == ["adapter"]
    assert "cannot find symbol" in result["by_name"]["adapter"]["evidence"]
    assert "form" in results(result, "not tried")


def test_nodes_that_never_answer_make_no_row_of_a_cluster_good(rehearse):
    assert results(rehearse(hang=True), "good") == ["adapter", "broken_file"]


def test_a_row_without_evidence_or_with_a_crash_is_bad(rehearse):
    rows = [Row("silent", "", lambda cluster: ""), Row("crash", "", lambda cluster: {}["key"])]
    with mock.patch.object(rehearsal, "ROWS", rows):
        assert rehearse()["not_good"] == ["silent", "crash"]


def test_a_node_that_cannot_start_shows_its_last_words(rehearse, options):
    options["nodes"][0]["files"][0]["content"] = "[broken"
    form = rehearse()["by_name"]["form"]
    assert form["result"] == "bad" and "n1 has ended with 65" in form["evidence"]
    assert "refusing to start" in form["evidence"]


def test_all_nodes_have_tls(options):
    assert {node["tls"] for node in options["nodes"]} == {True}
