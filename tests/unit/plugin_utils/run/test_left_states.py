# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host that has left loses its saved states, unless it may have the only copy of one."""

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.host_states import HostStates
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.lineage import (
    Copy,
    Lineage,
    Version,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Report
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.state_choice import left_states
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

MEMBERS = ["n1", "n2", "n3"]


def reports(number, epoch="a" * 16):
    version = Version(number=number, digest=str(number) * 64, at="2027-01-01T00:00:00Z")
    head = Copy(version, Lineage(epoch=epoch))
    return {"aether": json.dumps(Report((version,), told_heads=(head,)).states_as_data())}


def left(saved, change="remove", saving=MEMBERS, **variables):
    hosts = [
        Host(
            id=node,
            host=node,
            endpoint=f"{node}=http://{node}:8080",
            cluster="aether",
            state=HostState(state_reports=of_host),
            is_reached=True,
        )
        for node, of_host in zip([*MEMBERS, "n4"], saved)
    ]
    plan = {"at": 2.5, "steps": [], "change": change, "everyone": MEMBERS, "members": MEMBERS}
    own = {"aether__plan": {"plan": plan}, "aether__status": {"keepers": dict.fromkeys(saving)}}
    run = RunState({"n1": own, "n2": {}, "n3": {}}, "n1")
    return left_states(HostStates(hosts), run, variables)


@pytest.mark.parametrize(
    ("numbers", "expected"),
    [((2, 2, 2, 2), True), ((3, 3, 1, 2), True), ((2, 1, 1, 2), False), ((1, 1, 1, 2), False)],
)
def test_most_members_must_have_the_state_or_a_later_one(numbers, expected):
    assert left(map(reports, numbers), aether_remove="n4") == {"n4": expected}


def test_states_stay_if_they_are_unrelated_or_the_keepers_are_silent():
    assert left([reports(3)] * 3 + [reports(2, "b" * 16)], aether_remove="n4") == {"n4": False}
    assert left([reports(2)] * 4, saving=["n1"], aether_remove="n4") == {"n4": False}


def test_members_and_dry_runs_lose_nothing():
    assert left([reports(2)] * 4, aether_remove="n3") == {}
    assert left([reports(2)] * 4, aether_remove="n4", ansible_check_mode=True) == {}


def test_the_old_host_of_a_replacement():
    old = {"aether_old_host": "old", "aether__old": {"state_reports": reports(2)}}
    assert left([reports(2), reports(2), {}], "replace", **old) == {"old": True}
