# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rehearsal on simrc4's World: only the clock, the sockets and systemd are replaced."""

import json
import shlex
import time
from base64 import b64decode
from unittest import mock
from urllib.parse import urlsplit

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.recording import RecordingClient
from ansible_collections.pragmatica.aether.plugins.module_utils.generations import rehearsal
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.rehearsal.rows import Row
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.rehearsal import Rehearsal
from simrc4.world import World
from support.plays.rc4_plays import environment_of

pytestmark = pytest.mark.lengthy


class Nodes:
    """In the place of Scratch. They start with the real command lines and files."""

    def __init__(self, world):
        self.world = world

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
        if node and node.settings.management_port != urlsplit(endpoint.url).port:
            raise ConnectionRefusedError
        response = self.world.request(endpoint.name, method, path, content or b"", headers)
        body = response.body if isinstance(response.body, str) else json.dumps(response.body)
        return response.status, body.encode()


@pytest.fixture
def rehearse(tmp_path):
    def run(**switches):
        world = World(**switches)
        nodes, options = Nodes(world), Rehearsal({}, "rc4").options()
        with (
            mock.patch.multiple(time, time=lambda: world.now, monotonic=lambda: world.now),
            mock.patch.object(time, "sleep", lambda seconds: world.advance(max(seconds, 5))),
            mock.patch.object(RecordingClient, "exchange", nodes.exchange),
            mock.patch.object(Client, "ask_all", one_by_one),
        ):
            result = rehearsal.run(options, nodes, str(tmp_path), [].append)
        assert world.running == {}
        return {**result, "options": options, "by_name": {r["name"]: r for r in result["rows"]}}

    return run


def one_by_one(client, question, endpoints=None):
    return [question(endpoint) for endpoint in endpoints or client.endpoints]


def answers(result):
    questions = [row for row in result["rows"] if row["question"]]
    return {row["name"]: row["evidence"].partition(":")[0] for row in questions}


LIKELIER = {
    "open_without_app_port": "No",
    "open_with_public_app": "Yes",
    "config_shows_file": "No",
    "second_replacement": "No",
    "has_replace": "Yes",
    "leader_in_lifecycle": "No",
    "address_reusable": "Yes",
    "founder_retires": "No",
    "remembers_dead": "Yes",
}


def test_the_simulated_node_does_all_that_the_plays_rely_on(rehearse):
    result = rehearse()
    assert result["not_good"] == [], "\n".join(result["table"])
    assert answers(result) == LIKELIER
    assert all(row["evidence"] for row in result["rows"])
    written = [e for e in result["record"]["exchanges"]["replace"] if e["method"] == "POST"]
    assert [(e["status"], e["path"].split("/")[-2]) for e in written] == [
        (200, "replace"),
        (200, "drain"),
    ]
    assert {p["exit_code"] for p in result["record"]["processes"]} >= {2, 65, 78}
    options = result.pop("options")
    assert not any(options[n] in json.dumps(result) for n in ("api_key", "cluster_secret"))


@pytest.mark.parametrize(
    ("switch", "rows"),
    [
        ("ignores_bad_config", ["broken_file"]),
        ("forms_with_majority", ["needs_all"]),
        ("ignores_keys", ["keys"]),
        ("forgets_thresholds", ["threshold"]),
        ("no_derived_key", ["derived_key"]),
        ("accepts_few_instances", ["instances"]),
        ("never_halts", ["halt"]),
        ("drain_never_ends", ["drain"]),
        ("accepts_returning_id", ["spent_id"]),
    ],
)
def test_one_other_behaviour_fails_exactly_its_row(rehearse, switch, rows):
    result = rehearse(**{switch: True})
    assert result["not_good"] == rows, "\n".join(result["table"])
    assert sum("-> Affects: " in line for line in result["table"]) == len(rows)


def test_the_other_answers_to_open_questions_fail_no_row(rehearse):
    other = dict.fromkeys(["open_without_app_port", "leader_in_lifecycle", "founder_retires"], True)
    result = rehearse(**other, remembers_dead=False, reads_management_mode=True, keeps_surplus=True)
    assert result["not_good"] == [], "\n".join(result["table"])
    assert answers(result) == {
        **LIKELIER,
        **dict.fromkeys([*other, "second_replacement"], "Yes"),
        **dict.fromkeys(["remembers_dead", "open_with_public_app"], "No"),
    }


@pytest.mark.parametrize(
    ("question", "more"), [("has_replace", ["drain"]), ("address_reusable", [])]
)
def test_an_answer_tells_why_no_member_can_be_replaced(rehearse, question, more):
    result = rehearse(**{question: False})
    assert answers(result)[question] in ("No", "Probably not")
    assert result["not_good"] == ["replace", "revive", *more], "\n".join(result["table"])


def test_nodes_that_never_answer_make_no_row_good(rehearse):
    result = rehearse(hang=True)
    assert [row["name"] for row in result["rows"] if row["result"] == "good"] == ["broken_file"]
    assert "answer" not in {row["result"] for row in result["rows"]}


def test_a_row_without_evidence_or_with_a_crash_is_bad(rehearse):
    rows = [Row("silent", "", lambda cluster: ""), Row("crash", "", lambda cluster: {}["key"])]
    with mock.patch.dict(rehearsal.ROWS, rc4=rows):
        assert rehearse()["not_good"] == ["silent", "crash"]


def test_a_node_that_cannot_start_shows_its_last_words(rehearse):
    options = Rehearsal({}, "rc4").options()
    options["nodes"][0]["files"][0]["content"] = "[broken"
    with mock.patch.object(Rehearsal, "options", return_value=options):
        form = rehearse()["by_name"]["form"]
    assert form["result"] == "bad" and "n1 has ended with 65" in form["evidence"]
    assert "refusing to start" in form["evidence"]
