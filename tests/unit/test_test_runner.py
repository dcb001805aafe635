# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""bin/test retries only what is marked, and counts what it has retried or skipped."""

from __future__ import annotations

import os
import re
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from outcome import read_outcome
from retries import ACCELERATED
from simnode.testing import SimCluster

ROOT = Path(__file__).resolve().parents[2]
SAMPLE = """
import pytest
from hosts_rootfs import NeedsRoot

def test_pure(request):
    assert getattr(request.node, "execution_count", 1) == 2

@pytest.mark.retry("it races")
def test_marked(request):
    assert request.node.execution_count == 2

@pytest.mark.retry("it races")
def test_broken():
    assert False

@pytest.fixture
def hosts():
    raise NeedsRoot()

def test_on_hosts(hosts):
    assert False
"""


def test_retries_and_skips_are_counted_and_named(tmp_path):
    (tmp_path / "test_it.py").write_text(SAMPLE)
    plugins = ["-ppytest_rerunfailures", "-pretries", "-pwithout_root"]
    settings = {
        "AETHER_RETRY": "1",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTHONPATH": os.pathsep.join(sys.path),
    }
    command = [sys.executable, "-m", "pytest", *plugins, "--junitxml=report.xml"]
    done = subprocess.run(command, cwd=tmp_path, env=settings)
    outcome = read_outcome(tmp_path / "report.xml", done.returncode)
    assert str(outcome) == "1 passed, 2 failed, 2 retried, 1 skipped"
    assert outcome.remarks() == [
        "Retried 2: it races",
        "  test_it::test_broken, test_it::test_marked",
        "Skipped 1: needs root, for the sandbox hosts",
        "  test_it",
    ]


def test_a_run_without_a_report_has_failed(tmp_path):
    assert read_outcome(tmp_path / "report.xml", 0).failed == 1


def test_every_part_runs_for_each_change_or_weekly():
    jobs = yaml.safe_load((ROOT / ".github/workflows/test.yml").read_text())["jobs"]
    weekly = jobs["long-parts"]["strategy"]["matrix"]["part"]
    parts = runpy.run_path(str(ROOT / "tests/tools/run.py"))["PARTS"]
    (in_ci,) = re.findall(r"^run (.+)", (ROOT / ".ci/run").read_text(), re.MULTILINE)
    assert in_ci.split() + weekly == [part.name for part in parts if not part.always]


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
    return lambda: SimCluster(3)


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
