# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All nodes stop at once and start without state. Whatever goes wrong on the way, everything that was saved is back at the end.

There is no majority to keep here, so no witness watches. The tests read the state from every member themselves.
"""

from __future__ import annotations

import json
import shutil

import hosts as sandbox
import pytest
from support.plays.full_restarts import CART, FIVE, THREE, back, given, kill, scaled, states, whole


@pytest.fixture
def full(lab):
    """Three members with everything that can be lost."""
    return scaled(lab)


@pytest.fixture
def full_five(five):
    """The same with five members, of whom two can leave."""
    return scaled(five)


def test_members_tls_and_release_change_at_once(full_five):
    """No restart one at a time could do it. A hook runs on every host while all nodes are stopped."""
    lab, secret = full_five, "a-secret-of-this-test-alone"
    hook = lab.folder / "hook.yml"
    count = {"name": "Count the nodes", "ansible.builtin.shell": "pgrep -c java > /root/nodes || true", "changed_when": True}
    hook.write_text(json.dumps([count]), encoding="utf-8")
    for host in lab.hosts:
        lab.switch(host, tls_forms=True)
    options = given(lab, aether_remove="n5,n4", aether_restart_hook=str(hook), aether_jar=str(sandbox.jar("other")), aether_tls=True, aether_cluster_secret=secret)
    before = {lab.release(h) for h in FIVE}
    plan = lab.play("full_restart", FIVE, "--check", given=dict(options, aether_tls_before=False))
    assert "Then n1, n2, n3 start, one at a time" in plan.text and not states(lab).exists() and lab.runs("n5"), plan.tail()
    result = lab.play("full_restart", FIVE, given=dict(options, aether_tls_before=False))
    assert "The cluster was down for" in result.text
    lab.speak(secret)
    try:
        back(lab)
        assert not lab.enabled("n4")
        assert len({lab.release(h) for h in THREE}) == 1 and lab.release("n1") not in before
        assert [lab.pool.exec(h, "cat", "/root/nodes").stdout.strip() for h in FIVE] == ["0"] * 5
        again = lab.play("full_restart", FIVE, given=options)
        assert again.changed == 0 and "Nothing needs to change." in again.text, again.tail()
    finally:
        lab.speak()


@pytest.mark.fault("known beforehand", "a full restart: the name is not typed, or what would be lost is not given", play=(0, 1, 2))
@pytest.mark.fault("a full restart", "somebody changes the cluster between the save and the stop", play=3)
def test_what_is_refused_before_the_first_stop(full):
    lab, starts = full, {h: full.started(h) for h in THREE}
    lab.request("POST", "n1", "/api/config", json.dumps({"key": "my.key", "value": "word"}))
    for sentence, variables in (
        ("was not typed. Without a terminal, confirm with -e aether_yes=true", {"aether_yes": False}),
        ("The API shows only the slices of the blueprint org.example:shop:1.0.0", {"aether_blueprint_files": []}),
        ("my.key", {}),
    ):
        result = lab.play("full_restart", THREE, ok=False, given=given(lab, **variables))
        assert sentence in result.text, result.tail()
        assert {h: lab.started(h) for h in THREE} == starts

    def change(_process):
        lab.request("POST", "n1", "/api/thresholds", json.dumps({"metric": "cpu.usage", "warning": 0.1, "critical": 0.2}))

    complete = given(lab, aether_overrides={"my.key": "word"})
    result = lab.play_until("full_restart", THREE, "PLAY [Stop every node", change, given=complete)
    assert result.code != 0 and "No node was stopped. The cluster changed after the save" in result.text, result.tail()
    assert {h: lab.started(h) for h in THREE} == starts
    lab.was = whole(lab, "n1")
    lab.play("full_restart", THREE, given=complete)
    back(lab)
    assert "my.key" in lab.get("n3", "/api/config/overrides")


@pytest.mark.fault("a full restart", "SIGKILL of the controller while the state comes back", play=0)
def test_the_controller_is_killed_and_the_same_command_continues(full):
    lab = full
    lab.play_until("full_restart", THREE, "Restore the state and wait", kill, given=given(lab))
    lab.play("full_restart", THREE, given=given(lab))
    back(lab)


@pytest.fixture
def keepers(full):
    """Keepers run on the hosts."""
    full.play("keeper", THREE, aether_keeper=True)
    yield
    for host in THREE:
        full.pool.exec(host, "sh", "-c", "systemctl disable --now aether-keeper; rm -rf /var/lib/aether-state /var/lib/private/aether-state", check=False)


@pytest.mark.fault("a full restart", "the controller is lost with its disk while all nodes are stopped; another one finishes", play=0)
def test_another_controller_finishes(full, keepers):
    """Nothing is left but what the hosts have."""
    lab = full
    lab.play_until("full_restart", THREE, "Change the member", kill, given=given(lab), aether_keeper=True)
    refused = lab.play("site", THREE, ok=False, aether_keeper=True)
    assert "Run full_restart with the same options" in refused.text, refused.tail()
    lab.play("full_restart", THREE, given=given(lab, aether_blueprint_files=[]), aether_keeper=True)
    back(lab)
    assert "full-restart" not in lab.pool.exec("n1", "ls", "/var/lib/aether-state/").stdout
    for host in THREE:  # the members look there first
        lab.pool.exec(host, "test", "-s", "/var/lib/aether/repository/org/example/cart/1.0.0/cart-1.0.0.jar")


@pytest.mark.fault("a full restart", "a node does not come back: the others are started without it", play=0)
def test_a_node_that_does_not_come_back_is_removed(full_five):
    lab = full_five
    lab.switch("n5", boot_delay=100000)
    daring = given(lab, aether_scratch_node=False, aether_go_back=False)
    result = lab.play("full_restart", FIVE, ok=False, given=dict(daring, aether_sync_attempts=1, aether_ready_timeout=5))
    assert "[not_restarted]" in result.text, result.tail()
    lab.play("full_restart", FIVE, given=given(lab, aether_remove="n4,n5"))
    back(lab)


@pytest.mark.fault("known beforehand", "the majority is lost for good, two of five hosts are dead", play=1)
def test_a_lost_majority_is_recovered(full_five):
    lab = full_five
    healthy = lab.play("recover", FIVE, ok=False, given=given(lab))
    assert "The cluster has its majority" in healthy.text, healthy.tail()
    for host in THREE:
        lab.switch_now(host, time_factor=1.0, overlooks_lost_majority=True)  # else they hide the state before a slow machine has saved it
    for host in ("n4", "n5"):
        lab.pool.kill(host)
    lab.pool.exec("n3", "sh", "-c", "systemctl kill --signal=KILL aether; systemctl stop aether")
    gone = given(lab, aether_remove="n4,n5", aether_remove_dead=True)

    def notice_the_loss(_process):
        for host in ("n1", "n2"):
            lab.switch_now(host, overlooks_lost_majority=False)

    result = lab.play_until("recover", FIVE, "Copy the saved state to the hosts", notice_the_loss, given=gone)
    assert result.code == 0, result.tail()
    assert "does not answer" in result.text and "The cluster was down for" in result.text
    assert {h: whole(lab, h) for h in THREE} == {h: lab.was for h in THREE} and lab.lists(THREE) == {h: THREE for h in THREE}


@pytest.mark.fault("a saved state is restored", "the cluster has newer state", play=1)
def test_newer_state_is_refused_with_the_difference(full):
    lab = full
    lab.play("save_state", THREE, given=given(lab))
    (path,) = (str(p) for p in states(lab).iterdir())
    lab.request("POST", "n1", "/api/scale", json.dumps({"artifact": CART, "instances": 2}))
    lab.request("POST", "n1", "/api/thresholds", json.dumps({"metric": "cpu.usage", "warning": 0.1, "critical": 0.2}))
    result = lab.play("restore_state", THREE, ok=False, given=given(lab, aether_state_path=path))
    assert "instances of %s: 2, not 3" % CART in result.text and "threshold cpu.usage: 0.1/0.2, not 0.6/0.85" in result.text, result.tail()
    assert whole(lab, "n1")["counts"][CART][0] == 2
    lab.play("restore_state", THREE, given=given(lab, aether_state_path=path, aether_state_overwrite=True))
    assert lab.play("restore_state", THREE, given=given(lab, aether_state_path=path)).changed == 0
    shutil.rmtree(states(lab))
    back(lab)
