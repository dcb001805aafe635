# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The life of a cluster of 1.0.0-rc4, the way there from April, and plays that are killed."""

from __future__ import annotations

import os
import signal

import hosts as sandbox
import pytest
from habits import keeps
from lab_rc4 import Rc4Lab

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
# To the open questions of docs/product-rc4.md 11.
ANSWERS = {
    "likelier": {},
    "kinder": {"leader_in_lifecycle": True, "open_without_app_port": True},
    "harsher": {"remembers_dead": False},
}


def changes_while_running(lab, play, hosts, members, **given):
    assert "There is a downtime" not in lab.play(play, hosts, given=given).text
    assert lab.is_cluster(members) and lab.serves(members)


def forms_anew(lab, witness, play, hosts, members, **given):
    with witness.excusing(play):
        assert "There is a downtime" in lab.play(play, hosts, given=given).text
    assert lab.is_cluster(members) and lab.serves(members)


def kill(process):
    os.killpg(process.pid, signal.SIGKILL)


@pytest.mark.parametrize("answers", ANSWERS)
def test_the_life_of_a_cluster(tmp_path, answers):
    with Rc4Lab("t-life", FIVE, tmp_path, **ANSWERS[answers]) as lab, lab.watched() as witness:
        lab.play("site", THREE)
        lab.release_shop(THREE)
        changes_while_running(lab, "add_node", FIVE, FIVE)
        assert lab.play("site").changes == []

        lab.pool.kill("n2")
        lab.power_on("n2")
        lab.wait_for_successor("n2", "n2-1", FIVE)
        changes_while_running(lab, "rolling_restart", FIVE, FIVE)

        lab.wait(lambda: all(keeps(lab, host) for host in FIVE), "the keepers to save the state")
        with witness.excusing("the network is cut"):
            for host in FIVE:
                lab.pool.isolate(host)
            lab.wait(lambda: not any(map(lab.runs, FIVE)), "all nodes to halt")
        lab.pool.heal()
        lab.wait(lambda: lab.is_cluster(FIVE) and lab.serves(FIVE), "a new cluster", 180)
        lab.play("site", aether_yes=False)

        removal = {"aether_remove": "n4,n5", "aether_purge": True}
        changes_while_running(lab, "remove_node", FIVE, THREE, **removal)
        assert lab.pool.exec("n5", "ls", "/etc/aether", check=False).returncode


@pytest.mark.parametrize("release", ["rc4", "april"])
def test_a_full_restart_patches_and_reboots_all_hosts(tmp_path, release):
    (tmp_path / "patch.yml").write_text("- ansible.builtin.command: touch /etc/patched /run/old\n")
    with Rc4Lab("t-patch", THREE, tmp_path, 0.2) as lab:
        if release == "april":
            lab.variables.update(aether_jar=str(lab.april), aether_cluster_secret="")
        lab.play("site")
        lab.release_shop(THREE)
        given = {"aether_reboot": "always", "aether_maintenance_tasks": "patch.yml"}
        started = [*map(lab.started, THREE)]
        for name in given:
            lab.play("full_restart", ok=False, given={**given, name: "wrong"})
        assert [*map(lab.started, THREE)] == started
        assert "until the slowest host is back" in lab.play("full_restart", given=given).text
        for host in THREE:
            lab.pool.exec(host, "sh", "-c", "test -e /etc/patched && test ! -e /run/old")
        assert lab.serves(THREE) and lab.enabled("n1")


def test_upgrade_leads_from_april_to_rc4_or_back(tmp_path):
    with Rc4Lab("t-cross", THREE, tmp_path, 0.2) as lab:
        april = {"aether_jar": str(lab.april), "aether_cluster_secret": ""}
        lab.play("site", **april)
        lab.release_shop(THREE, 2, **april)
        started, former = [*map(lab.started, THREE)], lab.release("n1")
        assert "[few_instances]" in lab.play("upgrade", ok=False).text
        lab.release_shop(THREE, 3, **april)
        assert "[not_confirmed]" in lab.play("upgrade", ok=False, aether_yes=False).text
        assert [*map(lab.started, THREE)] == started

        lab.answer(never_ready=True)
        assert "[went_back]" in lab.play("upgrade", ok=False, aether_ready_timeout=30).text
        assert lab.release("n1") == former and lab.enabled("n1") and lab.serves(THREE)

        lab.answer()
        with lab.watched() as witness:
            forms_anew(lab, witness, "upgrade", THREE, THREE)
            assert lab.enabled("n1") and lab.play("site").changes == []


