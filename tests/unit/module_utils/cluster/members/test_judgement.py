# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each way in which a member with a seat answers wrongly."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.data import copies as data
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import (
    judgement,
    turns,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import (
    Processes,
    Trouble,
    View,
)

NAMES = ("app-1", "app-2", "app-3")
IDS = tuple(f"{name}-1" for name in NAMES)


def view(name, leader="app-1", dead=()):
    known = Processes(f"{name}-1", IDS, tuple(i for i in IDS if i not in dead), dead)
    return View(name, name, name, ready=True, leader=leader, cluster_size=3, processes=known)


def silent(kind):
    return View("app-3", "app-3", trouble=Trouble(kind, "no answer."))


def codes(*views, partition=None, node_id=""):
    look = Look(NAMES, views or tuple(map(view, NAMES)))
    copies = data.Copies((partition,) if partition else ())
    assert not judgement.faults_of("app-2", look, copies), "only app-3 is to blame"
    return [fault.code for fault in judgement.faults_of("app-3", look, copies, node_id)]


def partition(state=data.GOOD, offset=9, stream="entity:orders"):
    held = [data.Copy(name, f"{name}-1", offset=9) for name in NAMES]
    held[2] = replace(held[2], state=state, offset=offset)
    return data.Partition(stream, 0, "app-1", tuple(held), records=10)


@pytest.mark.parametrize(
    ("held", "expected"),
    [
        (partition(), []),
        (replace(partition(), copies=(), leftovers=("app-3",)), ["leftover_copy"]),
        (partition(data.STOPPED), ["log_stopped"]),
        (partition(data.DAMAGED), ["copy_damaged"]),
        (partition(data.STUCK), ["copy_stuck"]),
        (partition(data.BEHIND, offset=3), ["copy_behind"]),
        (partition(data.BEHIND), []),  # only a new owner does not know its offset yet
        (partition(data.BEHIND, offset=3, stream="shop:events:1.0.0"), []),
    ],
)
def test_the_faults_of_a_copy(held, expected):
    assert codes(partition=held) == expected
    needs_restart = bool(expected) and expected != ["copy_behind"]
    assert any(code in judgement.NEEDING_A_RESTART for code in expected) is needs_restart


@pytest.mark.parametrize(
    ("own", "witnesses", "node_id", "expected"),
    [
        (view("app-3"), 2, "", ["deposed"]),
        (view("app-3"), 1, "", []),
        (silent("hanging"), 2, "", ["hanging"]),
        (silent("hanging"), 2, "app-3-1", ["hanging"]),
        (silent("hanging"), 2, "app-3-2", ["no_seat"]),  # its successor, which is starting
        (silent("hanging"), 1, "", []),
        (silent("down"), 2, "", []),
        (silent("down"), 2, "app-3-1", ["hanging"]),
    ],
)
def test_a_process_that_the_majority_shows_as_dead(own, witnesses, node_id, expected):
    others = [view(name, dead=IDS[2:] if n < witnesses else ()) for n, name in enumerate(NAMES[:2])]
    assert codes(*others, own, node_id=node_id) == expected
    assert set(expected) - set(judgement.NEEDING_A_RESTART) <= {"no_seat"}


@pytest.mark.parametrize(("of_second", "expected"), [("app-1", ["deposed"]), ("app-3", [])])
def test_a_leader_whom_the_majority_no_longer_follows(of_second, expected):
    assert codes(view("app-1"), view("app-2", of_second), view("app-3", "app-3")) == expected


def test_each_cure_that_does_not_help_waits_longer():
    assert [turns.cure_delay(cures) for cures in (0, 1, 2, 3, 500)] == [8, 60, 120, 240, 3600]
