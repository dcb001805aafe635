# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Faults while members change. Every play that changes members takes the same path, so each fault meets one of them.

In each test the majority is kept unless the fault itself takes it, and the same command ends well when it is run again.
What the plan decides by itself is tested in tests/unit/module_utils/generations/alpha/order/test_changes.py.
"""

from __future__ import annotations

import json
import os
import signal
import threading

import pytest
from lab import FILES

THREE, FOUR, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4"], ["n1", "n2", "n3", "n4", "n5"]
CHANGE = "aether_roll : Change the member"
DRAIN = "aether_roll : Drain the member"
# Waits until the gossip port is free, and takes it.
SQUATTER = """
import socket, time
taken = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
while True:
    try:
        taken.bind(("0.0.0.0", 8190))
        break
    except OSError:
        time.sleep(0.002)
time.sleep(600)
"""
BROKEN_JAVA = {"aether_java_options": ["-XX:NoSuchOption"]}


def die(lab, *hosts):
    """The nodes end at once, and nothing starts them again."""
    for host in hosts:
        lab.pool.exec(host, "sh", "-c", "systemctl kill --signal=KILL aether; systemctl stop aether")


def revive(lab, *hosts):
    """Start dead nodes when the others have dropped them, and wait until they are in sync."""
    others = [h for h in lab.hosts if h not in hosts and lab.runs(h)]
    lab.wait(lambda: not set(hosts) & {i for h in others for i in lab.seen(h)}, "%s to be dropped" % ", ".join(hosts), 90)
    for host in hosts:
        lab.pool.exec(host, "systemctl", "start", "aether")
        lab.wait(lambda: lab.has_state(host), "%s to be in sync" % host, 90)


def when_it_stops(lab, host, act):
    """What happens right after the gate: ``act`` as soon as the node on ``host`` is told to stop."""
    running = lab.started(host)

    def stops():
        state = lab.pool.exec(host, "systemctl", "is-active", "aether", check=False).stdout.strip()
        return state != "active" or lab.started(host) != running

    lab.wait(stops, "%s to stop" % host, 120)
    act()


def since(result):
    """The time that the plan names for going on after a failure."""
    return result.text.partition("aether_since=")[2].partition(". ")[0]


def kill(process):
    os.killpg(process.pid, signal.SIGKILL)


# --- members die ------------------------------------------------------------------------------------------------------


@pytest.mark.fault("the restart of a member", "one member dies right after the gate, another during the next drain")
def test_members_that_die_after_the_gate_and_during_a_drain(five):
    lab, before = five, {h: five.started(h) for h in FIVE}

    def lose(_process):
        when_it_stops(lab, "n2", lambda: die(lab, "n5"))
        lab.wait(lambda: lab.started("n2") != before["n2"] and lab.has_state("n2"), "n2 to be back", 90)
        die(lab, "n4")

    with lab.witness() as witness:
        result = lab.play_until("rolling_restart", FIVE, DRAIN, lose, aether_drain="when_possible")
        assert result.code != 0 and "n3 and the nodes after it are not changed" in result.text, result.tail()
        assert {h for h in THREE if lab.started(h) != before[h]} == {"n2"}
        revive(lab, "n4", "n5")
        again = lab.play("rolling_restart", FIVE, aether_since=since(result))
        assert "Restarted already: n2, n4, n5." in again.text, again.tail()
    lab.judge(witness)
    assert all(lab.started(h) != before[h] for h in FIVE) and lab.active("n1") == 5


@pytest.mark.fault("the restart of a member", "the leader dies")
def test_the_leader_dies(five):
    """A new one is elected, and the play goes on. The dead one is started when its turn comes."""
    lab = five
    with lab.witness() as witness:
        result = lab.play_until("rolling_restart", FIVE, CHANGE, lambda _process: when_it_stops(lab, "n2", lambda: die(lab, "n1")))
    lab.judge(witness)
    assert result.code == 0, result.tail()
    assert lab.active("n1") == 5 and all(lab.runs(h) for h in FIVE)


@pytest.mark.fault("the restart of a member", "the others die: one member keeps the only state", play=(0, 1))
def test_a_lost_majority_comes_back_with_its_state(lab):
    """No play stops the survivor, and site.yml starts the others so that they take its state."""
    with lab.witness() as witness:
        result = lab.play_until("rolling_restart", THREE, CHANGE, lambda _process: when_it_stops(lab, "n2", lambda: die(lab, "n2", "n3")))
        assert result.code != 0, result.tail()
        die(lab, "n2")
        survivor = lab.started("n1")
        lab.wait(lambda: not lab.ready("n1"), "n1 to notice", 90)
        refused = lab.play("rolling_restart", THREE, ok=False)
        assert "pragmatica.aether.site" in refused.text and refused.changed == 0, refused.tail()
        lab.play("site", THREE)
    lab.judge_lost(witness)
    assert lab.started("n1") == survivor and all(lab.has_state(h) for h in THREE) and lab.active("n1") == 5


@pytest.mark.fault("known beforehand", "the nodes run, and the controller does not reach their management ports", play=0, then=None)
@pytest.mark.fault("known beforehand", "the nodes run, and answer nobody", play=1, then=None)
def test_nodes_that_run_and_do_not_answer_are_not_restarted(lab):
    """It looks as if no node ran, and site.yml would form a cluster."""
    before = {h: lab.started(h) for h in THREE}
    for host in THREE:
        lab.close(host)
    assert "The requests go through the hosts" in lab.play("site", THREE).text
    for host in THREE:
        lab.pool.exec(host, "systemctl", "kill", "--signal=STOP", "aether")
    result = lab.play("site", THREE, ok=False)
    assert "n1, n2, n3: the node hangs, also on its own host." in result.text and {h: lab.started(h) for h in THREE} == before, result.tail()


@pytest.mark.fault("no playbook runs", "a host is powered off and boots at once")
def test_a_host_that_boots_at_once_is_back_by_itself(lab):
    """After an unclean stop the unit waits at boot until the others have dropped the node."""
    with lab.witness() as witness:
        lab.pool.kill("n3")
        lab.pool.boot("n3")
        lab.wait(lambda: lab.has_state("n3"), "n3 to be in sync", 90)
        status = lab.play("status", THREE)
    lab.judge(witness)
    assert "3 of 3 healthy" in status.text, status.tail()


# --- a node does not come up as it should -----------------------------------------------------------------------------


@pytest.mark.fault("the join of a new node", "its cluster port is blocked from a member: it is stopped and disabled again")
def test_a_new_node_that_does_not_join(lab):
    def block(_process):
        lab.pool.fault("cut1", ["n2"], ["n4"], udp=8090)

    with lab.witness() as witness:
        options = dict(aether_allow_even=True, aether_ready_timeout=8, aether_sync_attempts=1)
        result = lab.play_until("add_node", FOUR, "Step 1 of", block, **options)
        assert result.code != 0 and "is stopped and disabled again." in result.text, result.tail()
        assert not lab.runs("n4") and not lab.enabled("n4") and all(lab.runs(h) for h in THREE)
        lab.pool.heal()
        lab.play("add_node", FOUR, aether_allow_even=True)
    lab.judge(witness)
    assert lab.lists(FOUR) == {h: FOUR for h in FOUR} and lab.active("n4") == 5


@pytest.mark.fault("the restart of a member", "it does not start with its new configuration: it gets the former one back")
def test_a_member_that_does_not_start_with_its_new_configuration(lab):
    before = {h: lab.started(h) for h in THREE}
    with lab.witness() as witness:
        result = lab.play("rolling_restart", THREE, ok=False, **BROKEN_JAVA)
        assert "has its previous configuration and JAR again" in result.text, result.tail()
        assert "NoSuchOption" not in lab.pool.exec("n2", "cat", "/etc/systemd/system/aether.service").stdout
        assert lab.has_state("n2") and {h: lab.started(h) for h in ("n1", "n3")} == {h: before[h] for h in ("n1", "n3")}
        lab.play("rolling_restart", THREE, aether_java_options=["-Dmy.option=1"])
    lab.judge(witness)
    assert all("-Dmy.option=1" in lab.pool.exec(h, "ps", "-C", "java", "-o", "args=").stdout for h in THREE)


@pytest.mark.fault("the restart of a member", "another process takes its gossip port: the playbook stops there")
def test_a_member_that_starts_with_less_than_it_should(lab):
    """The product runs on without the port, and does not say so."""
    before = {h: lab.started(h) for h in THREE}
    lab.pool.exec("n2", "systemd-run", "--quiet", "--collect", "--unit", "squatter", "python3", "-c", SQUATTER)
    with lab.witness() as witness:
        result = lab.play("rolling_restart", THREE, ok=False)
        assert "UDP 8190 on its host is in use by python3" in result.text, result.tail()
        assert {h: lab.started(h) for h in ("n1", "n3")} == {h: before[h] for h in ("n1", "n3")}
        lab.pool.exec("n2", "systemctl", "stop", "squatter")
        lab.play("rolling_restart", THREE)
    lab.judge(witness)


@pytest.mark.fault("everything", "a member and a new node come up out of sync, and something writes to the cluster all the time")
def test_nodes_that_come_up_out_of_sync_are_restarted(lab):
    lab.switch("n1", out_of_sync_starts=1)
    lab.switch("n4", out_of_sync_starts=2)
    lab.switch_now("n3", write_every=1.0)
    with lab.witness() as witness:
        result = lab.play("add_node", FOUR, aether_allow_even=True)
    lab.judge(witness)
    assert "n1: out of sync." in result.text and "Restarting n1 (start 2)" in result.text, result.tail()
    assert lab.lists(FOUR) == {h: FOUR for h in FOUR} and all(lab.has_state(h) for h in FOUR)


@pytest.mark.fault("known beforehand", "a slice was loaded, and the write that activates it was lost", then=None)
def test_a_slice_that_stays_loaded_is_started_elsewhere(lab):
    """The leader does not repeat that write, and counts the instance as running."""
    lab.switch_now("n1", lost_activations=1)
    cart = next(s for s in lab.get("n1", "/api/slices")["slices"] if len(s["instances"]) < len(THREE))
    lab.request("POST", "n1", "/api/scale", json.dumps({"artifact": cart["artifact"], "instances": len(THREE)}))
    lab.wait(lambda: any(i["state"] == "LOADED" for s in lab.get("n1", "/api/slices")["slices"] for i in s["instances"]), "an instance to stay loaded")
    with lab.witness() as witness:
        result = lab.play("site", THREE)
    lab.judge(witness)
    assert lab.active("n1") == 6, result.tail()


@pytest.mark.fault("the last look", "an instance never loads, and its slice has its minimum: a warning", then=None)
def test_a_change_ends_well_without_an_instance_beyond_the_minimum(lab):
    lab.switch_now("n1", stuck_loads=1000)
    cart = next(s for s in lab.get("n1", "/api/slices")["slices"] if len(s["instances"]) < len(THREE))
    lab.request("POST", "n1", "/api/scale", json.dumps({"artifact": cart["artifact"], "instances": len(THREE)}))
    result = lab.play("site", THREE)
    assert "Warning: each slice has its minimum" in result.text and "has 2 of 3 instances active" in result.text
    assert "[not_settled]" in lab.play("verify", THREE, ok=False).text


@pytest.mark.fault("the last look", "a member has missed the vote about the leader, and knows none: it is restarted", then=None)
def test_a_member_that_knows_no_leader_is_restarted(lab):
    before = {h: lab.started(h) for h in THREE}
    lab.switch_now("n3", unled=True)
    with lab.witness() as witness:
        lab.play("site", THREE)
    lab.judge(witness)
    assert {h for h in THREE if lab.started(h) != before[h]} == {"n3"}


@pytest.mark.fault("the formation", "a node does not get in")
def test_a_node_that_does_not_get_in_while_the_cluster_forms(lab):
    lab.empty()
    result = lab.play_until("site", THREE, "Step 1 of 3", lambda _process: lab.pool.fault("cut", ["n1"], ["n2"]), aether_sync_attempts=1)
    assert result.code != 0 and "n2 sees 0 of 1 earlier members. Restarting n2 (start 2)" in result.text, result.tail()
    assert "After 2 starts: n2 sees 0 of 1" in result.text and not lab.runs("n3"), result.tail()
    lab.pool.heal()
    lab.play("site", THREE)
    assert lab.lists(THREE) == {h: THREE for h in THREE} and lab.at_one("n3", THREE)


@pytest.mark.fault("the formation", "the members wait for the votes of several")
def test_members_restart_in_turn_until_a_new_cluster_has_a_leader(lab):
    lab.empty()

    def all_wait(_process):
        """As soon as two have restarted, they may agree before the third one answers."""
        lab.switch_now("n1", lost_vote=True)
        lab.wait(lambda: lab.seen("n3"), "n3 to start")
        for host in ("n2", "n3"):
            lab.switch_now(host, lost_vote=True)

    result = lab.play_until("site", THREE, "Step 1 of 3", all_wait)
    assert result.code == 0 and len([done for done in result.changes if "Restart the member" in done]) >= 2, result.tail()
    assert lab.lists(THREE) == {h: THREE for h in THREE} and lab.at_one("n1", THREE)


# --- the controller, and its way to the hosts ---------------------------------------------------------------------------


@pytest.mark.fault("the restart of a member", "ssh to its host is lost")
def test_a_host_that_becomes_unreachable(lab):
    before = {h: lab.started(h) for h in THREE}
    with lab.witness() as witness:
        result = lab.play_until("rolling_restart", THREE, CHANGE, lambda _process: lab.pool.ssh_cut("n2"))
        assert result.code != 0, result.tail()
        assert {h: lab.started(h) for h in ("n1", "n3")} == {h: before[h] for h in ("n1", "n3")}
        lab.pool.heal()
        lab.play("rolling_restart", THREE)
    lab.judge(witness)
    assert all(lab.started(h) != before[h] for h in THREE)


@pytest.mark.fault("the plan", "SIGKILL of the controller", play=0, then=1)
@pytest.mark.fault("the preparation of the hosts", "Ctrl-C", play=1, then=2)
@pytest.mark.fault("the restart of the leader", "SIGKILL of the controller", play=2, then=3)
@pytest.mark.fault("the join of a new node", "Ctrl-C", play=3, then=4)
@pytest.mark.fault("the last look", "SIGKILL of the controller", play=4, then=5)
def test_a_growth_that_is_interrupted_in_each_phase(lab):
    """Each run of the same command goes on where the one before was interrupted."""

    def soon(end):
        return lambda process: threading.Timer(1.0, end, [process]).start()

    with lab.witness() as witness:
        for line, act in (
            ("aether_plan : Plan the change", soon(kill)), ("aether_install : Copy the JAR", soon(lab.interrupt)), (CHANGE, soon(kill)),
            ("Step 1 of", soon(lab.interrupt)), ("PLAY [Verify", kill),
        ):
            result = lab.play_until("add_node", FIVE, line, act)
            assert result.code != 0, result.tail()
        lab.play("add_node", FIVE)
    lab.judge(witness)
    assert lab.lists() == {h: FIVE for h in FIVE} and lab.active("n5") == 5
    assert lab.play("add_node", FIVE).changed == 0


@pytest.mark.fault("the drain", "SIGKILL of the controller", play=0, then=1)
@pytest.mark.fault("the stop of a member that leaves", "Ctrl-C", play=1, then=2)
def test_a_removal_that_is_interrupted_deletes_only_nodes_that_left(five):
    lab, given = five, dict(aether_remove="n5,n4", aether_yes=True, aether_purge=True, aether_drain="when_possible")
    with lab.witness(baseline=THREE) as witness:
        lab.play_until("remove_node", FIVE, DRAIN, lambda process: threading.Timer(0.5, kill, [process]).start(), given=given)
        result = lab.play_until("remove_node", FIVE, "Step 1 of", lambda process: when_it_stops(lab, "n5", lambda: lab.interrupt(process)), given=given)
        assert result.code != 0, result.tail()
        lab.play("remove_node", FIVE, given=given)
    lab.judge(witness)
    assert lab.lists(THREE) == {h: THREE for h in THREE} and lab.active("n1") == 5
    left = {h: [f for f in FILES if lab.pool.exec(h, "test", "-e", f, check=False).returncode == 0] for h in FIVE}
    assert left == {h: ["/opt/aether"] if h in ("n4", "n5") else list(FILES) for h in FIVE}


@pytest.mark.fault("the drain", "a slice does not start elsewhere: the member is back on duty, and is not restarted")
def test_a_drain_that_does_not_end(five):
    lab, before = five, {h: five.started(h) for h in FIVE}
    host = next(i["nodeId"] for s in lab.get("n1", "/api/slices")["slices"] for i in s["instances"] if i["nodeId"] != "n1")
    for member in FIVE:
        lab.switch_now(member, slice_retry="org.example")
    with lab.witness() as witness:
        result = lab.play("rolling_restart", FIVE, "--limit", host, ok=False, aether_drain="always", aether_drain_timeout=6)
        assert "%s is not drained after" % host in result.text and "back on duty" in result.text, result.tail()
        assert {h: lab.started(h) for h in FIVE} == before
        for member in FIVE:
            lab.switch_now(member, slice_retry="")
        lab.play("rolling_restart", FIVE, "--limit", host, aether_drain="always")
    lab.judge(witness)
    assert {h for h in FIVE if lab.started(h) != before[h]} == {host}


@pytest.mark.fault("known beforehand", "a slice runs on every member: its raised count is lowered for the drain", then=None)
def test_room_is_made_for_a_slice(five):
    lab, checkout = five, "org.example:checkout:1.0.0"
    lab.request("POST", "n1", "/api/scale", json.dumps({"artifact": checkout, "instances": 5}))
    lab.wait(lambda: lab.active("n1") == 7, "the slice to run on every member")
    given = dict(aether_remove="n5", aether_yes=True, aether_keep_lists=True, aether_drain="always")
    with lab.witness(baseline=FOUR) as witness:
        lab.play("remove_node", FIVE, given=given)
    lab.judge(witness)
    assert lab.active("n1") == 6 and not lab.enabled("n5")


# --- what is asked for --------------------------------------------------------------------------------------------------


@pytest.mark.fault("known beforehand", "the name is not typed", play=0, then=None)
@pytest.mark.fault("the removal of a member", "it is down: it stays disabled", play=1, then=None)
@pytest.mark.fault("known beforehand", "too few nodes of the peer lists would run", play=2, then=None)
def test_a_member_that_is_down_is_removed(five):
    lab, keep = five, dict(aether_yes=True, aether_keep_lists=True)
    result = lab.play("remove_node", FIVE, ok=False, given=dict(keep, aether_remove="n5", aether_yes=False))
    assert "'n5' was not typed. Without a terminal, confirm with -e aether_yes=true" in result.text and lab.runs("n5"), result.tail()
    lab.pool.exec("n5", "systemctl", "stop", "aether")
    with lab.witness(baseline=FOUR) as witness:
        lab.play("remove_node", FIVE, given=dict(keep, aether_remove="n5"))
        assert not lab.enabled("n5") and lab.lists(FOUR) == {h: FIVE for h in FOUR}
        # n5 is still in the peer lists, so it counts there, and it does not run.
        result = lab.play("remove_node", FOUR, ok=False, retired=["n5"], given=dict(keep, aether_remove="n4"))
        assert "Too few nodes of the peer lists would run" in result.text and lab.runs("n4"), result.tail()
    lab.judge(witness)


@pytest.mark.fault("known beforehand", "the host of a member is gone for good")
def test_a_member_whose_host_is_dead_is_removed(five):
    lab, given = five, dict(aether_remove="n5", aether_yes=True, aether_keep_lists=True)
    lab.pool.kill("n5")
    with lab.witness(baseline=FOUR) as witness:
        result = lab.play("remove_node", FIVE, ok=False, given=given)
        assert "aether_remove_dead=true" in result.text and result.changed == 0, result.tail()
        lab.play("remove_node", FIVE, given=dict(given, aether_remove_dead=True))
    lab.judge(witness)


def test_two_plays_in_one_run(lab):
    """The second one plans anew: it restarts every member once more, the leader included."""
    starts = {h: lab.starts(h) for h in THREE}
    with lab.witness() as witness:
        result = lab.play("add_node", FOUR, "pragmatica.aether.rolling_restart", aether_allow_even=True)
    lab.judge(witness)
    assert "n1 restarts last, because it leads." in result.text, result.tail()
    assert {h: lab.starts(h) - starts[h] for h in THREE} == {h: 2 for h in THREE}


# --- a member gets another host -----------------------------------------------------------------------------------------

SAME = {"n4": "n3"}  # the new host has the id of the old one
WITHOUT = ["n1", "n2", "n4"]


@pytest.mark.fault("known beforehand", "a new id in a cluster of three, a member that is to be replaced runs, a name is mistyped, the old host runs a node of another cluster", play=(0, 1, 2, 3), then=4)
@pytest.mark.fault("the time after a replacement", "the dead host is back with its node", play=5, then=None)
def test_a_dead_member_is_replaced_under_its_id(lab):
    dead = dict(aether_replace="n3", aether_confirm_dead="n3")
    result = lab.play("replace_node", WITHOUT, ok=False, others=["n3"], given=dict(aether_replace="n3", aether_old_host="n3"))
    assert "set its aether_node_id to n3" in result.text and result.changed == 0 and lab.runs("n3"), result.tail()
    old = dict(ids=SAME, others=["n3"], given=dict(aether_replace="n3", aether_old_host="n3"))
    unit, address = "/etc/systemd/system/aether.service", lab.pool.ip("n1").rpartition(".")[0]
    for here, there in ((address, "10.99.99"), ("10.99.99", address)):
        lab.pool.exec("n3", "sed", "-i", "/^ExecStart=/s/%s/%s/g" % (here, there), unit)
        if there == "10.99.99":
            result = lab.play("replace_node", WITHOUT, ok=False, **old)
            assert "The node on n3 belongs to another cluster." in result.text and result.changed == 0 and lab.runs("n3"), result.tail()
    result = lab.play("replace_node", WITHOUT, ok=False, ids=SAME, **dead)
    assert "n3 still runs on its previous host" in result.text and not lab.runs("n4") and lab.runs("n3"), result.tail()
    result = lab.play("replace_node", WITHOUT, ok=False, ids=SAME, others=["n3"], given=dict(aether_replace="n3", aether_old_host="n33"))
    assert "No changes were made" in result.text and "aether_old_host=NAME" in result.text and lab.runs("n3"), result.tail()
    lab.pool.kill("n3")
    places = {"n1": "n1", "n2": "n2", "n3": "n4"}
    with lab.witness(places, baseline=THREE) as witness:
        lab.play("replace_node", WITHOUT, ids=SAME, **dead)
        assert lab.has_state("n4") and lab.active("n1") == 5

        # The old host was only declared dead. Its node starts at boot.
        lab.pool.boot("n3", wait=False)
        lab.wait(lambda: lab.pool.init_pid("n3") and lab.pool.exec("n3", "sh", "-c", "rm -f /var/lib/aether/.running; systemctl restart aether", check=False).returncode == 0, "the old host to boot", 60)
        lab.wait(lambda: lab.get("n3", "/api/status")["nodeId"] == "n3", "the old host's node to answer", 90)
        lab.play("replace_node", WITHOUT, **old)
    lab.judge(witness)
    assert lab.pool.exec("n3", "systemctl", "start", "aether", check=False).returncode != 0 and not lab.runs("n3")
