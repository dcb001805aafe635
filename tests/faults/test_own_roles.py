# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's playbook with the roles only: from their folder, without our ansible.cfg and callbacks.

The tests are the life of one cluster, in this order.
"""

from __future__ import annotations

import json
import re

import hosts as sandbox
import pytest
import yaml
from environments import CORES, core
from lab import Lab
from lab_rc4 import Rc4Lab
from role_examples import example_of
from support.plays.windows import CLOSED

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
# For speed only. The Molecule scenario roles runs without pipelining.
CONFIG = "[defaults]\nhost_key_checking = false\ninternal_poll_interval = 0.01\npipelining = true\n"
ROLES = "pragmatica.aether.aether_"


@pytest.fixture(scope="module", params=["installed", min(CORES)])
def lab(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("roles")
    (folder / "ansible.cfg").write_text(CONFIG)
    pool = "t-roles-old" if request.param in CORES else "t-roles"
    with Lab(pool, FIVE, folder, time_factor=0.2, formation="ok") as made:
        made.more = {"ANSIBLE_CONFIG": str(folder / "ansible.cfg")}
        made.variables = {"aether_keeper": True, "aether_yes": True, "aether_trial_seconds": 1}
        if request.param in CORES:
            made.playbook = str(core(request.param).path / "bin" / "ansible-playbook")
        yield made


@pytest.fixture
def watched(lab):
    with lab.witness(baseline=THREE) as witness:
        yield
    lab.judge(witness)


def saved(lab, plays):
    (lab.folder / "own.yml").write_text(json.dumps([{"gather_facts": False, **p} for p in plays]))
    return str(lab.folder / "own")


def roll(lab, **keywords):
    return saved(lab, [{**example_of("aether_roll")[0], **keywords}])


def started(lab):
    return [lab.started(host) for host in THREE]


def steps(result):
    return re.findall(r"Starting step \d+ of \d+: (.*)", result.output)


def heaps(lab):
    commands = (lab.pool.exec(host, "systemctl", "cat", "aether").stdout for host in THREE)
    return [re.search(r"-Xmx(\w+)", command)[1] for command in commands]


def hosts_where(lab, *command):
    return [host for host in FIVE if lab.pool.exec(host, *command, check=False).returncode == 0]


def locked(lab):
    return hosts_where(lab, "test", "-s", "/run/aether.lock")


def keepers(lab):
    return hosts_where(lab, "systemctl", "is-active", "aether-keeper")


def test_a_dry_run_on_new_hosts_writes_nothing(lab):
    assert "n3 starts" in lab.play(roll(lab), THREE, "--check", "--diff").text
    assert hosts_where(lab, "test", "-e", "/opt/aether") == []


def test_it_forms_a_cluster(lab):
    lab.play(roll(lab), THREE)
    assert lab.lists(THREE) == dict.fromkeys(THREE, THREE)
    assert (keepers(lab), locked(lab)) == (THREE, [])
    lab.fill(THREE)


def test_a_second_run_changes_nothing(lab):
    before = started(lab)
    assert lab.play(roll(lab), THREE).changes == []
    assert (started(lab), locked(lab)) == (before, [])


def test_a_drain_stays_also_with_tags(lab):
    def drain(**options):
        lab.play(lab.play_of([{ROLES + "drain": {"name": "n2", **options}}], "n2"), THREE)

    drain(make_room=True)
    tagged = [{"role": ROLES + "roll", "tags": ["cluster"]}]
    result = lab.play(roll(lab, roles=tagged), THREE, "--tags", "cluster", ok=None)
    states = {entry["nodeId"]: entry["state"] for entry in lab.get("n1", "/api/nodes/lifecycle")}
    drain(state="active")
    assert result.code == 0 and "3 of 3 healthy" in result.text, result.tail()
    assert (result.changes, locked(lab)) == ([], [])
    assert states["n2"] != "ON_DUTY"


def test_a_dry_run_shows_the_difference(lab):
    result = lab.play(roll(lab, vars={"aether_heap": "144m"}), THREE, "--check", "--diff")
    assert len(re.findall(r"^\+ExecStart=.*-Xmx144m", result.output, re.M)) == 3
    assert heaps(lab) == ["128m"] * 3


@pytest.mark.parametrize("serial", [2, 0])
def test_a_batch_of_several_hosts_is_refused(lab, serial):
    before = started(lab)
    result = lab.play(roll(lab, serial=serial), THREE, ok=False, aether_heap="144m")
    assert "[not_serial]" in result.text, result.tail()
    assert (started(lab), locked(lab)) == (before, [])


def test_an_unreachable_host_stops_it_before_any_change(lab):
    before = started(lab)
    closed = lab.of_hosts(n3={"ansible_port": 9})
    result = lab.play(roll(lab), THREE, *closed, ok=False, aether_heap="144m")
    assert "n3 failed or is unreachable" in result.text, result.tail()
    assert (started(lab), locked(lab)) == (before, [])


def test_it_stops_where_ansible_would_go_on_after_a_lost_host(lab, watched):
    before = started(lab)
    lose = {"ping": {}, "vars": {"ansible_port": 9}, "when": "inventory_hostname == 'n2'"}
    playbook = roll(lab, any_errors_fatal=True, pre_tasks=[lose])
    lab.play(playbook, THREE, *lab.of_hosts(n3={"aether_heap": "144m"}), ok=False)
    assert started(lab) == before


def test_a_node_that_does_not_come_back_stops_it(lab, watched):
    lab.variables["aether_heap"] = "144m"
    before = started(lab)
    broken = lab.of_hosts(n2={"aether_java_options": ["-XX:+NoSuchOption"]})
    result = lab.play(roll(lab), THREE, *broken, ok=False)
    assert "n2 has its previous configuration" in result.text, result.tail()
    assert heaps(lab) == ["144m", "128m", "128m"]
    assert (lab.started("n3"), locked(lab)) == (before[2], [])


def test_it_resumes_after_that_failure_and_after_ctrl_c(lab, watched):
    first = lab.started("n1")
    result = lab.play_until(roll(lab), THREE, "Starting step 2 of 2: restart n3", lab.interrupt)
    assert result.code != 0
    assert steps(lab.play(roll(lab), THREE)) == ["restart n3"]
    assert (heaps(lab), lab.started("n1"), locked(lab)) == (["144m"] * 3, first, [])


def test_a_new_jar_rolls_between_the_users_own_tasks(lab, watched):
    old = lab.release("n1")
    lab.variables["aether_jar"] = str(sandbox.jar("other"))
    note = [{"shell": "basename $(readlink /opt/aether/current) >> /root/seen"}]
    result = lab.play(roll(lab, pre_tasks=note, post_tasks=note), THREE, aether_graceful=True)
    assert steps(result) == ["restart n1", "restart n2", "restart n3"]
    assert lab.release("n1") != old
    for host in THREE:
        assert lab.pool.exec(host, "cat", "/root/seen").stdout.split() == [old, lab.release("n1")]


def test_a_node_that_the_users_task_has_stopped_is_started(lab, watched):
    stop = {"command": "systemctl stop aether", "when": "inventory_hostname == 'n2'"}
    tasks = [stop, {"include_role": {"name": ROLES + "roll"}}]
    assert steps(lab.play(roll(lab, roles=[], tasks=tasks), THREE)) == ["start n2"]
    assert lab.has_state("n2")


def test_a_closed_window_ends_well(lab):
    before = started(lab)
    playbook = roll(lab, roles=[], tasks=[{"import_role": {"name": ROLES + "roll"}}])
    result = lab.play(playbook, THREE, aether_window=CLOSED, aether_heap="160m")
    assert "Left to do: n1, n2, n3" in result.text
    assert (started(lab), locked(lab)) == (before, [])


def test_service_writes_files_and_starts_nothing(lab):
    before = started(lab)
    result = lab.play(saved(lab, example_of("aether_service")), [*THREE, "n4"])
    of_members = {done.rpartition(": ")[0] for done in result.changes if not done.endswith(": n4")}
    assert of_members == {ROLES + "service : Close the ports to strangers"}  # they admit n4
    assert result.recap["n4"]["changed"]
    assert "--node-id=n4" in lab.pool.exec("n4", "systemctl", "cat", "aether").stdout
    assert (started(lab), lab.runs("n4"), lab.enabled("n4")) == (before, False, False)


def test_a_setting_that_differs_between_two_plays_is_refused(lab):
    before = started(lab)
    plan, change = example_of("aether_plan")
    change["vars"] = {"aether_heap": "176m"}
    playbook = saved(lab, [{**plan, "vars": {"aether_heap": "160m"}}, change])
    assert "aether_heap differs between" in lab.play(playbook, THREE, ok=False).text
    assert (started(lab), locked(lab)) == (before, [])


def test_it_grows_with_the_two_plays_that_the_refusal_prints(lab, watched):
    before = started(lab)
    result = lab.play(roll(lab), FIVE, ok=False)
    assert "[unsafe_order]" in result.text, result.tail()
    assert (started(lab), locked(lab)) == (before, [])
    message = json.loads(re.findall(r"FAILED! => (.*)", result.output)[-1])["msg"]
    lab.play(saved(lab, yaml.safe_load(message.partition("\n")[2])), FIVE)
    assert lab.lists(FIVE) == dict.fromkeys(FIVE, FIVE)
    assert (keepers(lab), locked(lab)) == (FIVE, [])


def test_it_shrinks_with_the_same_plays(lab, watched):
    lab.play(saved(lab, example_of("aether_plan")), FIVE, "-e", "aether_remove=n5,n4")
    assert lab.lists(THREE) == dict.fromkeys(THREE, THREE)
    assert [host for host in FIVE if lab.runs(host)] == THREE
    assert (keepers(lab), locked(lab), lab.active("n1")) == (THREE, [], 5)


def test_it_brings_back_a_lost_majority(lab):
    for host in ("n2", "n3"):
        lab.pool.exec(host, "systemctl", "stop", "aether-keeper", "aether")
    assert steps(lab.play(roll(lab), THREE)) == ["start n2", "start n3"]
    assert all(map(lab.has_state, THREE))


def test_it_restores_the_state_after_all_nodes_have_stopped(lab):
    for host in THREE:
        lab.pool.exec(host, "systemctl", "stop", "aether-keeper")
    for host in THREE:
        lab.pool.exec(host, "systemctl", "stop", "aether")
    lab.play(roll(lab), THREE)
    assert lab.active("n1") == 5


def test_the_roles_form_grow_and_roll_a_cluster_of_rc4(tmp_path):
    """A member that restarts has 120 s for its seat."""
    (tmp_path / "hook.yml").write_text('- debug: {msg: "{{ aether_ready_timeout }} s to join"}')
    with Rc4Lab("t-roles-rc4", FIVE, tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play(roll(lab), THREE)
        assert lab.is_cluster(THREE)
        other_heap = lab.of_hosts(n2={"aether_heap": "144m"})
        result = lab.play(roll(lab), THREE, *other_heap, aether_before_member="hook.yml")
        assert steps(result) == ["restart n2"] and "120 s to join" in result.text
        assert lab.is_cluster(THREE)

        before = lab.node_ids(THREE)
        lab.play(roll(lab), FIVE, *other_heap)
        assert lab.is_cluster(FIVE) and lab.node_ids(THREE) == before
