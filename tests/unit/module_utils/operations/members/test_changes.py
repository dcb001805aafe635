# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans and changes of members, on hosts that run the real launcher."""

import itertools

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    node,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.plays.planning import running_site
from support.plays.rc4_plays import Killed, Site

ORDERS = "entity:orders"
WITH_DATA = {"streams": f"{ORDERS}/2", "stream_rate": 2.0}
BAD_CONFIG = "this is no TOML\n"


DRAIN_OF_N2 = "/api/v1/nodes/drain/n2-1?force=true"


def failure(function, *arguments, **options):
    with pytest.raises(AetherError) as raised:
        function(*arguments, **options)
    return raised.value


def codes(error):
    return [refusal["code"] for refusal in error.data["refusals"]]


def order(plan):
    return [(step["action"], step["node_id"] or step["node"]) for step in plan["steps"]]


def begin(site, change, steps=0, **options):
    """Make so many steps of a change, as a play that then ends. Return the remaining ones."""
    plan = site.plan(change, **options)
    site.admit(plan)
    for step in plan["steps"][:steps]:
        site.step(step)
    return plan["steps"][steps:]


def has_whole_data(site):
    return all(
        len(partition["copies"]) == 3 and not (partition["damaged"] or partition["lost"])
        for partition in site.world.partitions(ORDERS)
    )


# --- plans


def test_the_first_plan_names_the_founders():
    site = Site()
    plan = site.plan()
    assert (plan["anew"], plan["new"]) == (False, site.names)
    assert plan["steps"][0]["entries"] == ["n1-1:n1:8090", "n2-1:n2:8090", "n3-1:n3:8090"]


@pytest.mark.parametrize("change", ["start", "add", "upgrade"])
def test_with_nothing_to_do_nothing_waits_or_changes(formed, change):
    site = formed()
    began = site.world.now
    assert site.play(change) == [] and site.world.now == began


@pytest.mark.parametrize("size", [1, 2, 4, 11])
def test_other_sizes_are_refused(size):
    assert codes(failure(Site(size).plan)) == ["member_count"]


@pytest.mark.lengthy
@pytest.mark.parametrize("change", ["upgrade", "full_restart"])
def test_what_needs_a_new_cluster_announces_the_downtime(formed, change):
    site = formed(5)
    site.release = "bbbbbbbbbbbb"
    previous_ids = site.ids()
    plan = site.plan(change)
    assert plan["anew"] and plan["save"] and plan["new"] == []
    assert "downtime" in plan["summary"][0]
    site.play(change)
    assert site.is_whole() and set(site.world.running) == set(site.names)
    assert not set(site.ids()) & set(previous_ids)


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
        ("remove", {"remove": ["n3"]}, "member_count"),
        ("full_restart", {"recover": True}, "has_majority"),
        ("replace", {"replace": "n3"}, "not_fenced"),
        ("replace", {"replace": "n4"}, "no_member"),
    ],
)
def test_wrong_wishes_are_refused(formed, change, options, code):
    assert codes(failure(formed().plan, change, **options)) == [code]


@pytest.mark.parametrize(
    ("size", "remove", "advice"),
    [
        (4, [], "Add one more host"),
        (5, ["n5"], "Remove one member more"),
        (3, ["n3"], "Keep at least three"),
    ],
)
def test_a_wrong_size_is_refused_with_the_way_to_a_good_one(size, remove, advice):
    assert (
        advice in failure(Site(size).plan, "remove" if remove else "start", remove=remove).message
    )


def test_site_adds_no_member(formed):
    site = formed()
    site.names += ["n4", "n5"]
    assert codes(failure(site.plan)) == ["grow"]


def test_no_new_cluster_forms_while_a_host_may_run_the_old_one(formed):
    site = formed()
    site.shut_down(*site.names)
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


@pytest.mark.lengthy
def test_site_stops_no_nodes_that_are_about_to_form():
    site = Site()
    site.cut("n3")
    assert failure(site.play).kind == "not_formed"
    site.world.heal()
    assert site.play() == [] and site.ids() == ["n1-1", "n2-1", "n3-1"]


# --- forming and growing


@pytest.mark.lengthy
@pytest.mark.parametrize("size", [3, 5])
def test_three_members_found_the_cluster_and_the_others_join(size):
    site = Site(size)
    assert [action for action, _node in order(site.plan())] == ["form"] * 3 + ["join"] * (size - 3)
    site.play()
    config = site.world.get("n1", "/cluster/config")
    assert site.is_whole() and site.world.witness.complaints() == []
    assert (config["coreMin"], config["coreCount"], config["coreMax"]) == (3, size, 9)
    assert not site.world.get("n1", "/cluster/topology/auto-heal")["enabled"]


