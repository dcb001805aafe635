# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The launcher of a node of 1.0.0-rc4: its four rules, a new forming, and what it remembers."""

from __future__ import annotations

from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import minting
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.verdict import (
    Verdict,
)
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.clusters.tls_servers import node_context, served
from support.hosts.launched_hosts import load_launcher

IDS = ("n1-1", "n2-1", "n3-1")


@pytest.fixture(scope="module")
def launcher():
    return load_launcher()


@pytest.fixture
def rules(launcher):
    return launcher.rules


@pytest.fixture
def reports(rules):
    """Those of the leader n1 and of n2, after the death of n3."""
    states = {"n1-1": "Member", "n2-1": "Member", "n3-1": "Dead"}
    sockets = {node_id: f"{node_id[:2]}:8090" for node_id in IDS}
    follower = rules.Report("n2-1", "n1-1", True, frozenset(IDS), states)
    return [replace(follower, id="n1-1", sockets=sockets, wanted=3), follower]


def started_ids(site, host):
    return [launch.node_id for launch in site.world.unit(host).starts]


# --- a member returns by itself


@pytest.mark.lengthy
@pytest.mark.parametrize("name", ["n1", "n3"], ids=["leader", "follower"])
def test_a_node_that_crashes_has_a_seat_within_a_minute_each_time(formed, rules, name):
    site = formed()
    for _crash in range(3):
        site.crash(name)
        site.world.until(site.is_whole, 60)
        site.world.advance(rules.YOUNG_FOR + 10)
    assert started_ids(site, name) == [f"{name}-{number}" for number in (1, 2, 3, 4)]
    assert site.touched == [] and site.world.witness.spans == []


@pytest.mark.lengthy
def test_two_of_five_return_after_a_reboot(formed):
    site = formed(5)
    site.reboot("n1", "n4")
    site.world.until(site.is_whole)


# --- rule 1: a majority, and the previous id is dead


@pytest.mark.parametrize(
    "differs", [{"leader": "n2-1"}, {"has_quorum": False}, {"voters": frozenset()}], ids=str
)
def test_no_joiner_starts_without_a_majority_for_one_leader(rules, reports, differs):
    with pytest.raises(rules.Wait, match="no majority"):
        rules.joining("n3", [reports[0], replace(reports[1], **differs)], [], True)


@pytest.mark.parametrize("state", ["Member", "Suspect", "Departing"])
def test_no_joiner_starts_beside_its_previous_process(rules, reports, state):
    leader = replace(reports[0], states={**reports[0].states, "n3-1": state}, wanted=5)
    with pytest.raises(rules.Wait, match="n3-1 as dead"):
        rules.joining("n3", [leader, reports[1]], [], True)


def test_only_an_entitled_joiner_takes_the_seat_of_another_member(rules, reports):
    assert rules.joining("n4", reports, [], True).node_id == "n4-2"
    with pytest.raises(rules.Wait, match="no seat"):
        rules.joining("n4", reports, [], False)


def test_a_node_starts_only_after_the_leader_has_given_up_its_previous_process(formed):
    site = formed()
    site.crash("n3")
    site.world.until(lambda: "n3" in site.world.running)
    assert site.world.running["n1"].membership.state_of("n3-1") == "Dead"
    assert "n3 waits: the leader does not show n3-1 as dead." in site.world.unit("n3").journal


@pytest.mark.lengthy
def test_a_minority_that_is_cut_off_starts_no_second_cluster(formed):
    site = formed(7)
    minority = ["n1", "n2", "n3"]
    for name in site.names:
        site.world.unit(name).may_form = True
    site.cut(minority)
    site.world.advance(200)
    assert sorted(site.world.running) == ["n4", "n5", "n6", "n7"]
    assert all(len(started_ids(site, name)) == 1 for name in minority)
    site.world.heal()
    site.world.until(site.is_whole)


# --- rule 2: its peers and genesis voters


def test_the_peers_of_a_joiner_are_the_live_members(rules, reports):
    launch = rules.joining("n3", reports, ["n3-7"], False)
    assert not launch.founds
    assert launch.variables() == {
        "LAUNCH_NUMBER": "8",
        "LAUNCH_PEERS": "n1-1:n1:8090,n2-1:n2:8090",
        "LAUNCH_VOTERS": "n1-1,n2-1",
    }


