# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""bin/test retries no verdict, and counts what it has retried or skipped."""

from __future__ import annotations

import os
import re
import runpy
import shutil
import subprocess
import sys
import time
from itertools import pairwise
from pathlib import Path

import pytest
from outcome import read_outcome
from retries import ACCELERATED
from simrc4.testing import Cluster

ROOT = Path(__file__).resolve().parents[3]
SAMPLE = """
import pytest
from hosts_rootfs import NoSandbox

racing = pytest.mark.retry("it races")

@pytest.fixture
def at_first(request):
    def fail(error):
        if getattr(request.node, "execution_count", 1) == 1:
            raise error
    return fail

@pytest.fixture
def slow_hosts(at_first):
    at_first(AssertionError("they have not booted"))

@pytest.fixture
def judged_afterwards(at_first):
    yield
    at_first(AssertionError("lost"))

@pytest.fixture
def hosts():
    raise NoSandbox("Sandbox hosts need more.")

@racing
def test_set_up(slow_hosts):
    pass

@racing
def test_timeout(at_first):
    at_first(TimeoutError())

@racing
def test_verdict(at_first):
    at_first(AssertionError("lost"))

@racing
def test_verdict_after_a_timeout(at_first, judged_afterwards):
    at_first(TimeoutError())

@racing
def test_verdict_in_the_teardown(judged_afterwards):
    pass

def test_on_hosts(hosts):
    pass
"""


def outcome_of_sample(folder, *options, **more_settings):
    (folder / "test_it.py").write_text(SAMPLE)
    plugins = ["-ppytest_rerunfailures", "-pretries", "-pwithout_sandbox"]
    settings = {
        "AETHER_RETRY": "1",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTHONPATH": os.pathsep.join(sys.path),
        **more_settings,
    }
    command = [sys.executable, "-m", "pytest", *plugins, *options, "--junitxml=report.xml"]
    done = subprocess.run(command, cwd=folder, env=settings)
    return read_outcome(folder / "report.xml", done.returncode)


@pytest.mark.lengthy
def test_only_set_ups_are_retried_and_named(tmp_path):
    outcome = outcome_of_sample(tmp_path, "--tb=line")
    assert str(outcome) == "1 passed, 4 failed, 1 retried, 1 skipped"
    assert outcome.remarks() == [
        "Retried 1: it races",
        "  test_it::test_set_up",
        "Skipped 1: Sandbox hosts need more.",
        "  test_it",
    ]


@pytest.mark.processes
def test_ci_may_not_skip_the_sandbox(tmp_path):
    exported = re.findall(r"^export (\w+)=(\w+)", (ROOT / ".ci/run").read_text(), re.MULTILINE)
    outcome = outcome_of_sample(tmp_path, "-k", "on_hosts", **dict(exported))
    assert str(outcome) == "0 passed, 1 failed, 0 retried, 0 skipped"


def test_a_run_without_a_report_has_failed(tmp_path):
    assert read_outcome(tmp_path / "report.xml", 0).failed == 1


def test_progress_is_shown_while_only_a_silent_part_is_left(tmp_path, monkeypatch, capsys):
    runner = runpy.run_path(str(ROOT / "tests/tools/run.py"))

    def silent_pytest(command, stdout=None, **_options):
        if "nice" in command:
            print("... [ 25%]\n... [ 50%]", file=stdout, flush=True)
            time.sleep(100)
        return subprocess.CompletedProcess(command, 0)

    monkeypatch.setitem(runner["run_parts"].__globals__, "REPORTS", tmp_path)
    monkeypatch.setattr(subprocess, "run", silent_pytest)
    runner["run_parts"]([part for part in runner["PARTS"] if part.name in ("tree", "runbook")])
    shown = re.findall(r"^--- after (\d+) s: tree: 50%$", capsys.readouterr().out, re.M)
    moments = [0, *map(int, shown), 100]
    assert max(later - earlier for earlier, later in pairwise(moments)) <= 30


@pytest.mark.parametrize(
    ("first", "last_line"),
    [
        ("echo 3 passed, 0 failed", "7 passed, 0 failed"),
        ("echo 3 passed, 2 failed; exit 1", "7 passed, 2 failed"),
        ("echo no Python; exit 1", "4 passed, 1 failed"),
    ],
)
def test_ci_counts_both_of_its_runs(tmp_path, first, last_line):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / "bin").mkdir()
    script = f"if [ $# = 0 ]; then {first}; else echo 4 passed, 0 failed; fi"
    (tmp_path / "bin/test").write_text(script)
    done = subprocess.run(["bash", tmp_path / ".ci/run"], capture_output=True, text=True)
    assert done.stdout.splitlines()[-1] == last_line
    assert (done.returncode == 0) == last_line.endswith(" 0 failed")


@pytest.fixture
def make_cluster():
    return lambda: Cluster()


@pytest.mark.processes
@pytest.mark.usefixtures("make_cluster")
def test_a_simulated_cluster_on_the_real_clock_has_the_mark(request):
    assert request.node.get_closest_marker("retry").args == (ACCELERATED,)


@pytest.mark.usefixtures("make_cluster")
def test_one_in_virtual_time_has_none(request):
    assert request.node.get_closest_marker("retry") is None


@pytest.mark.processes
def test_a_pure_test_in_the_same_file_has_none(request):
    assert request.node.get_closest_marker("retry") is None


def collected(*words):
    """Return the tests that the command pytest selects, without any variable."""
    command = [Path(sys.executable).with_name("pytest"), "--collect-only", "-q", *words]
    done = subprocess.run(command, cwd=ROOT, env={}, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return {line for line in done.stdout.splitlines() if line.startswith("tests/")}


@pytest.mark.processes
def test_pytest_can_import_all_tests_and_selects_the_quick_ones():
    """Else a part that CI does not run would stay broken unnoticed."""
    longer, quick = collected("-m", "not quick"), collected()
    assert {test.split("/")[1] for test in quick} <= {"unit", "released", "gates", "tree"}
    assert {test.split("/")[1] for test in longer} >= {"unit", "gates", "plays"}
    this_file = str(Path(__file__).relative_to(ROOT))
    assert f"{this_file}::test_one_in_virtual_time_has_none" in quick - longer
    assert f"{this_file}::test_ci_may_not_skip_the_sandbox" in longer - quick


@pytest.mark.processes
@pytest.mark.parametrize(("name", "is_whole"), [("", False), ("test_test_runner.py", True)])
def test_a_file_runs_whole_and_a_folder_its_quick_tests(name, is_whole):
    names = {test.rpartition("::")[2] for test in collected(f"tests/unit/harness/{name}")}
    assert "test_one_in_virtual_time_has_none" in names
    assert ("test_ci_may_not_skip_the_sandbox" in names) == is_whole
