# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations find their cluster in the inventory on every core, and a play that stops leaves a support bundle: cases of tests/unit, with each core's ansible-playbook."""

from __future__ import annotations

import sys

import pytest
from environments import CORES, ROOT, core

sys.path.insert(0, str(ROOT / "tests" / "unit"))
sys.path.insert(0, str(ROOT / "tests" / "unit" / "plugin_utils" / "inventory"))

import test_inventory_check as checks  # noqa: E402
import test_inventory_in_a_play as cases  # noqa: E402
import test_sources as sources  # noqa: E402
import test_support  # noqa: E402
from simnode.testing import SimCluster  # noqa: E402


@pytest.fixture(scope="module")
def members():
    with SimCluster(3) as three:
        three.start_all()
        yield three


@pytest.mark.parametrize("version", [min(CORES), max(CORES)])
def test_operations_find_their_cluster(version, members, tmp_path, monkeypatch):
    monkeypatch.setattr(cases.Play, "playbook", str(core(version).path / "bin" / "ansible-playbook"))
    cases.test_a_task_names_only_what_it_wants(members, tmp_path)
    cases.test_the_order_of_precedence(members, tmp_path)
    cases.test_what_the_inventory_lacks_is_one_sentence(tmp_path)
    cases.test_two_clusters_in_one_inventory(tmp_path)
    cases.test_it_can_ask_from_another_host(members, tmp_path)


@pytest.mark.parametrize("version", [min(CORES), max(CORES)])
def test_nothing_is_ignored(version, tmp_path, monkeypatch):
    monkeypatch.setattr(cases.Play, "playbook", str(core(version).path / "bin" / "ansible-playbook"))
    checks.test_former_variables_have_their_meaning(tmp_path)
    checks.test_all_reasons_are_in_one_message(tmp_path)
    checks.test_tags_that_leave_everything_out_are_refused(tmp_path)


@pytest.mark.parametrize("version", [min(CORES), max(CORES)])
def test_variables_count_wherever_they_are_set(version, tmp_path, monkeypatch):
    monkeypatch.setattr(cases.Play, "playbook", str(core(version).path / "bin" / "ansible-playbook"))
    project = sources.Project(tmp_path)
    sources.test_every_variable_counts_in_every_place(project)
    sources.test_paths_omit_and_loops(project)
    sources.test_no_import_hides_the_variables_of_the_next(project)
    for way in ("roles", "import_role", "include_role"):
        sources.test_a_parameter_that_another_role_needs(project, way, {}, {"aether_user": "shop"}, "is given to aether_roll")


@pytest.mark.parametrize("version", list(CORES))
def test_a_play_that_stops_gathers_a_bundle(version, tmp_path):
    test_support.test_a_play_that_stops_gathers_a_bundle(tmp_path, playbook=str(core(version).path / "bin" / "ansible-playbook"))
