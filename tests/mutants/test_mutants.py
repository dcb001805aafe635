# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quick unit tests notice nine of ten small faults in each decision about safety."""

from __future__ import annotations

import json
import os
import random
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
from environments import ROOT, Environment

HERE = Path(__file__).resolve().parent
REPORTS = ROOT / ".dev" / "reports"
COSMIC_RAY = "cosmic-ray==8.9.0"
REQUIRED_SHARE = 0.9


@dataclass(frozen=True)
class Decision:
    sources: tuple[str, ...]  # the ends of paths in plugins
    tests: tuple[str, ...]  # names of files in tests/unit that need no simulated cluster


DECISIONS = {
    "quorum": Decision(
        sources=("cluster/quorum.py", "cluster/health.py", "cluster/look.py"),
        tests=("test_quorum.py", "test_look.py"),
    ),
    "run_end": Decision(
        sources=("run/run_end.py",),
        tests=("test_run_end.py", "test_run_verdict.py", "test_state_choice.py"),
    ),
    "saved_state": Decision(
        sources=(
            "saving/choice.py",
            "saving/lineage.py",
            "saving/restoring.py",
            "saving/versions.py",
            "run/state_choice.py",
        ),
        tests=(
            "test_choice.py",
            "test_choice_limits.py",
            "test_state_choice.py",
            "test_version_numbers.py",
        ),
    ),
}


def path_of(folder: str, name: str) -> str:
    (path,) = (ROOT / folder).rglob(name)
    return str(path.relative_to(ROOT))


def mutants_of(decision: Decision) -> list[dict]:
    """Make all mutants, or a sample of AETHER_MUTANTS with the seed AETHER_MUTANTS_SEED."""
    python = Environment("mutants", [COSMIC_RAY]).path / "bin" / "python"
    sources = [path_of("plugins", name) for name in decision.sources]
    output = subprocess.check_output([python, HERE / "make_mutants.py", *sources], cwd=ROOT)
    mutants = json.loads(output)
    random.Random(os.environ.get("AETHER_MUTANTS_SEED", "1")).shuffle(mutants)
    sample = mutants[: int(os.environ.get("AETHER_MUTANTS", len(mutants)))]
    return sorted(sample, key=lambda mutant: (mutant["path"], mutant["first_line"]))


def survivors_of(decision: Decision, mutants: list[dict], folder: Path) -> list[dict]:
    (folder / "mutants.json").write_text(json.dumps(mutants))
    command = [sys.executable, "-W", "ignore", "-m", "pytest", "-qq", "-p", "try_mutants"]
    command += ["-m", "not slow and not processes"]
    command += [f"--{name}={folder}/{name}.json" for name in ("mutants", "survivors")]
    command += [path_of("tests/unit", name) for name in decision.tests]
    environment = {**os.environ, "PYTHONPATH": str(HERE), "PYTHONHASHSEED": "0"}
    subprocess.run(command, cwd=ROOT, env=environment, check=True)
    return json.loads((folder / "survivors.json").read_text())


@pytest.mark.parametrize("name", DECISIONS)
def test_the_mutants_are_killed(name, tmp_path, capsys):
    mutants = mutants_of(DECISIONS[name])
    survivors = survivors_of(DECISIONS[name], mutants, tmp_path)
    REPORTS.mkdir(exist_ok=True)
    report = REPORTS / f"survivors-{name}.txt"
    report.write_text("".join(map("{path}: {function}\n{diff}".format_map, survivors)))
    killed = len(mutants) - len(survivors)
    with capsys.disabled():
        print(f"\n{name}: {killed} of {len(mutants)} killed; see {report.relative_to(ROOT)}")
    assert killed / len(mutants) >= REQUIRED_SHARE
