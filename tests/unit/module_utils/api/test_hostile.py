# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whatever a member does: the task ends in time with the right verdict, and its output is harmless."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import run_operation
from support.clusters.fakes import parameters
from support.clusters.fuzzing import operations
from support.clusters.hostile import BEHAVIOURS, FORGED, Members
from support.clusters.frozen import KEY, MEMBERS

pytestmark = pytest.mark.lengthy

CONNECT, READ = 0.3, 0.7
TIMEOUT = 3.0
VIEW = 2 * (CONNECT + READ)  # the longest that one look at a member takes
# Lies that are believed if all members tell them, and a second answer that comes too late to be read.
AGREED = {"says_the_cluster_has_one_member", "says_it_leads", "has_one_blueprint_more"}
AGREED |= {"sends_two_answers", "has_many_thresholds", "has_long_reasons", "has_many_blueprints"}
AGREED |= {"has_many_alerts", "has_many_overrides", "has_slow_blueprints"}
MOST_COMPUTING = 30  # seconds
MOST_TEXT = 20_000  # characters
MOST_MEMORY = 300 * 1024  # KB


@pytest.fixture(autouse=True)
def _no_pause(monkeypatch):
    monkeypatch.setattr(session, "SECOND_LOOK", 0.0)


def check(endpoints):
    """(result, seconds, what was said) of aether_quorum_check."""
    said, begun = [], time.monotonic()
    options = parameters(
        quorum_check,
        endpoints=endpoints,
        api_key=KEY,
        connect_timeout=CONNECT,
        read_timeout=READ,
    )
    result = run_operation(quorum_check, options, progress=said.append)
    return result, time.monotonic() - begun, said


def assert_harmless(result, said):
    text = json.dumps([result, said], ensure_ascii=False)
    assert text.isprintable() and KEY not in text and KEY[:10] not in text and len(text) < MOST_TEXT
    assert FORGED not in text and "\\n" not in text and "\\u001b" not in text


def test_no_name_leaves_the_folder_of_a_saved_state(tmp_path):
    behave = BEHAVIOURS["names_blueprints_like_paths"]
    folder = tmp_path / "around" / "saved"
    with Members(n1=behave, n2=behave, n3=behave) as endpoints:
        options = {"state": "saved", "path": str(folder), "allow": ["blueprint", "orphan"]}
        given = parameters(state, endpoints=endpoints, **options)
        run_operation(state, given)
    assert [p for p in tmp_path.rglob("*") if p.is_file() and folder not in p.parents] == []


def test_there_are_enough_behaviours():
    assert len(BEHAVIOURS) >= 40


def judge_each(judge, cases=BEHAVIOURS):
    """Waiting is free on the virtual clock, and so is computing: that has a limit of its own."""
    for case in cases:
        begun = time.process_time()
        judge(case)
        assert time.process_time() - begun < MOST_COMPUTING, case


@pytest.mark.parametrize("httpx_error", [None, ImportError()], ids=["httpx", "standard_library"])
def test_one_hostile_member_of_three(monkeypatch, httpx_error):
    monkeypatch.setattr(client, "HTTPX_ERROR", httpx_error)

    def judge(name):
        with Members(n3=BEHAVIOURS[name]) as endpoints:
            result, seconds, said = check(endpoints)
        assert not result.get("failed"), (name, result["msg"])
        healthy = [m["id"] for m in result["cluster"]["members"] if m["healthy"]]
        assert healthy[:2] == ["n1", "n2"], name
        assert (result["quorum"]["needed"], result["cluster"]["leader"]) == (2, "n1"), name
        assert seconds < 3 * VIEW + 1, name  # three looks at most
        assert_harmless(result, said)

    judge_each(judge)


# Each behaviour with some of the tasks. AETHER_HOSTILE=1 tries all.
TASKS = ["info", "state_info", "state", "capacity_info", "threshold", "artifact"]
TASKS += ["blueprint scaled", "blueprint applied", "blueprint deleted", "node present"]
PAIRS = [
    (name, task)
    for number, name in enumerate(BEHAVIOURS)
    for task in (TASKS if os.environ.get("AETHER_HOSTILE") else [TASKS[number % len(TASKS)]])
]


def run_task(task, name, folder):
    """(result, seconds, what was said) if the leader behaves like that."""
    operation, options, check_mode = operations(folder)[task]
    said, begun = [], time.monotonic()
    if "timeout" in operation.ARGUMENT_SPEC:
        options = dict(options, timeout=TIMEOUT)
    with Members(n1=BEHAVIOURS[name]) as endpoints:
        more = {"api_key": KEY, "connect_timeout": CONNECT, "read_timeout": READ}
        given = parameters(operation, endpoints=endpoints, **more, **options)
        result = run_operation(operation, given, check_mode, said.append, folder=str(folder))
    return result, time.monotonic() - begun, said


@pytest.mark.slow
def test_a_hostile_leader_costs_no_task_much_time_or_text(tmp_path):
    def judge(pair):
        result, seconds, said = run_task(pair[1], pair[0], Path(tempfile.mkdtemp(dir=tmp_path)))
        # A result is printed if the task fails. Else the plays print its message and its table.
        shown = result if result.get("failed") else [result["msg"], result.get("table")]
        text = json.dumps([shown, said], ensure_ascii=False)
        assert len(text) < MOST_TEXT and KEY not in text, pair
        assert seconds < TIMEOUT + 3 * VIEW + 1, (pair, seconds)

    judge_each(judge, PAIRS)


@pytest.mark.slow
def test_all_members_are_hostile():
    def judge(name):
        behave = BEHAVIOURS[name]
        with Members(n1=behave, n2=behave, n3=behave) as endpoints:
            result, seconds, said = check(endpoints)
        assert seconds < 3 * VIEW + 1, name
        assert_harmless(result, said)
        is_refused = result.get("failed") and result["failure"]["kind"] == "quorum"
        assert is_refused or name in AGREED, name

    judge_each(judge)


LARGE_ANSWERS = (
    "has_very_many_values",
    "has_a_long_excuse",
    "packs_zeros_twice",
    "sends_a_body_without_end",
    "nests_without_end",
)
# In a process of its own, because the peak of this one is that of all tests before.
PEAKS = """
import json, re, runpy, sys
sys.path[:0] = json.loads(sys.argv[1])
check = runpy.run_path(sys.argv[2])["check"]
for endpoints in sys.argv[3:]:
    check(endpoints.split())
    print(re.findall(r"VmHWM:\\s+(\\d+)", open("/proc/self/status").read())[0])
"""


@pytest.mark.processes
def test_memory_stays_small_though_all_members_send_much():
    with ExitStack() as stack:
        members = [
            stack.enter_context(Members(**dict.fromkeys(MEMBERS, BEHAVIOURS[name])))
            for name in LARGE_ANSWERS
        ]
        command = [sys.executable, "-c", PEAKS, json.dumps(sys.path), __file__, *map(" ".join, members)]
        done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True)
    peaks = dict(zip(LARGE_ANSWERS, map(int, done.stdout.split())))
    assert len(peaks) == len(LARGE_ANSWERS) and max(peaks.values()) < MOST_MEMORY, peaks
