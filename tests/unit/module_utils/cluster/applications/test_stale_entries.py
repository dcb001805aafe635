# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member restarts for a stale entry only if that helps."""

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.stale_entries import (
    members_to_restart,
    shown_by_all,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance

MEMBERS = ["n1", "n2", "n3"]


def look_with(wanted):
    """n1 leads and has just restarted. The slice runs on n2 alone."""
    hosts = {"cart": {"n2": Instance("cart", "n2", "ACTIVE")}}
    return SimpleNamespace(
        layout=Layout("n1", frozenset(MEMBERS), {}, hosts, {"cart": wanted}, {}),
        witness=SimpleNamespace(id="n1"),
        reliable_ids=MEMBERS,
        uptimes={"n1": 10, "n2": 900, "n3": 500},
    )


@pytest.mark.parametrize(
    ("entry", "shown_by", "wanted", "restarts"),
    [
        (("cart", "n3"), MEMBERS, 2, {"n3"}),
        (("cart", "n1"), ["n1", "n3"], 2, {"n3"}),
        (("cart", "n3"), ["n1"], 2, {"n1"}),
        (("cart", "n3"), ["n2", "n3"], 2, set()),
        (("cart", "n3"), MEMBERS, 1, set()),
        (("previous", "n3"), MEMBERS, 2, set()),
    ],
)
def test_who_restarts_for_a_stale_entry(entry, shown_by, wanted, restarts):
    assert members_to_restart({entry: shown_by}, look_with(wanted)) == restarts


def test_a_keeper_goes_only_by_entries_that_all_members_show():
    shown_by = {("cart", "n1"): ["n1", "n3"], ("cart", "n3"): MEMBERS}
    assert shown_by_all(shown_by, look_with(2)) == [("cart", "n3")]
