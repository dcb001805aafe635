# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which saved version the keepers believe, and which number the next one gets."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import (
    OLD,
    REACH,
    Keepers,
    Report,
    Version,
    version_from,
)

THREE = ("n1", "n2", "n3")


def saved(*names, **fields):
    """``7b`` is version 7 with the checksum b. The newest comes first."""
    return Report(tuple(Version(int(name[:-1]), "", name[-1]) for name in names), **fields)


def keepers(*reports, leader=None):
    """As n1 sees them. Those without a report are silent."""
    return Keepers("n1", THREE, dict(zip(THREE, reports)), leader)


@pytest.mark.parametrize("wrong", [{"number": 0}, {"number": "7"}, {"at": "now"}, {"digest": "/"}])
def test_a_version_needs_a_number_and_a_checksum(wrong):
    assert version_from({"number": 7, "digest": "b"}) == Version(7, "", "b")
    assert version_from({"number": 7, "digest": "b", **wrong}) is None


@pytest.mark.parametrize("fields", [{}, {"confirmed": OLD}, {"confirmed": 0, "trouble": True}])
def test_a_state_is_current_while_the_members_confirm_it(fields):
    assert Report(confirmed=OLD - 1).current
    assert not Report(**fields).current


@pytest.mark.parametrize(
    ("reports", "believed"),
    [
        ((saved(), saved(f"{REACH}b")), ["n2"]),
        ((saved(), saved(f"{REACH + 1}b")), []),
        ((saved("1a"), saved("7a"), saved(f"{REACH + 7}b")), ["n1", "n2", "n3"]),
        ((saved(f"{2 * REACH}b"), saved("7a")), ["n1", "n2"]),
    ],
)
def test_no_other_host_can_use_up_the_numbers(reports, believed):
    assert list(keepers(*reports).believed) == believed


@pytest.mark.parametrize(
    ("reports", "number"),
    [
        ((saved("8b", "7a"), saved("7a"), saved("7a")), 7),
        ((saved("8b", "7a"), saved("7a")), 8),
        ((saved("8b", "6a"), saved("7b", "6a"), saved("6a")), 8),
        ((saved("8b", "7a"), saved("9c", "7a"), saved("6d")), 7),
        ((saved("8b", "7a", damaged=frozenset("b")),) * 3, 7),
        ((saved("8b", "7a", damaged=frozenset("b")),) * 2, 8),
    ],
)
def test_the_newest_version_wins_that_a_majority_may_have_had(reports, number):
    assert keepers(*reports).winner().number == number


def test_the_leader_restores_first():
    all_three = keepers(saved("7a"), saved("7a"), saved("7a"), leader="n3")
    assert all_three.restorers(all_three.own) == ["n3", "n1", "n2"]


def test_hosts_agree_on_the_newest_state_of_a_majority():
    two_of_three = keepers(saved("8b", "7a"), saved("8b", "7a"), saved("7a"))
    assert (two_of_three.agree("b"), two_of_three.agree("a")) == (True, False)


def test_a_host_without_a_state_has_version_zero():
    assert keepers(saved()).own.number == 0


@pytest.mark.parametrize(
    ("reports", "usual", "anew"),
    [
        ((saved(),), 1, 1),
        ((saved("7a"),), 7, 1000),
        ((saved("2007a"), saved("2007a")), 2008, 3000),
        ((saved("7a"), saved("8b")), 8, 8),
        ((saved("8b"), saved("8b")), 8, 1000),
        ((saved("8c"), saved("8b")), 9, 1000),
    ],
)
def test_only_a_majority_or_a_new_cluster_raises_the_number(reports, usual, anew):
    assert keepers(*reports).next_number("b") == usual
    assert keepers(*reports).next_number("b", anew=True) == anew