@pytest.mark.lengthy
@pytest.mark.parametrize("new", [["n4", "n5"], ["n4", "n5", "n6", "n7"]], ids=len)
def test_a_growth_stops_no_member(formed, new):
    site = formed(**WITH_DATA)
    previous_ids = site.ids()
    site.names += new
    plan = site.plan("add")
    assert not plan["anew"] and plan["new"] == new
    site.play("add")
    assert site.is_whole() and has_whole_data(site) and site.world.witness.spans == []
    assert site.touched == new and site.ids()[:3] == previous_ids


@pytest.mark.lengthy
@pytest.mark.parametrize("failing", [0, 1], ids=["first", "second"])
def test_a_growth_that_fails_closes_its_seats(formed, failing):
    site = formed()
    site.names += ["n4", "n5"]
    step = begin(site, "add", failing)[0]
    site.config = BAD_CONFIG
    error = failure(site.step, step)
    assert error.kind == "bad_start" and "keeps its 3 members" in error.message
    assert site.seats() == (3, 3) and not site.world.unit(step["node"]).is_enabled
    site.config = ""
    site.world.advance(60)
    site.play("add")
    assert site.is_whole() and site.seats() == (5, 5)


@pytest.mark.lengthy
@pytest.mark.parametrize("change", ["add", "start"])
def test_the_next_run_finishes_an_interrupted_growth(formed, change):
    site = formed()
    site.names += ["n4", "n5"]
    begin(site, "add", 1)
    assert site.seats() == (3, 5)
    assert "A growth is unfinished" in str(site.task(info)["attention"])
    site.play(change)
    assert site.is_whole() and site.touched == ["n4", "n5"]


def test_no_member_stops_while_seats_are_open(formed):
    site = formed()
    site.names += ["n4", "n5"]
    begin(site, "add", 1)
    assert codes(failure(site.task, node, name="n2", state="stopped")) == ["open_seats"]


# --- shrinking


@pytest.mark.lengthy
@pytest.mark.parametrize("leaving", [["n4", "n5"], ["n2", "n3"], ["n1", "n4"]], ids="-".join)
def test_a_shrink_keeps_the_others_running_and_the_data_whole(formed, leaving):
    site = formed(5, **WITH_DATA)
    assert site.leader() == "n1"
    staying = [node_id for node_id in site.ids() if node_id[:2] not in leaving]
    plan = site.plan("remove", remove=leaving)
    assert not plan["anew"] and "may not survive another loss" in str(plan["summary"])
    site.play("remove", remove=leaving)
    assert site.touched == leaving and has_whole_data(site)
    site.reboot(*leaving)
    site.world.advance(200)
    assert site.is_whole() and site.ids() == staying and site.seats() == (3, 3)
    assert set(site.world.running) == set(site.names) and site.world.witness.spans == []


@pytest.mark.lengthy
@pytest.mark.parametrize("dead", [["n4"], ["n4", "n5"]], ids=len)
def test_a_shrink_removes_dead_members(formed, dead):
    site = formed(5)
    site.shut_down(*dead)
    site.unreachable = set(dead)
    site.world.advance(60)
    site.play("remove", remove=["n4", "n5"], remove_dead=True)
    assert site.is_whole() and site.seats() == (3, 3) and site.world.witness.spans == []


@pytest.mark.lengthy
def test_the_next_run_finishes_an_interrupted_shrink(formed):
    site = formed(5)
    begin(site, "remove", 1, remove=["n2", "n3"])
    site.world.advance(300)
    assert "n2" not in site.world.running
    site.play("remove", remove=["n2", "n3"])
    assert site.is_whole() and site.seats() == (3, 3) and site.touched == ["n2", "n3"]


def test_a_cluster_that_has_formed_with_five_does_not_shrink():
    site = Site(5)
    site.world.form(5)
    assert codes(failure(site.plan, "remove", remove=["n4", "n5"])) == ["below_floor"]


# --- replacing and restarting


@pytest.mark.lengthy
@pytest.mark.parametrize("dead", [["n1"], ["n3"], ["n2", "n4"]])
def test_site_brings_back_members_without_a_downtime(formed, dead):
    site = formed(5)
    site.shut_down(*dead)
    site.play()
    assert site.is_whole() and site.touched == dead and site.world.witness.spans == []


