# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Playbooks and modules write nothing into the collection."""

from __future__ import annotations

from pathlib import Path

import pytest
from support.plays.gate_checks import deploy

PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
INSIDE = "{{ playbook_dir }}/written"


@pytest.mark.parametrize(
    ("playbook", "variable"),
    [
        pytest.param("save_state", "aether_state_path", marks=pytest.mark.processes),
        pytest.param("save_state", "aether_state_dir", marks=pytest.mark.slow),
        pytest.param("full_restart", "aether_state_dir", marks=pytest.mark.slow),
        pytest.param("site", "aether_report_dir", marks=pytest.mark.slow),
        pytest.param("capacity", "aether_capacity_file", marks=pytest.mark.slow),
        pytest.param("authority", "aether_access_dir", marks=pytest.mark.slow),
        pytest.param("support_bundle", "aether_bundle_dir", marks=pytest.mark.slow),
    ],
)
def test_a_path_inside_the_collection_is_refused(hosts, playbook, variable):
    deploy(hosts, cart=3)  # else there would be no state to save
    hosts.variables[variable] = INSIDE
    run = hosts.run(f"pragmatica.aether.{playbook}")
    assert run.code != 0
    assert "inside of the collection" in run.output
    assert not run.started
    assert not (PLAYBOOKS / "written").exists()
