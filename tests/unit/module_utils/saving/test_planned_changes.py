# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change of members is no new start, and its temporary counts are never saved."""

import itertools

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import keeping
from support.clusters.cluster_life import USUAL_COUNT, Life, memory_in


@pytest.fixture
def life(tmp_path):
    life = Life(tmp_path)
    life.memory.apps["cart"] = 1
    life.settle()
    return life


def numbers(life):
    return {machine.shelf.copy.version.number for machine in life.members}


def epochs(life):
    return {machine.shelf.report("").heads[0].lineage.epoch for machine in life.members}


@pytest.mark.parametrize("order", list(itertools.permutations(range(3))))
@pytest.mark.parametrize("is_replacement", [True, False])
def test_two_starts_between_two_looks_are_no_new_start(life, order, is_replacement):
    before = numbers(life), epochs(life)
    first, second, third = life.members
    life.is_locked = True
    if is_replacement:
        life.switch_off(second)
        life.settle()
        second = life.spares[0]
        second.id = "n2"
        life.set_members([first, second, third])
        life.install_keeper(second)
    life.start(second)
    for restarted in (third, first):
        life.start(restarted)
        for place in order:
            life.keep(life.members[place])
    life.is_locked = False
    life.settle()
    assert (numbers(life), epochs(life)) == before
    assert not [line for line in life.log if "started again" in line]


def test_a_full_restart_is_a_new_start(life):
    assert life.recover().has_succeeded
    life.settle()
    assert numbers(life) == {1000}


def test_new_keepers_save_no_counts_that_a_killed_growth_has_lowered(life):
    old = list(life.members)
    life.change_members(life.machines[:5], stop_at="half-way")
    for machine in life.members * 2:
        life.is_lowered = machine in old  # the new hosts have not seen the counts fall
        life.keep(machine, quiet=10 * keeping.TURN)
    folders = [path for machine in life.members for path in machine.folder.glob("aether-*")]
    assert {memory_in(path).count for path in folders} == {USUAL_COUNT}
    life.memory.count = USUAL_COUNT
    life.is_lowered = False
    life.settle()
    assert numbers(life) == {1}
