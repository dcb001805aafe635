# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The code that judges the quorum is covered by its own tests."""

from __future__ import annotations

import subprocess
import sys

from support.files.python_tools import ROOT

CLUSTER = "ansible_collections.pragmatica.aether.plugins.module_utils.cluster"
TESTS = [f"tests/unit/module_utils/cluster/test_{name}.py" for name in ("look", "quorum")]


def test_the_judgement_of_members_has_95_percent_coverage():
    """This is a run of its own, because to measure all unit tests makes them a fifth slower."""
    measured = [f"--cov={CLUSTER}.{name}" for name in ("health", "look")]
    coverage = [*measured, "--cov-report=term-missing", "--cov-fail-under=95"]
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *TESTS, *coverage]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