@pytest.mark.lengthy
def test_a_member_that_does_not_answer_is_no_peer(formed):
    site = formed(5)
    site.world.switch("n2", hang=True)
    site.crash("n3")
    site.world.until(lambda: "n3" in site.world.running)
    launch = site.world.unit("n3").starts[-1]
    assert [peer.split(":")[1] for peer in launch.peers] == ["n1", "n4", "n5"]


def test_a_founder_never_founds_again(formed):
    site = formed()
    site.crash(*site.names)
    site.world.advance(300)
    assert not site.world.running


# --- rule 3: no seat


def test_the_wait_doubles_up_to_five_minutes(rules):
    assert [rules.backoff(count) for count in (0, 1, 2, 3, 6, 5000)] == [0, 10, 20, 40, 300, 300]


@pytest.mark.lengthy
def test_a_joiner_without_a_seat_is_ended_and_waits_longer_each_time(formed, rules):
    site = formed(never_swaps=True, keeps_surplus=True)
    world = site.world
    site.crash("n3")
    world.until(lambda: "n3" in world.running)
    for failures in (1, 2, 3):
        began = world.now
        world.until(lambda: "n3" not in world.running, rules.SEAT_WITHIN + 10)
        assert world.now - began >= rules.SEAT_WITHIN
        ended = world.now
        world.until(lambda: "n3" in world.running)
        assert world.now - ended >= 10 * 2 ** (failures - 1)
    world.switch("n1", never_swaps=False)
    world.advance(30)
    assert site.is_whole() and world.unit("n3").history.failures > 3
    world.advance(rules.YOUNG_FOR)
    assert world.unit("n3").history.failures == 0, "it has now run for some minutes"


@pytest.mark.lengthy
def test_a_joiner_whose_cluster_halts_is_ended_soon(formed, rules):
    site = formed(never_swaps=True, keeps_surplus=True)
    world = site.world
    site.crash("n3")
    world.until(lambda: "n3" in world.running)
    world.advance(2 * rules.ALONE_FOR)
    site.crash("n1")
    site.crash("n2")
    assert "n3" in world.running
    world.until(lambda: "n3" not in world.running, rules.ALONE_FOR + 10)


@pytest.mark.lengthy
def test_a_playbook_ends_the_wait(formed):
    site = formed()
    site.world.unit("n3").config = "this is no TOML\n"
    site.crash("n3")
    site.world.until(lambda: site.world.unit("n3").history.failures == 6, 600)
    began = site.world.now
    site.play()
    assert site.is_whole() and site.world.now - began < 60


@pytest.mark.lengthy
@pytest.mark.parametrize("has_history", [True, False])
def test_a_joiner_with_a_damaged_copy_is_ended(formed, has_history):
    site = formed()
    site.crash("n3")
    site.world.until(site.is_whole)
    write_log(site, "n3-2", has_history)
    site.world.advance(70)
    assert site.is_whole() and site.ids()[2] == ("n3-2" if has_history else "n3-3")


def write_log(site, node_id, has_history):
    own = site.world.unit(node_id[:2]).folder / "storage/ids" / node_id
    logs = own / "data/stream-segments" / node_id / "wal/clicks"
    logs.mkdir(parents=True)
    (logs / "0.wal").write_bytes(b"a record")
    if has_history:
        (logs / "0.epochs").touch()


def say_verdict(site, node_id, **differing):
    fields = {"node_id": node_id, "faults": {"log_stopped": "Its log."}, "may_end": True}
    site.world.unit(node_id[:2]).verdict = asdict(Verdict(**{**fields, **differing}))


@pytest.mark.parametrize("has_damage", [True, False], ids=["by its files", "by its keeper"])
def test_no_node_is_ended_if_the_majority_needs_it(formed, has_damage):
    site = formed()
    site.crash("n3")
    site.world.until(site.is_whole)
    site.world.unit("n2").direct_launcher("held")
    site.crash("n2")
    if has_damage:
        write_log(site, "n3-2", has_history=False)
    else:
        say_verdict(site, "n3-2")
    site.world.advance(20)
    assert site.ids() == ["n1-1", "n3-2"]