@pytest.mark.lengthy
def test_a_member_comes_back_while_a_later_one_stays_away(formed):
    site = formed(5)
    site.shut_down("n2", "n5")
    site.unreachable = {"n5"}
    site.play()
    site.unreachable = set()
    site.play()
    assert site.is_whole() and site.touched == ["n2", "n5"]


@pytest.mark.lengthy
def test_a_host_of_another_name_takes_the_seat(formed):
    site = formed()
    site.shut_down("n2")
    site.names = ["n1", "n3", "n4"]
    assert "not_in_inventory" in codes(failure(site.plan))
    site.play("replace", replace="n2", confirmed_dead=["n2"])
    assert site.is_whole() and site.world.witness.spans == []


@pytest.mark.parametrize("old", ["n1", "n3"], ids=["leader", "follower"])
def test_a_member_hands_its_seat_over_to_another_host(formed, old):
    site = formed()
    before = site.names
    after = site.names = [name for name in (*before, "n4") if name != old]
    (join,) = begin(site, "replace", replace=old, confirmed_dead=[old], to_fence=True)
    site.names = before
    site.task(node, name=old, state="stopped")
    assert site.world.exit_code(old) == (143 if old == "n1" else 2)  # no leader can be drained
    site.names = after
    site.step(join)
    assert site.is_whole()


@pytest.mark.lengthy
def test_a_restart_ends_with_the_leader_and_can_be_repeated(formed):
    site = formed(**WITH_DATA)
    site.play("restart")
    assert site.touched == ["n2", "n3", "n1"] and site.ids() == ["n1-4", "n2-2", "n3-3"]
    leader = site.leader()
    site.play("restart")
    assert sorted(site.touched[3:]) == site.names and site.touched[-1] == leader
    assert site.is_whole() and has_whole_data(site) and site.world.witness.spans == []


def test_a_restart_can_be_limited(formed):
    site = formed()
    hosts = [{**site.host(name), "in_play": name == "n2"} for name in site.names]
    assert order(site.task(plan_info, change="restart", hosts=hosts)["plan"]) == [("restart", "n2")]


@pytest.mark.lengthy
@pytest.mark.parametrize("drain_never_ends", [False, True])
def test_a_follower_is_drained_before_its_stop(formed, drain_never_ends):
    site = formed(drain_never_ends=drain_never_ends)
    result = site.step(site.plan("restart")["steps"][0])
    assert [action["path"] for action in result["actions"]] == [DRAIN_OF_N2]
    assert site.is_whole()


def test_check_mode_sends_nothing(formed):
    site = formed()
    previous_ids = site.ids()
    results = [site.step(step, check_mode=True) for step in site.plan("restart")["steps"]]
    assert not any(action["sent"] for result in results for action in result["actions"])
    site.world.advance(60)
    assert all(result["changed"] for result in results) and site.ids() == previous_ids


@pytest.mark.lengthy
def test_new_files_reach_every_member(formed):
    site = formed()
    site.config = "# new\n"
    site.play("restart")
    assert site.is_whole() and {unit.config for unit in site.world.units.values()} == {"# new\n"}


@pytest.mark.lengthy
def test_files_with_which_a_member_does_not_start_are_rolled_back(formed):
    site = formed()
    site.config = BAD_CONFIG
    error = failure(site.play, "restart")
    assert error.kind == "bad_start" and "with its previous files" in error.message
    assert site.is_whole() and set(site.touched) == {"n2"} and site.world.unit("n2").config == ""


@pytest.mark.lengthy
def test_a_successor_without_a_seat_costs_one_member_only(formed):
    site = formed(address_reusable=False)
    assert failure(site.play, "restart").kind == "not_present"
    failure(site.play, "restart")
    assert set(site.touched) == {"n2"} and site.world.witness.spans == []


def test_no_member_stops_after_another_has_died(formed):
    site = formed(5)
    first = site.plan("restart")["steps"][0]
    site.shut_down("n4")
    assert codes(failure(site.step, first)) == ["vacant_seat"] and site.touched == []


@pytest.mark.lengthy
@pytest.mark.parametrize(("change", "remove"), [("restart", []), ("remove", ["n4", "n5"])])
def test_no_member_stops_without_answers(formed, change, remove):
    site = formed(5)
    first = site.plan(change, remove=remove)["steps"][0]
    for name in site.names:
        site.world.switch(name, hang=True)
    assert codes(failure(site.step, first)) == ["no_majority"] and site.touched == []


@pytest.mark.lengthy
def test_an_id_that_an_earlier_run_has_started_never_starts_again(formed):
    site = formed(never_swaps=True)
    site.shut_down("n3")
    for _run in range(2):
        assert failure(site.play).kind == "not_present"
        site.shut_down("n3")
    started = [launch.node_id for launch in site.world.unit("n3").starts]
    assert len(set(started)) == len(started) >= 3


