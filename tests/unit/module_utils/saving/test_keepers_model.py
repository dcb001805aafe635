# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a majority had confirmed is there after every power cut (keepers_model.py).

That file says how to play 10,000 sequences. The model finds the rules that former releases had.
"""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import (
    keeping,
    wanted_state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Keepers
from support.clusters import keepers_model

SEQUENCES = range(100)


def newest_of_all(keepers):
    """The greatest number counts, and dates between equal ones, whatever the others say."""
    newest = [report.version for report in keepers.told.values() if report.version]
    return max(newest, default=None)


def by_uptimes(confirmed, uptimes, now, _runs=None, _me=""):
    return RAN_ON(confirmed, uptimes, now)


RAN_ON = keeping.ran_on


@pytest.mark.lengthy
def test_what_was_confirmed_is_there_after_every_power_cut():
    assert keepers_model.first_failure(SEQUENCES) == ""


@pytest.mark.parametrize(
    ("place", "name", "former"),
    [
        (Keepers, "winner", newest_of_all),
        (keeping, "ran_on", by_uptimes),
        (keeping, "TURN", float("inf")),
        (wanted_state, "has_run", lambda *_asked: True),
        (keeping, "removals", lambda *_asked: wanted_state.Removals()),
    ],
)
@pytest.mark.slow
def test_the_model_finds_former_faults(monkeypatch, place, name, former):
    monkeypatch.setattr(place, name, former)
    assert keepers_model.first_failure(SEQUENCES)


def test_what_was_restored_is_newer_than_what_a_missing_host_has_saved_alone():
    """Only n3 has saved a deletion before the first power cut, and is away until the second."""
    worlds = map(keepers_model.World, range(100))
    world = next(w for w in worlds if len(w.names) == 3 and w.liar is None)
    shop, cart = "org.example:cart-app:1.0.0", "org.example:cart:1.0.0"
    world.apply(shop, cart)
    world.wishes = {shop: cart}
    world.history.append(world.state)
    world.rounds(3)
    world.delete(shop)
    world.keep(world.hosts["n3"])
    world.power_cut(["n1", "n2"])
    assert world.active == {cart}
    world.power_cut(["n1", "n3"])
    assert world.active == {cart}
