# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A drain is finished by any controller, also if the one that began it is gone."""

from __future__ import annotations

import json
import shutil

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    host_notes,
    intents,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import drain
from simnode.testing import SimCluster
from support.hosts.disks import LocalDisks, run

NODES, URLS = ["n1", "n2", "n3"], ["http://n1:8080"]
RESTORE = {"org.example:cart:1.0.0": {"from": 3, "to": 2}}


@pytest.fixture
def disks(tmp_path):
    return LocalDisks(tmp_path, NODES)


@pytest.fixture
def controller(tmp_path, disks):
    """A run on the controller of this name."""

    def start(name, hosts=True):
        notes = host_notes.HostNotes(disks, lambda: NODES) if hosts else None
        return intents.Intents(str(tmp_path / name), URLS, hosts=notes)

    return start


def begin(run_on):
    return run_on.store(run_on.make("n2", RESTORE, hold=False))


def test_another_controller_puts_the_node_back_on_duty(tmp_path, disks):
    with SimCluster(3) as cluster:
        cluster.start_all()
        run(drain, cluster, disks, name="n2", hold=False, intent_path=str(tmp_path / "job"))
        shutil.rmtree(tmp_path / "job")
        later = {"state": "settled", "intent_path": str(tmp_path / "next")}
        assert "n2 would be put back" in run(drain, cluster, disks, check_mode=True, **later)["msg"]
        assert "n2 is back on duty" in run(drain, cluster, disks, **later)["msg"]
        assert run(drain, cluster, disks, **later)["abandoned"] == []


def test_a_host_that_was_away_brings_no_drain_back(controller, disks):
    begin(controller("one"))
    disks.down = {"n3"}
    controller("two").drop("n2")
    disks.down = {"n1"}
    assert controller("three").all() == []


def test_the_first_controller_learns_that_another_has_ended_the_drain(controller, tmp_path):
    begin(controller("one"))
    controller("two").drop("n2")
    assert controller("one").all() == []
    controller("one").remove_ended()
    assert list((tmp_path / "one").iterdir()) == []


def test_a_clock_that_is_behind_does_not_hide_a_drain(controller, monkeypatch):
    begin(controller("one"))
    controller("one").drop("n2")
    monkeypatch.setattr(intents.time, "time", lambda: 1000.0)
    begin(controller("two"))
    assert controller("three").get("n2")["restore"] == RESTORE


def test_a_note_that_only_the_controller_has_is_read(controller):
    begin(controller("one", hosts=False))
    assert controller("one").get("n2")["restore"] == RESTORE
    assert controller("two").all() == []


def test_a_controller_needs_no_folder_if_the_hosts_take_the_note(controller, disks, tmp_path):
    (tmp_path / "file").touch()
    with controller("file").locked("n2"):
        assert begin(controller("file"))
    controller("file").drop("n2")
    disks.down = set(NODES)
    with pytest.raises(AetherError, match="cannot be written"):
        begin(controller("file"))


def test_a_note_that_most_hosts_lack_is_reported(controller, disks):
    disks.down = {"n1", "n2"}
    assert not begin(controller("one"))


def test_an_end_that_the_hosts_do_not_take_is_a_failure(controller, disks):
    one = controller("one")
    begin(one)
    disks.down = set(NODES)
    with pytest.raises(AetherError, match="cannot be noted on the hosts"):
        one.drop("n2")


@pytest.mark.parametrize(
    "text", ["{", "[]", json.dumps({"node": "n2", "phase": "x", "written": 9})]
)
def test_the_others_make_up_for_a_damaged_note(controller, tmp_path, text):
    begin(controller("one"))
    (tmp_path / "hosts/n1/drains/n2.json").write_text(text + "\n")
    assert controller("two").get("n2")["restore"] == RESTORE


def test_inspected_hosts_are_not_asked_and_later_tasks_see_what_the_run_has_noted(disks, tmp_path):
    earlier, note = {"node": "n3"}, {"node": "n1"}
    disks.drain_notes = {"n1": [json.dumps(earlier)], "n2": [], "n3": []}
    first, later = (host_notes.HostNotes(disks, lambda: NODES, tmp_path) for _task in range(2))
    first.write(note)
    disks.down = set(NODES)
    assert later.read() == [note, earlier]


def test_two_clusters_of_a_run_do_not_share_their_notes(disks, tmp_path):
    disks.drain_notes = dict.fromkeys(NODES, ())
    host_notes.HostNotes(disks, lambda: NODES, tmp_path).write({"node": "n1"})
    disks.cluster = "green"
    assert host_notes.HostNotes(disks, lambda: NODES, tmp_path).read() == []


@pytest.mark.parametrize(
    ("restore", "hold", "down", "holders"),
    [
        ({}, False, set(), ["n2"]),
        ({}, False, {"n2"}, ["n1", "n3"]),
        ({}, True, set(), ["n1", "n2", "n3"]),
        (RESTORE, False, set(), ["n1", "n2", "n3"]),
    ],
)
def test_a_note_goes_to_other_hosts_if_it_matters_without_its_own(
    controller, disks, restore, hold, down, holders
):
    disks.down, one = down, controller("one")
    assert one.store(one.make("n2", restore, hold))
    assert controller("two").get("n2")["restore"] == restore
    controller("two").drop("n2")
    assert [node for node in NODES if disks.folders[node].read_drains()] == holders
    assert controller("three").all() == []
