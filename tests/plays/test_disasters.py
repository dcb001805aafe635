# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One cluster with README's settings lives through disasters, and keeps its newest application.

The tests follow each other. A remedy is always a command that a playbook has printed.
"""

import json
import os
import signal

import pytest
from lab_rc4 import ROUTE, SHOP, Rc4Lab
from support.files.slice_jars import slice_jar

FIVE = ["n1", "n2", "n3", "n4", "n5"]
THREE = FIVE[:3]
SPARE = FIVE[3:]
RECOVERED = ["n1", *SPARE]
NEWEST = "org.example:cart:1.1.0"
KEPT_VERSIONS = 2


@pytest.fixture(scope="module", params=["april", pytest.param("rc4", marks=pytest.mark.slow)])
def lab(request, tmp_path_factory):
    with Rc4Lab(f"t-dis-{request.param}", FIVE, tmp_path_factory.mktemp("disasters"), 0.2) as made:
        made.is_april = request.param == "april"
        made.variables.update(aether_slice_instances="80%", aether_keeper_versions=KEPT_VERSIONS)
        if made.is_april:
            made.jar = made.april
            made.variables.update(aether_cluster_secret="", aether_graceful=True)
        made.play("site", FIVE)
        deploy(made, FIVE, "org.example:cart:1.0.0")
        yield made


def deploy(lab, hosts, artifact):
    (lab.folder / "shop.toml").write_text(SHOP % (artifact, 3))
    jar = lab.folder / f"cart-{artifact.rpartition(':')[2]}.jar"
    slice_jar(jar, artifact, routes=[("GET", ROUTE, "public")])
    given = {"aether_blueprint": "shop.toml", "aether_deploy_allow": "no_check_path"}
    lab.play("deploy", hosts, given=given)
    lab.wait(lambda: all(has_saved_result(lab, host, artifact) for host in hosts), "saved states")


def has_saved_result(lab, host, artifact):
    """A keeper may also save the moment in which a copy of the previous version still serves."""
    newest = 'cat "$(ls -t /var/lib/aether-state/*/state.json | head -n 1)"'
    state = lab.pool.exec(host, "sh", "-c", newest, check=False).stdout
    return artifact in state and "cart-former" not in state


def api(lab, path):
    return f"/api{'' if lab.is_april else '/v1'}/{path}"


def follow(lab, command):
    playbook, *options = command
    return lab.play(playbook, RECOVERED, *options)


def assert_newest_runs(lab):
    slices = lab.get("n1", api(lab, "slices"))["slices"]
    assert {each["artifact"]: each["targetInstances"] for each in slices} == {NEWEST: 3}
    assert lab.serves(RECOVERED)
    lab.wait(lambda: lab.has_saved(NEWEST, *RECOVERED), "the keepers to save the state")
    status = lab.play("status", RECOVERED)
    assert "Needs attention" not in status.text, status.tail()


def lose_all_but_the_disk_of_n1(lab, node_starts):
    lab.pool.exec("n1", "systemctl", "stop", "aether")
    for host in SPARE:
        lab.reinstall(host)
    if node_starts and lab.is_april:
        lab.pool.exec("n1", "systemctl", "start", "--no-block", "aether")
        lab.wait(lambda: lab.get("n1", "/health/live"), "n1 to answer", 150)


def test_a_removal_saves_only_its_result(lab):
    given = {"aether_remove": "n5,n4"}
    if not lab.is_april:  # it lowers no count on the way
        lab.play("remove_node", FIVE, given=given)
        assert lab.is_cluster(THREE)
        return
    before = lab.saved_versions("n1")[-1]
    backups = []

    def back_up(removal):
        os.kill(removal.pid, signal.SIGSTOP)
        try:
            backups.append(lab.play("save_state", FIVE))
        finally:
            os.kill(removal.pid, signal.SIGCONT)

    removed = lab.play_until("remove_node", FIVE, "Step 1 of 5 done", back_up, given=given)
    assert removed.code == 0, removed.tail()
    assert "A change is under way" in backups[0].text
    lab.wait(lambda: lab.has_saved('"org.example:cart:1.0.0": 3', *THREE), "the new count")
    for host in THREE:
        assert lab.saved_versions(host)[-1] - before <= 3
        assert not lab.has_saved('"org.example:cart:1.0.0": 2', host)


def test_a_graceful_restart_saves_nothing(lab):
    before = [lab.saved_versions(host)[-1] for host in THREE]
    restarted = lab.play("rolling_restart", THREE)
    assert ("Lowered until the drains are over" in restarted.text) is lab.is_april
    assert "Needs attention" not in lab.play("status", THREE).text
    assert [lab.saved_versions(host)[-1] for host in THREE] == before


def test_removed_hosts_do_not_outvote_the_survivor(lab):
    deploy(lab, THREE, NEWEST)
    lab.pool.kill("n2")
    lab.pool.kill("n3")
    if not lab.is_april:
        lab.pool.exec("n1", "systemctl", "stop", "aether")
    recovered = lab.play("recover", RECOVERED, given={"aether_confirm_dead": "n2,n3"})
    assert "on n1, with cart 1.1.0" in recovered.text
    assert "run the playbook again" not in recovered.text
    assert_newest_runs(lab)


def test_the_printed_commands_finish_an_interrupted_recovery(lab):
    lose_all_but_the_disk_of_n1(lab, node_starts=True)
    moment = "Step 2 of 3 done" if lab.is_april else "Choose the saved state for a cluster"
    assert lab.play_until("recover", RECOVERED, moment, lab.interrupt).code != 0
    code = "[interrupted]" if lab.is_april else "[lost_state]"
    for playbook in ("save_state", "site"):
        refused = lab.play(playbook, RECOVERED, ok=False)
        assert code in refused.text, refused.tail()
        assert "full_restart" not in refused.text.partition("fatal:")[2].partition(code)[0]
    command = lab.play("status", RECOVERED).commands[0]
    assert command[0] == ("recover" if lab.is_april else "restore_state")
    follow(lab, command)
    assert_newest_runs(lab)


def test_the_only_backup_outlasts_an_empty_start(lab):
    lose_all_but_the_disk_of_n1(lab, node_starts=True)
    formed = lab.play("site", RECOVERED, ok=False)
    assert "[lost_state]" in formed.text, formed.tail()
    for change in range(1, 2 * KEPT_VERSIONS + 1):
        warning = f"0.3{change}"
        threshold = {"metric": "cpu.usage", "warning": float(warning), "critical": 0.9}
        lab.request("POST", "n1", api(lab, "thresholds"), json.dumps(threshold))
        lab.wait(lambda warning=warning: lab.has_saved(warning, "n1"), "the keeper to save it")
    assert not lab.has_saved("0.31", "n1")
    restore, discard = formed.commands
    assert lab.play("status", RECOVERED).commands == [restore, discard]
    assert restore in lab.play("restore_state", RECOVERED, ok=False).commands
    follow(lab, restore)
    assert_newest_runs(lab)


def test_full_restart_also_finishes_a_recovery(lab):
    if not lab.is_april:
        pytest.skip("a recovery of rc4 stops no node, and leaves no note")
    lose_all_but_the_disk_of_n1(lab, node_starts=True)
    assert lab.play_until("recover", RECOVERED, "Step 2 of 3 done", lab.interrupt).code != 0
    lab.play("full_restart", RECOVERED)
    assert_newest_runs(lab)


def test_a_discarded_state_is_not_reported_again(lab):
    lose_all_but_the_disk_of_n1(lab, node_starts=False)
    _restore, discard = lab.play("site", RECOVERED, ok=False).commands
    follow(lab, discard)
    lab.wait(lambda: all(map(lab.saved_versions, SPARE)), "the keepers to save the empty state")
    again = lab.play("site", RECOVERED)
    assert "Needs attention" not in again.text, again.tail()
    assert not lab.get("n1", api(lab, "slices")).get("slices")
