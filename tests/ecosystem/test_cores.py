# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs unit tests with the mark every_core, with the ansible-playbook of the oldest core.

The other tests have the newest one.
"""

from __future__ import annotations

import os
import subprocess
import sys

import pytest
from environments import CORES, ROOT, core


@pytest.mark.parametrize(
    "file",
    [
        "playbooks/test_inventory_in_a_play.py",
        "action/test_inventory_check.py",
        "plugin_utils/inventory/test_sources.py",
        "callback/test_support.py",
    ],
)
def test_on_the_oldest_core(file):
    playbook = core(min(CORES)).path / "bin" / "ansible-playbook"
    command = [sys.executable, "-m", "pytest", f"tests/unit/{file}", "-q", "-p", "no:cacheprovider"]
    command += ["-m", "every_core and not slow"]
    environment = {**os.environ, "AETHER_TEST_PLAYBOOK": str(playbook)}
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr
