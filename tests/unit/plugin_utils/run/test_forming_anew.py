# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plays that form a cluster anew ask on the controller: hosts, and the rollback."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.belonging import (
    with_identity,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.restart_journal import (
    interrupted,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.rollback import (
    note_for_way_back,
    way_back,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.steps_left import planned

FIVE = ["n1", "n2", "n3", "n4", "n5"]
UNIT_WITHOUT_LAUNCHER = Path(__file__).parents[1] / "render/units-0.9.0/rc4-default.service"


def entries(names, number):
    return ["%s-%d:%s:8090" % (name, number, name) for name in names]


def hosts_of(members, down=(), left=(), **lists):
    """After a plan that starts three of five hosts with the number 8. ``lists``: by host."""
    steps = [{"host": name, "play": 2, "node_id": name + "-8"} for name in FIVE[:3]]
    plan = {"change": "full_restart", "steps": steps, "everyone": FIVE, "notes": []}
    hostvars = {}
    for name in FIVE:
        peers = entries(FIVE, 1) if name in left else entries(members, 4) * (name in members)
        peers = lists.get(name, peers)
        node_id = next((p.partition(":")[0] for p in peers if p.startswith(name)), "")
        seen = {"peers": peers, "node_id": node_id, "last_id": node_id, "release": "old"}
        seen.update(active=name in members and name not in down, enabled=False, fenced=False)
        seen["lacks_adapter"] = bool(peers)
        seen["jar_releases"] = {"current": {"generation": "rc4"}}
        hostvars[name] = {"aether__plan": {"plan": plan}, "aether__host": seen}
    endpoints = ["%s=http://%s:8080" % (name, name) for name in FIVE]
    for name in FIVE:
        hostvars[name]["aether__former"] = note_for_way_back(hostvars, name, endpoints)
    return hostvars


def test_the_way_back_has_fresh_ids_for_members_that_were_down_and_none_for_those_that_left():
    back = way_back(hosts_of(FIVE[:3], down=["n2"], left=["n4"]), FIVE)
    assert [step["node_id"] for step in back["steps"].values()] == ["n1-9", "n2-9", "n3-9"]
    assert back["steps"]["n2"]["identity"] == {"node_id": "n2-9", "peers": entries(FIVE[:3], 9)}


@pytest.mark.parametrize(
    "n2, n3, n4",
    [
        (["n1-1:n1:8090", "n2-1:n2:8090", "n3-1:n3:8090"],) * 2
        + (["n2-1:n2:8090", "n3-1:n3:8090", "n4-2:n4:8090"],),
        (["n2-2:n2:8090", "n3-1:n3:8090", "n4-1:n4:8090"],)
        + (["n2-1:former:8090", "n3-1:n3:8090", "n4-1:n4:8090"],) * 2,
        (["n2-1:n2:8090", "n3-1:n3:8090", "n4-1:n4:8090"],) * 2
        + (["n2-1:n2:8090", "n4-2:n4:8090"],),
    ],
    ids=["a new name", "a new address", "one was down at the last start"],
)
def test_it_has_the_members_of_today_whatever_older_units_list(n2, n3, n4):
    back = way_back(hosts_of(FIVE[1:4], n2=n2, n3=n3, n4=n4), FIVE)
    assert sorted(back["steps"]["n3"]["entries"]) == entries(FIVE[1:4], 9)


def test_it_lists_only_nodes_that_start():
    back = way_back(hosts_of(FIVE), FIVE[1:])
    assert back["steps"]["n2"]["entries"] == entries(["n2", "n3", "n4"], 9)


def test_a_majority_of_two_is_no_way_back():
    assert "needs 3 members" in way_back(hosts_of(FIVE[:3]), ["n1", "n2"])["obstacle"]


def test_the_former_unit_differs_only_in_its_id_and_peers():
    stored = UNIT_WITHOUT_LAUNCHER.read_text(encoding="utf-8")

    def unit(number):
        text = stored.replace("n1:h1:8090,n2:h2:8090,n3:h3:8090", "PEERS")
        text = re.sub(r"\bn1\b", f"n1-{number}", text)
        text = re.sub(r"CORE_MAX=\d+", "CORE_MAX=5", text)
        text = text.replace("PEERS", ",".join(entries(FIVE, number)))
        return text.replace(" -jar ", " -Dhost=n1-1 -jar ")

    assert unit(1) != unit(12)
    assert with_identity(unit(1), "n1-12", entries(FIVE, 12)) == unit(12)


@pytest.mark.parametrize("stopped, expected", [(["n1"], False), (["n1", "n2"], True)])
def test_new_hosts_do_not_hide_that_most_members_were_stopped(stopped, expected):
    seen = {name: {"peers": entries(FIVE[:3], 1) * (name in FIVE[:3])} for name in FIVE}
    for name in stopped:
        seen[name]["full_restart"] = "aether-1"
    hosts = [{"host": name, "seen": seen[name]} for name in FIVE]
    assert bool(interrupted(read_hosts(hosts))) is expected


def test_one_kind_of_plays_gets_the_steps():
    steps = [{"host": name, "play": 1, "action": "form"} for name in FIVE]
    plan = {"at": 1, "anew": True, "steps": steps}
    hostvars = {"n1": {"aether__plan": {"plan": plan}}}
    assert (planned(hostvars, anew=True), planned(hostvars, anew=False)) == (FIVE, [])


def test_the_founders_start_together_and_the_joiners_after_them():
    actions = ["form"] * 3 + ["join"] * 2
    steps = [{"host": name, "play": 1, "action": action} for name, action in zip(FIVE, actions)]
    plan = {"at": 1, "steps": steps}
    hostvars = {"n1": {"aether__plan": {"plan": plan}}}
    assert planned(hostvars, together=True) == FIVE[:3]
    assert planned(hostvars, together=False) == FIVE[3:]


@pytest.mark.parametrize(
    ("variables", "together"),
    [({}, ["n4", "n5"]), ({"aether_pause": "30"}, []), ({"aether_window": "02:00-04:00"}, [])],
)
def test_the_first_two_joiners_start_together_unless_one_may_have_to_wait(variables, together):
    joiners = ["n4", "n5", "n6", "n7"]
    steps = [
        {"node": name, "host": name, "action": "join", "play": 1, "awaits_partner": is_first}
        for name, is_first in zip(joiners, [True, False, True, False])
    ]
    plan = {"at": 1, "steps": steps}
    hostvars = {"n1": {"aether__plan": {"plan": plan}}, "n4": variables}
    assert planned(hostvars, together=True) == together
    assert planned(hostvars, together=False) == joiners[len(together) :]
