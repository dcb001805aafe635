# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One cause is said once, a change ends with what it did, and lines fit a terminal."""

from __future__ import annotations

import time

import pytest
from ansible import constants
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state_info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
    examination,
    info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.closing_notes import (
    closing_table,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.terminal import fitted
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import last_notes
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState
from simrc4.testing import Cluster
from support.clusters.fakes import run
from support.plays.status_results import SAVED

FIVE = ["n1", "n2", "n3", "n4", "n5"]
VERSION = "Aether version: 1.0.0-rc4."


@pytest.fixture(scope="module")
def locked():
    with Cluster() as cluster:
        cluster.form(5)
        yield cluster


@pytest.mark.parametrize(
    ("operation", "options"),
    [(quorum_check, {}), (capacity_info, {"window": 0.1}), (state_info, {}), (info, {})],
)
def test_a_wrong_key_is_said_once_and_is_no_outage(locked, operation, options):
    try:
        text = "\n".join(run(operation, locked, api_key="tremendous", **options)["table"])
    except AetherError as error:
        text = error.message
    assert "n1, n2, n3, n4, n5: each refuses the API key" in text and text.count("(403") == 1
    assert "with site" not in text and "has no majority" not in text


def test_members_with_one_endpoint_are_all_named():
    with pytest.raises(AetherError, match=r"^n1 and n3 have the same address") as caught:
        parse_endpoints(["n1=http://127.0.0.1:1", "n2=http://127.0.0.1:2", "n3=http://127.0.0.1:1"])
    assert "endpoints" not in caught.value.message


@pytest.fixture(autouse=True)
def folder_of_the_run(tmp_path, monkeypatch):
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))


def ending(actions, is_paused=False, skipped=(), **variables):
    """n1 to n3 ran before these steps."""
    hostvars = {host: {} for host in FIVE}
    status = {"release": "1.0.0-rc4", "table": ["MEMBER", VERSION]}
    hostvars["n1"].update(variables, aether__status=status)
    steps = [Step(n, a, host=n, new=n > "n3").as_data() for n, a in actions]
    members = [node for node in FIVE if (node, "stop") not in actions]
    plan = {"change": "add", "steps": steps, "members": members, "everyone": FIVE}
    time.sleep(0.01)  # the steps of the last call are older than this plan
    hostvars["n1"]["aether__plan"] = {"plan": {**plan, "at": time.time()}}
    for step in steps:
        if step["node"] not in skipped:
            StepLog(constants.DEFAULT_LOCAL_TMP).note_done(Step.from_data(step))
    return closing_table(RunState(hostvars, "n1"), variables, is_paused)


def test_a_change_ends_with_what_changed_and_the_version():
    steps = [("n2", "restart"), ("n4", "join"), ("n4", "restart"), ("n1", "restart")]
    assert ending([*steps, ("n3", "stop")]) == [
        "Changed: added n4; removed n3; restarted n1, n2.",
        "MEMBER",
        VERSION,
    ]


def test_a_step_that_a_play_has_skipped_is_not_reported():
    steps = [(name, "restart") for name in ("n3", "n2", "n1")]
    assert ending(steps, skipped=["n2"]) == [
        "Changed: restarted n1, n3.",
        "MEMBER",
        VERSION,
    ]


def test_a_run_that_only_updates_keepers_says_so():
    results = {
        "aether__plan": {"plan": {"steps": [], "everyone": ["n1", "n2"]}},
        "aether__status": {"table": ["MEMBER"], "release": ""},
        "aether__kept": {"changed_files": ["/opt/aether-keeper/aether_keeper.py"]},
    }
    run = RunState({"n1": results, "n2": {}}, "n1")
    assert closing_table(run, {}, False) == ["Changed: updated the keepers of n1.", "MEMBER"]
    assert closing_table(run, {"ansible_check_mode": True}, False) == ["MEMBER"]


def test_steps_that_did_not_run_are_not_reported():
    steps = [("n1", "restart")]
    dry_run = ending(steps, ansible_check_mode=True)
    assert dry_run == ["This was a dry run. n1 would be restarted."]
    growth = [("n4", "join"), *steps, ("n4", "restart")]
    dry_run = ending(growth, ansible_check_mode=True)
    assert dry_run == ["This was a dry run. n4 would be started. n1 would be restarted."]
    assert ending(steps, is_paused=True) == ["MEMBER", VERSION]


@pytest.mark.parametrize(("named", "lines"), [("1.0.0-rc4", 1), ("1.0.0-rc5", 2)])
def test_the_version_is_not_repeated_after_the_preflight(named, lines):
    finding = {"code": "release", "evidence": named}
    assert len(ending([], aether__ready={"findings": [finding]})) == lines


def test_only_notes_that_still_hold_end_the_play():
    plan = {"change": "start", "steps": [], "notes": ["Copies.", "Left."], "remaining": ["Left."]}
    assert last_notes(RunState({"n1": {"aether__plan": {"plan": plan}}}, "n1"), {}) == ["Left."]


def test_a_keeper_gets_a_moment_to_confirm_the_state(locked, monkeypatch):
    ages = iter([900.0, 1.0])

    def ask_keepers(*_where):
        said = dict(SAVED, confirmed_seconds_ago=next(ages))
        return dict.fromkeys(FIVE, report_from(said))

    monkeypatch.setattr(examination, "ask_keepers", ask_keepers)
    run(quorum_check, locked, require="complete", timeout=20)
    assert run(info, locked, keeper_port=1, settle_timeout=5)["attention"] == []
    assert next(ages, None) is None


def test_a_terminal_gets_whole_words_and_a_line_for_each_reason():
    line = "        5. n1 does not answer on its management-port. [down] n2 hangs. [hanging]"
    assert fitted(line, 48).splitlines() == [
        "        5. n1 does not answer on its",
        "           management-port. [down]",
        "           n2 hangs. [hanging]",
    ]
    assert fitted(line, 0) == line


@pytest.mark.parametrize("start", ["    ansible-playbook", "  scale_slices", "  n1 *  yes"])
def test_commands_and_tables_stay_whole(start):
    line = start + " -e name=value" * 9
    assert fitted(line, 100) == line
