# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry that contradicts its node does not count."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import entries
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance, View

CART = "org.example:cart:1.0.0"


@pytest.fixture
def shown(monkeypatch):
    """Look at an instance on n1, and return the states that n1 and n2 show of it."""
    known = entries.Entries()

    def look(second, state, loaded):
        """``loaded``: the slices that n1 lists."""
        monkeypatch.setattr(entries, "time", SimpleNamespace(monotonic=lambda: second))
        instances = (Instance(CART, "n1", state),)
        n1 = View("a", "n1", "n1", instances=instances, loaded=loaded)
        n2 = View("b", "n2", "n2", instances=instances, loaded=frozenset())
        return [entry.state for view in known.corrected([n1, n2]) for entry in view.instances]

    return look


def test_an_active_instance_that_its_node_lacks_never_counts(shown):
    assert shown(0.0, "ACTIVE", frozenset()) == []


@pytest.mark.parametrize("state", ["LOADED", "ACTIVATING", "UNLOAD", "UNLOADING"])
def test_another_entry_may_lag_behind_its_node_for_a_while(shown, state):
    assert shown(0.0, state, frozenset()) == [state, state]
    assert shown(entries.OLD_AFTER - 1, state, frozenset()) == [state, state]
    assert shown(entries.OLD_AFTER, state, frozenset()) == []


def test_an_entry_that_was_true_meanwhile_gets_its_time_again(shown):
    shown(0.0, "UNLOADING", frozenset())
    shown(1.0, "ACTIVE", frozenset([CART]))
    assert shown(600.0, "UNLOADING", frozenset()) == ["UNLOADING", "UNLOADING"]


@pytest.mark.parametrize(
    ("state", "loaded"),
    [
        *((state, frozenset([CART])) for state in ("LOADED", "ACTIVATING", "ACTIVE", "UNLOADING")),
        *((state, frozenset()) for state in ("LOAD", "LOADING", "FAILED")),
        ("ACTIVE", None),
    ],
)
def test_an_entry_that_may_be_true_stays_as_it_is(shown, state, loaded):
    assert shown(0.0, state, loaded) == shown(600.0, state, loaded) == [state, state]


def test_an_instance_that_starts_after_its_node_has_answered_counts():
    n1 = View("a", "n1", "n1", instances=(Instance(CART, "n1", "LOADING"),), loaded=frozenset())
    n2 = View("b", "n2", "n2", instances=(Instance(CART, "n1", "ACTIVE"),))
    assert entries.Entries().corrected([n1, n2]) == [n1, n2]
