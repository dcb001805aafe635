# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which earlier states a keeper counts as replaced by the one that it saves."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.ancestry import (
    has_all_of,
    lineage_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import Saved
from support.clusters.cluster_life import Memory
from support.files.saved_states import hosts_with, state

SAVED = Saved(state(5, cart=2).version, Memory({"cart": 2}, level=1).state)


@pytest.mark.parametrize(
    ("present", "is_back"),
    [
        (Memory({"cart": 2}, level=1, count=5), True),
        (Memory({"cart": 2, "pay": 1}, level=1), True),
        (Memory({"cart": 1}, level=1), False),
        (Memory({"cart": 2}, level=2), False),
        (Memory({"cart": 2}), False),
        (Memory(level=1), False),
    ],
)
def test_a_lost_state_is_back_with_its_applications_and_settings(present, is_back):
    assert has_all_of(present.state, SAVED) == is_back


@pytest.mark.parametrize(("number", "epochs"), [(3, {"z"}), (2**53, set())])
def test_a_new_member_takes_the_history_of_the_others_unless_it_cannot_be(number, epochs):
    theirs = state(5, cart=2, after=state(number, cart=1, epoch="z"))
    keepers = replace(hosts_with(["n1"], n1=[theirs], n2=[theirs], n3=[]).keepers, me="n3")
    lineage = lineage_of(SAVED, keepers, lambda _version: None, is_continued=False)
    assert (lineage.epoch, set(lineage.history)) == ("a", epochs)