@pytest.mark.parametrize(
    ("differing", "is_ended"),
    [({}, True), ({"may_end": False}, False), ({"faults": {}}, False)],
)
def test_a_founder_is_ended_at_any_age_when_it_has_the_turn(formed, rules, differing, is_ended):
    site = formed()
    site.world.advance(rules.YOUNG_FOR + 10)
    say_verdict(site, "n2-1", **differing)
    site.world.advance(70)
    assert site.is_whole() and site.ids()[1] == ("n2-2" if is_ended else "n2-1")


def test_a_start_at_the_boot_does_not_wait(launcher, tmp_path):
    def prepare(may_wait, was_stopped):
        waits.append(may_wait)
        raise launcher.rules.Wait("no cluster runs")

    waits = []
    waiting = SimpleNamespace(name="n1", prepare=prepare)
    assert launcher.main.prepare(waiting, tmp_path) == 75
    launcher.main.prepare(waiting, tmp_path)
    assert waits == [False, True]


def test_no_node_starts_on_a_full_disk(formed, monkeypatch):
    site = formed()
    with monkeypatch.context() as patch:
        patch.setattr(site.world.unit("n3").program.main, "LEAST_FREE", 2**62)
        site.crash("n3")
        site.world.advance(60)
        assert site.world.unit("n3").journal[-1].endswith("is full.")
    site.world.until(site.is_whole)


# --- a stop and a start by hand


def node_with(verdicts, is_held=False):
    files = SimpleNamespace(is_held=lambda: is_held)
    return SimpleNamespace(id="n1-1", files=files, runs=lambda: True, verdict=verdicts.pop)


@pytest.mark.parametrize("last", [{"may_end": True}, {"will_pass": False}, {"answers": False}])
def test_a_stop_waits_for_its_turn_while_that_can_help(launcher, tmp_path, last):
    waiting = Verdict("n1-1", answers=True, obstacle="n2 restarts first.")
    verdicts = [waiting, replace(waiting, **last), waiting, waiting]
    launcher.by_hand.wait_for_turn(node_with(verdicts), tmp_path / "mark")
    assert (len(verdicts), (tmp_path / "mark").read_text()) == (1, "n1-1")


def test_a_playbooks_stop_and_start_wait_for_nothing(launcher, tmp_path):
    node = node_with([], is_held=True)
    launcher.by_hand.wait_for_turn(node, tmp_path / "mark")
    launcher.by_hand.wait_for_return(node, tmp_path / "mark")
    assert not (tmp_path / "mark").exists()


def test_a_start_by_hand_returns_when_the_new_process_is_whole(launcher, tmp_path):
    whole = Verdict("n1-1", is_whole=True)
    verdicts = [whole, whole, Verdict("n1-1"), replace(whole, node_id="n1-0")]
    (tmp_path / "mark").touch()
    launcher.by_hand.wait_for_return(node_with(verdicts), tmp_path / "mark")
    assert len(verdicts) == 1 and not (tmp_path / "mark").exists()


# --- rule 4: a hold


@pytest.mark.lengthy
def test_nothing_starts_while_the_launcher_is_held(formed):
    site = formed()
    unit = site.world.unit("n3")
    unit.direct_launcher("held")
    site.crash("n3")
    site.world.advance(1000)
    assert started_ids(site, "n3") == ["n3-1"] and "a playbook has stopped" in unit.journal[-1]
    unit.direct_launcher("armed")
    site.world.until(site.is_whole, 30)


# --- a new forming


def cut_power(site, agreeing):
    for name in agreeing:
        site.world.unit(name).may_form = True
    site.reboot(*site.names)


@pytest.mark.lengthy
@pytest.mark.parametrize("size", [3, 5])
def test_the_cluster_forms_again_if_every_keeper_agrees(formed, size):
    site = formed(size)
    cut_power(site, site.names)
    site.world.until(site.is_whole, 300)
    assert site.ids()[:3] == ["n1-1000", "n2-1000", "n3-1000"]
    assert site.world.get("n1", "/cluster/config")["coreMin"] == 3
    site.world.advance(10)
    assert not site.world.get("n1", "/cluster/topology/auto-heal")["enabled"]