@pytest.mark.fault("a full restart", "the new cluster does not form: rollback", play=2, api="rc4")
def test_the_way_back_has_fresh_ids(tmp_path):
    bad = str(sandbox.jar("rc4+never_ready=true"))
    with Rc4Lab("t-back", THREE, tmp_path) as lab, lab.watched() as witness:
        lab.play("site")
        lab.release_shop(THREE)
        former = lab.release("n1")
        with witness.excusing("upgrade"):
            result = lab.play("upgrade", ok=False, aether_jar=bad, aether_ready_timeout=30)
        assert "[went_back]" in result.text, result.tail()
        assert (lab.release("n1"), lab.node_id("n1")) == (former, "n1-3")
        assert lab.is_cluster(THREE) and lab.serves(THREE)


def test_a_play_that_is_killed_goes_on_and_a_majority_is_recovered(tmp_path):
    """Each run comes one step further than the one before."""
    with Rc4Lab("t-killed", FIVE, tmp_path) as lab, lab.watched() as witness:
        lab.play_until("site", THREE, "Step 2 of 3", kill)
        lab.play("site", THREE)
        lab.release_shop(THREE)
        for line in ("Starting step 1 of", "Step 1 of"):
            lab.play_until("add_node", FIVE, line, kill)
        changes_while_running(lab, "add_node", FIVE, FIVE)
        assert lab.play("add_node").changes == []

        lines = (
            "TASK [Stop the node]",
            "PLAY [Start the nodes of the new cluster]",
            "Step 1 of 5",
            "TASK [Restore the state and wait",
        )
        with witness.excusing("full_restart"):
            for line in lines:
                lab.play_until("full_restart", FIVE, line, kill)
        forms_anew(lab, witness, "full_restart", FIVE, FIVE)

        lab.wait(lambda: all(keeps(lab, host) for host in FIVE), "the keepers to save the state")
        with witness.excusing("the majority is lost"):
            for host in ("n3", "n4", "n5"):
                lab.pool.kill(host)
            lab.power_on("n3")
            lab.wait(lambda: not any(map(lab.runs, THREE)), "the others to halt")
        lab.more["ANSIBLE_TIMEOUT"] = "5"  # seconds for each try to reach a dead host
        lab.play("recover", given={"aether_remove": "n4,n5", "aether_remove_dead": True})
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        lab.power_on("n4", "n5")  # the cluster has no seat for them
        assert not lab.runs("n4") and lab.is_cluster(THREE)


def test_site_leaves_a_cluster_running_that_forms_after_the_plan(tmp_path):
    with Rc4Lab("t-late", THREE, tmp_path) as lab, lab.watched():

        def keep_from_forming(process):
            lab.pool.isolate("n1")
            lab.wait(lambda: all(map(lab.runs, THREE)), "all nodes to start")
            kill(process)

        def let_it_form(process):
            os.killpg(process.pid, signal.SIGSTOP)
            try:
                lab.pool.heal()
                lab.wait(lambda: all(map(lab.ready, THREE)), "the cluster to form")
            finally:
                os.killpg(process.pid, signal.SIGCONT)

        lab.play_until("site", THREE, "PLAY [Start", keep_from_forming)
        result = lab.play_until("site", THREE, "PLAY [Stop every node]", let_it_form)
        assert "The cluster is down" in result.text
        assert result.code and "[outdated_plan]" in result.text, result.tail()
        lab.play("site")
        assert lab.is_cluster(THREE)
        assert [lab.node_id(host) for host in THREE] == ["n1-1", "n2-1", "n3-1"]


@pytest.mark.fault("the restart of a member", "SIGKILL of the controller", play=(1, 2), api="rc4")
def test_a_restart_that_is_killed_goes_on(tmp_path):
    with Rc4Lab("t-killed-3", THREE, tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play("site")

        def when_a_node_is_down(process):
            lab.wait(lambda: not all(map(lab.runs, THREE)), "a node to stop")
            kill(process)

        lab.play_until("rolling_restart", THREE, "PLAY [Plan", when_a_node_is_down)
        lab.play_until("rolling_restart", THREE, "Step 1 of", kill)
        lab.play("site")
        assert lab.is_cluster(THREE)