@pytest.mark.lengthy
def test_a_successor_that_dies_before_it_has_a_seat_is_replaced(formed):
    site = formed()
    site.crash("n2")
    site.world.until(lambda: "n2" in site.world.running)
    site.world.advance(4)
    site.shut_down("n2")
    site.play()
    assert site.ids() == ["n1-1", "n2-3", "n3-1"] and site.is_whole()


@pytest.mark.lengthy
@pytest.mark.parametrize("change", ["start", "full_restart", "restart", "add", "remove"])
@pytest.mark.parametrize("stride", [4, pytest.param(1, marks=pytest.mark.slow)])
def test_a_play_that_is_killed_anywhere_goes_on(formed, change, stride):
    options = {"remove": ["n1", "n3"]} if change == "remove" else {}
    for moment in itertools.count(start=stride // 4, step=stride):
        site = formed(5 if change == "remove" else 3, stride=10)
        if change in ("start", "full_restart"):
            site.shut_down("n3")
        if change == "add":
            site.names += ["n4", "n5"]
        site.kill_in = moment
        try:
            site.play(change, **options)
            break
        except Killed:
            site.play(change, **options)
        assert site.is_whole() and site.seats() == (len(site.names),) * 2
    assert moment > 4


# --- the copies of the data


def test_no_member_stops_while_another_has_a_damaged_copy(formed):
    site = formed(**WITH_DATA)
    damaged = site.damage_a_copy(ORDERS)
    other = max(set(site.names) - {damaged})
    previous_ids = site.ids()
    for state in ("stopped", "restarted"):
        assert "copy_damaged" in codes(failure(site.task, node, name=other, state=state))
    assert "copy_damaged" in codes(failure(site.task, drain, name=other))
    assert site.ids() == previous_ids and not site.world.unit(other).is_held()


@pytest.mark.lengthy
def test_a_member_that_only_the_controller_cannot_reach_passes_the_gate_too(formed, monkeypatch):
    site = formed(5, **WITH_DATA)
    damaged = site.damage_a_copy(ORDERS)
    other = max(set(site.names) - {damaged, site.leader()})
    probe = site._probe

    def without_other(endpoint, *request, **options):
        if endpoint.name == other:
            raise EndpointTrouble("down", "no connection")
        return probe(endpoint, *request, **options)

    monkeypatch.setattr(site, "_probe", staticmethod(without_other))
    site.touched.clear()
    assert failure(site.task, node, name=other, state="restarted").kind == "refused"
    assert site.touched == []


@pytest.mark.lengthy
def test_a_restart_ends_only_when_the_new_copies_are_filled(formed):
    site = formed(**WITH_DATA, copy_time=25)
    site.step(site.plan("restart")["steps"][0])
    assert has_whole_data(site)


@pytest.mark.lengthy
@pytest.mark.parametrize("reads_logs", [True, False])
def test_site_cures_a_damaged_copy(formed, reads_logs):
    site = formed(**WITH_DATA)
    site.reads_logs = reads_logs
    damaged = site.damage_a_copy(ORDERS)
    site.play()
    assert site.touched == [damaged] and site.is_whole() and has_whole_data(site)


@pytest.mark.lengthy
@pytest.mark.parametrize("reads_logs", [True, False])
def test_a_step_cures_the_copy_that_it_has_damaged(formed, reads_logs):
    site = formed(**WITH_DATA)
    site.reads_logs = reads_logs
    site.world.damage_copy(ORDERS, 0, "n2-2")
    site.step(site.plan("restart")["steps"][0])
    assert site.touched == ["n2", "n2"] and site.is_whole() and has_whole_data(site)


# --- a cluster of release 0.15.0


@pytest.fixture
def unconverted():
    site = Site()
    site.form_without_adapter()
    return site


@pytest.mark.parametrize(("change", "new"), [("restart", []), ("add", ["n4", "n5"])])
def test_without_the_adapter_a_change_is_refused_before_any_stop(unconverted, change, new):
    unconverted.names += new
    error = failure(unconverted.play, change)
    assert codes(error) == ["no_adapter"] and "full_restart" in error.message
    assert unconverted.touched == [] and unconverted.ids() == ["n1-1", "n2-1", "n3-1"]


@pytest.mark.parametrize(("module", "state"), [(drain, "drained"), (node, "restarted")])
def test_no_member_is_drained_that_could_not_come_back(unconverted, module, state):
    assert "[no_adapter]" in failure(unconverted.task, module, name="n2", state=state).message
    unconverted.world.advance(60)
    assert unconverted.is_whole()


@pytest.mark.lengthy
def test_one_full_restart_converts_the_cluster(unconverted):
    assert unconverted.play() == []
    unconverted.play("full_restart")
    unconverted.play("restart")
    assert unconverted.is_whole() and unconverted.world.witness.complaints() == []


# --- the modules


def test_a_node_restarts_without_a_plan(formed):
    site = formed()
    assert not site.task(node, name="n2", state="started")["changed"] and site.touched == []
    assert site.task(node, name="n2", state="restarted")["changed"]
    assert site.is_whole() and site.ids() == ["n1-1", "n2-2", "n3-1"]


def test_a_stop_keeps_the_majority_and_can_be_awaited(formed):
    site = formed()
    site.task(node, name="n3", state="stopped")
    assert "gone" in site.task(node, name="n3", state="absent")["msg"]
    assert site.task(node, name="n2", state="present")["node"]["healthy"]
    assert site.task(node, name="n2", state="connected", earlier=["n1"])
    assert "Restart" not in failure(site.task, node, name="n3", state="present").message
    assert codes(failure(site.task, node, name="n2", state="stopped")) == ["no_margin"]
    assert failure(site.task, quorum_check, without=["n2"]).data["restart"] == []


@pytest.mark.lengthy
def test_a_drain_ends_the_process_and_site_brings_the_member_back(formed):
    site = formed()
    assert site.task(drain, name="n3", check_mode=True)["changed"] and site.is_whole()
    assert site.task(drain, name="n3")["changed"]
    assert site.world.exit_code("n3") == 2 and not site.task(drain, name="n3")["changed"]
    assert "unhealthy" in codes(failure(site.task, drain, name="n2"))
    assert "no_margin" in codes(failure(site.task, drain, name="n2", allow=["unhealthy"]))
    site.play()
    assert site.is_whole()


@pytest.mark.lengthy
@pytest.mark.parametrize("name", ["n1", "n3"], ids=["leader", "follower"])
def test_a_drain_holds_over_a_reboot_until_the_member_is_activated(formed, name):
    site = formed()
    site.task(drain, name=name)
    site.reboot(name)
    site.world.advance(300)
    assert name not in site.world.running
    assert site.task(drain, name=name, state="active")["changed"] and site.is_whole()
    assert not site.task(drain, name=name, state="active")["changed"]
    assert not site.task(drain, state="settled")["changed"]


def test_after_a_drain_without_a_hold_the_member_returns_by_itself(formed):
    site = formed()
    site.task(drain, name="n3", hold=False)
    site.world.advance(60)
    assert "n3" not in site.world.running
    site.world.until(site.is_whole, 260)


@pytest.mark.lengthy
@pytest.mark.parametrize("state", ["stopped", "restarted"])
def test_the_launcher_is_held_before_the_drain(formed, state):
    """The play is killed while the node drains. Only the stop of the service holds for good."""
    site = formed()

    def kill_during_the_drain():
        if site.world.running["n1"].state.drains:
            raise Killed

    site.on_pause = kill_during_the_drain
    with pytest.raises(Killed):
        site.task(node, name="n3", state=state)
    site.world.advance(90)
    assert "n3" not in site.world.running and site.touched == []
    site.world.advance(170)
    assert site.is_whole()


@pytest.mark.lengthy
def test_the_launcher_is_held_before_a_scale_retires_its_node(formed, monkeypatch):
    site = formed(5)
    (last,) = begin(site, "remove", 1, remove=["n4", "n5"])
    holds = []
    request = site.world.request

    def note_hold(host, method, path, *more):
        if path.endswith("/cluster/scale"):
            holds.append(site.world.unit("n5").is_held())
        return request(host, method, path, *more)

    monkeypatch.setattr(site.world, "request", note_hold)
    site.step(last)
    assert holds == [True]


def test_a_check_fails_if_a_blueprint_goes_while_it_waits_for_instances(monkeypatch):
    site = running_site(has_slice=True)
    wait_for_instances = quorum_check.wait_for_instances

    def remove_and_wait(*arguments):
        site.world.request("n1", "DELETE", "/api/v1/blueprints/org.example:shop:1.0.0")
        site.world.advance(10)
        return wait_for_instances(*arguments)

    assert site.task(quorum_check, settle_timeout=2.0)["settled"]
    monkeypatch.setattr(quorum_check, "wait_for_instances", remove_and_wait)
    assert failure(site.task, quorum_check, settle_timeout=2.0).kind == "not_settled"