@pytest.mark.lengthy
@pytest.mark.parametrize("refusing", ["n1", "n3", "n5"])
def test_the_cluster_waits_for_a_person_if_one_keeper_does_not_agree(formed, refusing):
    site = formed(5)
    cut_power(site, set(site.names) - {refusing})
    site.world.advance(300)
    assert not site.world.running and "Run status" in site.world.unit("n1").journal[-1]
    site.play()
    assert site.is_whole()


# --- what it remembers


def start(launcher, folder, node_id, ids_of_cluster):
    history = launcher.history.History(folder)
    history.supersede(ids_of_cluster)
    history.note_start(launcher.rules.Launch(node_id, []), is_supervised=False)


def test_a_host_keeps_the_folders_of_its_last_two_ids_and_of_a_previous_cluster(launcher, tmp_path):
    start(launcher, tmp_path, "n1-1", [])
    ids = ["n1-10", "n1-11", "n1-12", "n1-13"]
    for node_id in ids:
        start(launcher, tmp_path, node_id, ids)
    kept = sorted(path.name for path in (tmp_path / "storage/ids").iterdir())
    assert kept == ["n1-1", "n1-12", "n1-13"]
    assert launcher.history.History(tmp_path).used_ids() == ["n1-1", *ids]


def test_an_id_that_cannot_be_noted_does_not_start(launcher, tmp_path):
    (tmp_path / "used-ids").mkdir()
    with pytest.raises(OSError):
        start(launcher, tmp_path, "n1-1", [])


def test_failures_count_until_a_new_invitation(launcher, tmp_path):
    for node_id in ("n1-1", "n1-2"):
        start(launcher, tmp_path, node_id, [])
    history = launcher.history.History(tmp_path)
    assert not history.accept(0.0) and history.failures == 2
    assert history.accept(5.0) and history.failures == 0
    launcher.history.History(tmp_path).note_seat()
    history = launcher.history.History(tmp_path)
    assert history.has_had_seat and history.failures == 2


# --- its questions, over HTTP


def test_the_reports_of_members_and_of_a_node_outside_the_cluster(launcher, tmp_path):
    with Cluster(time_factor=0.01) as cluster:
        cluster.form(3)
        cluster.kill("n3")
        cluster.until(lambda: "Dead" in str(cluster.get("n1", "/cluster/membership")))
        cluster.start_node("n4", "n4-1", {"n4-1": "n4", "n5-1": "n5", "n6-1": "n6"})
        cluster.advance(10)
        listed = [
            launcher.files.Listed(host, "", cluster.url(host), cluster.url(host))
            for host in ("n1", "n2", "n3", "n4")
        ]
        members = launcher.members.Members(SECRET, tmp_path / "ca.pem")
        reports = {report.id: report for report in members.reports(listed)}
        assert not members.keepers_allow_forming(listed)
        strangers = launcher.members.Members("another secret", tmp_path / "ca.pem").reports(listed)

    assert sorted(reports) == ["n1-1", "n2-1", "n4-1"] and not reports["n4-1"].voters
    assert (reports["n1-1"].wanted, reports["n2-1"].has_quorum) == (3, True)
    launch = launcher.rules.joining("n3", reports.values(), [], False)
    assert launch.peers == [f"{host}-1:127.0.0.1:{cluster.ports(host)[1]}" for host in ("n1", "n2")]
    assert not any(report.voters for report in strangers)


@pytest.mark.parametrize(("secret", "heard"), [(SECRET, ["n1"]), ("another secret", [])])
def test_it_follows_a_plain_port_that_has_turned_into_https(launcher, tmp_path, secret, heard):
    context = node_context(secret, "127.0.0.1")
    server = served(context)
    (tmp_path / "ca.pem").write_text(minting.authority_certificate(SECRET))
    url = f"http://127.0.0.1:{server.server_address[1]}"
    members = launcher.members.Members(SECRET, tmp_path / "ca.pem")
    reports = members.reports([launcher.files.Listed("n1", "", url, url)])
    server.shutdown()
    assert [report.id for report in reports] == heard


def test_no_founder_starts_without_the_data(formed):
    site = formed(3)
    site.world.unit("n1").has_seed = False
    cut_power(site, site.names)
    site.world.advance(30)
    assert not site.world.running
    assert "does not get the cluster's data" in site.world.unit("n1").journal[-1]
