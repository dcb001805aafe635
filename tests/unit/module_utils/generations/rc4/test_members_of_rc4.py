# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans, replacements and drains on 1.0.0-rc4, with both answers to what its sources leave open."""

import itertools

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    node,
    plan_info,
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.rehearsal import (
    shared_rows,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode.testing import SimCluster
from support.clusters.fakes import host, run
from support.plays.rc4_plays import Killed, Site


@pytest.fixture
def formed():
    """Makes clusters in which each replacement can end. The witness judges them after the test."""
    sites = []

    def form(size=3, **switches):
        site = Site(size, **{"founder_retires": True, **switches})
        site.play()
        site.world.advance(100)
        site.touched.clear()
        sites.append(site)
        return site

    yield form
    assert [complaint for site in sites for complaint in site.world.witness.complaints()] == []


def failure(function, *arguments, **options):
    with pytest.raises(AetherError) as raised:
        function(*arguments, **options)
    return raised.value


def codes(error):
    return [refusal["code"] for refusal in error.data["refusals"]]


def order(plan):
    return [(step["action"], step["node_id"]) for step in plan["steps"]]


# --- plans


def test_only_the_first_plan_says_that_support_is_a_preview():
    site = Site()
    words = "few playbooks have run on real nodes of it"
    plan = site.plan()
    assert (plan["api"], plan["anew"], plan["new"]) == ("rc4", False, site.names)
    assert plan["steps"][0]["entries"] == ["n1-1:n1:8090", "n2-1:n2:8090", "n3-1:n3:8090"]
    assert words in plan["summary"][-1]
    site.play()
    assert site.is_whole() and words not in str(site.plan("restart")["summary"])


@pytest.mark.parametrize("change", ["start", "add", "upgrade"])
def test_with_nothing_to_do_nothing_waits_or_changes(formed, change):
    site = formed()
    began = site.world.now
    assert site.play(change) == [] and site.world.now == began


@pytest.mark.parametrize("size", [1, 2, 4, 11])
def test_other_sizes_are_refused_whatever_is_allowed(size):
    allowed = dict(allow_even=True, allow_small=True, allow_large=True)
    assert codes(failure(Site(size).plan, **allowed)) == ["member_count"]


@pytest.mark.parametrize(
    ("change", "size", "options"),
    [
        ("add", 7, {}),
        ("remove", 5, {"remove": ["n1", "n4"]}),
        ("upgrade", 5, {}),
        ("full_restart", 5, {}),
    ],
)
def test_what_needs_a_new_cluster_announces_the_downtime(formed, change, size, options):
    site = formed(5)
    site.names, site.release = ["n%d" % n for n in range(1, size + 1)], "bbbbbbbbbbbb"
    plan = site.plan(change, **options)
    assert plan["anew"] and plan["save"] and plan["new"] == site.names[5:]
    assert "downtime" in plan["summary"][0] and "streams" in plan["summary"][0]
    site.play(change, **options)
    assert site.is_whole() and set(site.world.running) == set(site.names)
    assert {node_id[-2:] for node_id in site.ids()} == {"-2"}


def test_an_upgrade_from_april_forms_anew():
    with SimCluster(3) as april:
        april.start_all()
        wanted = {"wanted_release": "bbbbbbbbbbbb", "wanted_generation": "rc4"}
        hosts = [{**host(april, name), **wanted} for name in april.ids]
        plan = run(plan_info, april, change="upgrade", hosts=hosts)["plan"]
        assert (plan["anew"], plan["save"], plan["generation"]) == (True, True, "rc4")
        assert order(plan) == [("form", "n1-1"), ("form", "n2-1"), ("form", "n3-1")]
        plan = run(plan_info, april, change="restart", hosts=hosts)["plan"]
        assert not plan["anew"] and set(order(plan)) == {("restart", "")}


def test_an_upgrade_back_to_april_is_never_one_by_one(formed):
    site = formed()
    wanted = {"wanted_release": "bbbbbbbbbbbb", "wanted_generation": "alpha"}
    hosts = [{**site.host(name), **wanted} for name in site.names]
    assert codes(failure(site.task, plan_info, change="upgrade", hosts=hosts)) == ["no_order"]


def test_a_later_release_gets_one_warning(formed):
    site = formed()
    hosts = [site.host(name) for name in site.names]
    for known in hosts:
        later = {"name": "1.0.0-rc5", "generation": "rc4", "is_later": True}
        known["seen"]["jar_releases"] = {"current": later}
    (warning,) = site.task(plan_info, change="start", hosts=hosts)["warnings"]
    assert "1.0.0-rc5" in warning and "rehearse" in warning


@pytest.mark.parametrize(
    ("change", "options", "code"),
    [
        ("remove", {"remove": ["n3"], "keep_lists": True}, "no_meaning"),
        ("remove", {"remove": ["n3"]}, "member_count"),
        ("full_restart", {"recover": True}, "has_majority"),
        ("replace", {"replace": "n3"}, "not_fenced"),
        ("replace", {"replace": "n4"}, "no_member"),
    ],
)
def test_wrong_wishes_are_refused(formed, change, options, code):
    assert codes(failure(formed().plan, change, **options)) == [code]


def test_site_adds_no_member(formed):
    site = formed()
    site.names += ["n4", "n5"]
    assert codes(failure(site.plan)) == ["grow"]


def test_no_new_cluster_forms_while_a_host_may_run_the_old_one(formed):
    site = formed()
    site.reboot(*site.names)
    site.unreachable = {"n2"}
    assert codes(failure(site.plan)) == ["unreachable"]


def test_a_node_that_hangs_is_not_taken_for_dead(formed):
    site = formed()
    site.world.switch("n3", hang=True)
    assert "still_alive" in codes(failure(site.plan))


def test_site_waits_for_a_halt_and_forms_anew(formed):
    site = formed()
    site.cut("n1", "n2", "n3")
    site.world.advance(10)
    plan = site.plan()
    assert plan["anew"] and not plan["save"] and "keepers" in plan["summary"][1]
    site.world.heal()
    site.play()
    assert site.ids() == ["n1-2", "n2-2", "n3-2"] and site.is_whole()


def test_site_stops_no_nodes_that_are_about_to_form():
    site = Site()
    site.cut("n3")
    assert failure(site.play).kind == "not_formed"
    site.world.heal()
    assert site.play() == [] and site.ids() == ["n1-1", "n2-1", "n3-1"]


# --- replacing


@pytest.mark.parametrize("dead", [["n1"], ["n3"], ["n2", "n4"]])
def test_site_brings_back_rebooted_members_without_a_downtime(formed, dead):
    site = formed(5)
    site.reboot(*dead)
    site.play()
    assert site.is_whole() and site.touched == dead[::-1] and site.world.witness.spans == []


def test_a_member_comes_back_while_a_later_one_stays_away(formed):
    site = formed(5)
    site.reboot("n2", "n5")
    site.unreachable = {"n5"}
    site.play()
    site.unreachable = set()
    site.play()
    assert site.is_whole() and site.touched == ["n2", "n5"]


def test_a_host_of_another_name_takes_the_seat(formed):
    site = formed()
    site.reboot("n2")
    site.names = ["n1", "n3", "n4"]
    assert "not_in_inventory" in codes(failure(site.plan))
    site.play("replace", replace="n2", confirmed_dead=["n2"])
    assert site.is_whole() and site.world.witness.spans == []


def test_a_restart_ends_with_the_leader(formed):
    site = formed()
    site.play("restart")
    assert site.touched == ["n2", "n3", "n1"] and site.ids() == ["n1-2", "n2-2", "n3-2"]
    assert {r["phase"] for r in site.world.get("n1", "/nodes/replacements")} == {"DONE"}


def test_a_restart_of_several_is_refused_and_keeps_the_replacement(formed):
    site = formed(founder_retires=False)
    site.repeated = False
    error = failure(site.play, "restart")
    assert codes(error) == ["one_replacement"] and "full_restart" in error.message
    hosts = [{**site.host(name), "in_play": name == "n2"} for name in site.names]
    limited = site.task(plan_info, change="restart", hosts=hosts)["plan"]
    assert order(limited) == [("restart", "n2-2")] and "only one" in limited["notes"][0]
    site.reboot("n3")
    site.play()
    assert site.is_whole() and site.touched == ["n3"]
    (entry,) = site.task(info)["attention"]
    assert "used up" in entry["sentence"] and entry["play"] == "full_restart"
    site.reboot("n2")
    site.world.advance(30)
    assert {entry["play"] for entry in site.task(info)["attention"]} == {"full_restart"}


@pytest.mark.lengthy
@pytest.mark.parametrize("drain_never_ends", [False, True])
def test_a_member_is_drained_between_the_reservation_and_its_stop(formed, drain_never_ends):
    site = formed(drain_never_ends=drain_never_ends)
    result = site.step(site.plan("restart")["steps"][0])
    assert [action["path"].split("/")[-2] for action in result["actions"]] == ["replace", "drain"]
    assert site.is_whole()


@pytest.mark.lengthy
@pytest.mark.parametrize("gets_slices", [True, False])
def test_no_member_stops_after_a_replacement_that_serves_nothing(formed, gets_slices):
    site = formed(replacements_get_slices=gets_slices, artifacts="org.example")
    site.world.request("n1", "POST", "/api/v1/blueprints", (shared_rows.BLUEPRINT % 3).encode())
    site.world.advance(20)
    first, second, _leader = site.plan("restart")["steps"]
    warnings = site.step(first)["warnings"]
    if gets_slices:
        assert not warnings and site.step(second)["changed"]
        return
    assert "[idle_member]" in warnings[0] and "runs no slice" in str(site.task(info)["attention"])
    assert codes(failure(site.step, second)) == ["idle_member"] and site.touched == ["n2"]


def test_check_mode_sends_nothing(formed):
    site = formed()
    results = [site.step(step, check_mode=True) for step in site.plan("restart")["steps"]]
    assert [action["sent"] for action in results[0]["actions"]] == [False, False]
    assert all(r["changed"] for r in results) and site.world.get("n1", "/nodes/replacements") == []


@pytest.mark.lengthy
def test_a_record_that_never_ends_stops_the_restart_soon_with_a_whole_cluster(formed):
    site = formed(founder_retires=False)
    began = site.world.now
    error = failure(site.play, "restart")
    assert error.kind == "cannot_replace" and "full_restart" in error.message
    assert site.is_whole() and site.world.now - began < 90
    for later in (0, 400):  # before and after the product gives up
        site.world.advance(later)
        assert codes(failure(site.play, "restart")) == ["cannot_replace"]
    assert site.touched == ["n2"] and site.play() == []


@pytest.mark.lengthy
def test_site_warns_of_a_record_that_never_ends(formed):
    site = formed(founder_retires=False)
    site.reboot("n3")
    (result,) = site.play()
    assert site.is_whole() and "full_restart" in result["warnings"][0]


@pytest.mark.parametrize("switch", ["has_replace", "remembers_dead"])
def test_without_a_reservation_no_host_is_touched(formed, switch):
    site = formed(**{switch: False})
    site.reboot("n3")
    site.world.advance(200)
    error = failure(site.play)
    assert codes(error) == ["cannot_replace"] and "full_restart" in error.message
    assert site.touched == []


@pytest.mark.lengthy
def test_a_successor_without_a_seat_costs_one_member_only(formed):
    site = formed(address_reusable=False)
    assert "full_restart" in failure(site.play, "restart").message
    failure(site.play, "restart")
    assert site.touched == ["n2"] and site.world.witness.spans == []


def test_no_member_stops_after_another_has_died(formed):
    site = formed(5)
    first = site.plan("restart")["steps"][0]
    site.reboot("n4")
    assert codes(failure(site.step, first)) == ["vacant_seat"] and site.touched == []


def test_no_member_stops_without_answers(formed):
    site = formed()
    first = site.plan("restart")["steps"][0]
    for name in site.names:
        site.world.switch(name, hang=True)
    assert codes(failure(site.step, first)) == ["no_majority"] and site.touched == []


@pytest.mark.lengthy
def test_an_id_that_an_earlier_run_has_started_never_starts_again(formed):
    site = formed()
    site.reboot("n3")
    site.cut("n3")
    failure(site.play)
    (step,) = site.plan()["steps"]
    site.reboot("n3")
    assert failure(site.step, step).kind == "not_present" and site.touched == ["n3"]


def test_a_reservation_that_expires_soon_stops_no_member(formed):
    site = formed()
    site.world.request("n1", "POST", "/api/v1/nodes/replace/n2-1", {"replacement": "n2-7"})
    site.world.advance(570)
    assert order(site.plan("restart"))[:2] == [("restart", "n2-7"), ("restart", "n3-8")]
    assert codes(failure(site.play, "restart")) == ["replacing"] and site.touched == []


def test_a_successor_that_dies_on_trial_is_replaced(formed):
    site = formed()
    site.world.request("n1", "POST", "/api/v1/nodes/replace/n2-1", {"replacement": "n2-2"})
    site.world.stop("n2")
    site.world.start_node("n2", "n2-2")
    site.world.advance(15)
    site.reboot("n2")
    site.world.advance(60)
    assert site.world.get("n1", "/nodes/replacements")[0]["phase"] == "FAILED_KEPT_BOTH"
    site.play()
    assert site.ids() == ["n1-1", "n2-3", "n3-1"] and site.is_whole()


@pytest.mark.lengthy
@pytest.mark.parametrize("change", ["start", "full_restart"])
def test_a_play_that_is_killed_anywhere_goes_on(formed, change):
    for moment in itertools.count():
        site = formed(stride=10)
        site.reboot("n3")
        site.kill_in = moment
        try:
            site.play(change)
            break
        except Killed:
            pass
        try:
            site.play(change)
        except AetherError as error:  # the host has noted the reserved id, and not started it
            assert codes(error) == ["replacing"] and "n3" not in site.world.running
            site.world.advance(610)
            site.play(change)
        assert site.is_whole()
    assert moment > 8


# --- the modules


def test_a_node_does_not_start_without_a_plan(formed):
    site = formed()
    assert not site.task(node, name="n2", state="started")["changed"]
    assert "rolling_restart" in failure(site.task, node, name="n2", state="restarted").message
    assert site.touched == []


def test_a_stop_keeps_the_majority_and_can_be_awaited(formed):
    site = formed()
    site.task(node, name="n3", state="stopped")
    assert "gone" in site.task(node, name="n3", state="absent")["msg"]
    assert site.task(node, name="n2", state="present")["node"]["healthy"]
    assert site.task(node, name="n2", state="connected", earlier=["n1"])
    assert "Restart" not in failure(site.task, node, name="n3", state="present").message
    assert codes(failure(site.task, node, name="n2", state="stopped")) == ["no_margin"]
    assert failure(site.task, quorum_check, without=["n2"]).data["restart"] == []


def test_a_drain_ends_the_process_and_site_brings_the_member_back(formed):
    site = formed()
    assert site.task(drain, name="n3", check_mode=True)["changed"] and site.is_whole()
    result = site.task(drain, name="n3")
    assert result["changed"] and "cannot be undone" in result["msg"]
    assert site.world.exit_code("n3") == 2 and not site.task(drain, name="n3")["changed"]
    assert "no_margin" in codes(failure(site.task, drain, name="n2"))
    site.play()
    assert site.is_whole()


@pytest.mark.parametrize("options", [{"state": "active"}, {"hold": False}, {"make_room": True}])
def test_what_has_no_meaning_for_a_drain_is_refused(formed, options):
    site = formed()
    assert codes(failure(site.task, drain, name="n3", **options)) == ["no_meaning"]
    assert not site.task(drain, state="settled")["changed"] and site.is_whole()


@pytest.mark.lengthy
def test_no_member_is_drained_that_could_not_come_back(formed):
    site = formed(founder_retires=False)
    site.reboot("n3")
    site.play()
    assert codes(failure(site.task, drain, name="n2")) == ["cannot_replace"]


@pytest.mark.lengthy
def test_the_leader_is_drained_if_the_product_can(formed):
    assert formed(leader_in_lifecycle=True).task(drain, name="n1")["changed"]
    assert "no leader" in failure(formed().task, drain, name="n1").message


@pytest.mark.lengthy
@pytest.mark.parametrize("old", ["n1", "n3"], ids=["leader", "follower"])
def test_a_member_hands_its_seat_over_to_another_host(formed, old):
    site = formed()
    before = site.names
    after = site.names = [name for name in (*before, "n4") if name != old]
    (join,) = site.plan("replace", replace=old, confirmed_dead=[old], to_fence=True)["steps"]
    site.names = before
    stop = site.task(node, name=old, state="stopped", step={"successor": join["node_id"]})
    assert stop["actions"][0]["path"] == f"/api/v1/nodes/replace/{old}-1"
    assert site.world.exit_code(old) == (143 if old == "n1" else 2)  # no leader can be drained
    site.names = after
    assert site.step(join)["actions"] == []
    assert site.is_whole()
