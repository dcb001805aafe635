# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs unit tests with the mark every_core, with the ansible-playbook of each supported core."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest
from environments import CORES, ROOT, core

OLDEST_AND_NEWEST = [min(CORES), max(CORES)]


def run_with(version, file):
    playbook = core(version).path / "bin" / "ansible-playbook"
    command = [sys.executable, "-m", "pytest", f"tests/unit/{file}", "-m", "every_core", "-q"]
    command += ["-p", "no:cacheprovider"]
    environment = {**os.environ, "AETHER_TEST_PLAYBOOK": str(playbook)}
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr


@pytest.mark.parametrize("version", OLDEST_AND_NEWEST)
def test_operations_find_their_cluster(version):
    run_with(version, "playbooks/test_inventory_in_a_play.py")


@pytest.mark.parametrize("version", OLDEST_AND_NEWEST)
def test_nothing_is_ignored(version):
    run_with(version, "action/test_inventory_check.py")


@pytest.mark.parametrize("version", OLDEST_AND_NEWEST)
def test_variables_count_wherever_they_are_set(version):
    run_with(version, "plugin_utils/inventory/test_sources.py")


@pytest.mark.parametrize("version", list(CORES))
def test_a_play_that_stops_gathers_a_bundle(version):
    run_with(version, "callback/test_support.py")
