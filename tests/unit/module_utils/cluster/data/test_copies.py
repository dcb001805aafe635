# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The judgement of copies: which faults there are, whose stop they forbid, and what time shows."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.data.copies import (
    AT_RISK,
    BEHIND,
    DAMAGED,
    GOOD,
    NEW,
    STOPPED,
    STUCK,
    Copies,
    Copy,
    Partition,
    names_of_streams,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.data import copy_watch

MEMBERS = frozenset(["n1", "n2", "n3"])
OLD = dict.fromkeys(MEMBERS, 3600)


def partition(*states, number=0, offset=0, records=10, **fields):
    """n1 is the owner. ``states``: of the copies on n1, n2 and so on."""
    held = tuple(Copy(f"n{n}", f"n{n}-1", state, offset) for n, state in enumerate(states, 1))
    return Partition("entity:orders", number, "n1", held, records=records, **fields)


def copies(*partitions):
    return Copies(partitions, MEMBERS)


def codes(findings):
    return [finding.code for finding in findings]


def test_names_are_those_that_users_know():
    streams = ["entity:orders", "shop:events:1.0.0", "topic:shop:mail:1.0.0"]
    expected = ["the keyspace orders", "the stream events", "the topic mail"]
    assert names_of_streams([*streams, "topic:shop:mail:1.0.0.dlq"]) == expected


@pytest.mark.parametrize("whole", [copies(), copies(partition(GOOD, GOOD, GOOD))])
def test_whole_copies_allow_each_stop(whole):
    assert whole.findings() == whole.blocking_stop_of("n1") == whole.curable_members == []


@pytest.mark.parametrize(
    ("faulty", "code"),
    [
        (copies(partition(GOOD, GOOD)), "copy_missing"),
        (copies(partition(GOOD, GOOD, BEHIND)), "copy_missing"),
        (copies(partition(GOOD, GOOD, NEW)), "copy_missing"),
        (copies(partition(GOOD, GOOD, AT_RISK)), "copy_missing"),
        (copies(partition(GOOD, GOOD, DAMAGED)), "copy_damaged"),
        (copies(partition(trouble="it has no owner yet")), "data_not_served"),
        (Copies(unread="no member answers."), "copies_unread"),
    ],
)
def test_each_fault_forbids_the_stop_of_a_good_copy(faulty, code):
    assert codes(faulty.findings()) == codes(faulty.blocking_stop_of("n2")) == [code]


def test_a_restart_cures_the_only_damaged_copy():
    damaged = copies(*(partition(GOOD, GOOD, DAMAGED, number=number) for number in (2, 5)))
    (finding,) = damaged.findings()
    assert finding.problem.startswith("Partitions 2, 5 of the keyspace orders: the copy on n3")
    assert damaged.blocking_stop_of("n3") == []
    assert damaged.curable_members == ["n3"]


@pytest.mark.parametrize(
    "partitions",
    [
        [partition(GOOD, DAMAGED, DAMAGED)],
        [partition(GOOD, DAMAGED, wanted=2)],
        [partition(GOOD, DAMAGED, GOOD), partition(GOOD, GOOD, BEHIND, number=1)],
    ],
)
def test_no_restart_cures_a_copy_while_others_are_in_doubt(partitions):
    damaged = copies(*partitions)
    assert damaged.blocking_stop_of("n2")
    assert damaged.curable_members == []


def test_a_dead_member_may_start_again():
    assert Copies((partition(GOOD, GOOD),), MEMBERS - {"n3"}).blocking_stop_of("n3") == []


@pytest.mark.parametrize(
    ("partitions", "curable"),
    [
        ([partition(STOPPED, GOOD, GOOD)], ["n1"]),
        ([partition(STOPPED, GOOD, BEHIND)], ["n1"]),
        ([partition(GOOD, STOPPED, BEHIND)], []),
        ([partition(STOPPED, GOOD, DAMAGED)], []),
        ([partition(GOOD, STOPPED, STOPPED)], ["n2", "n3"]),
        ([partition(STOPPED, STOPPED, STOPPED)], []),
        ([partition(GOOD, STOPPED, wanted=2)], ["n2"]),
        ([partition(STOPPED, wanted=1)], []),
        ([partition(GOOD, GOOD, wanted=2, leftovers=("n3",))], ["n3"]),
        ([partition(GOOD, GOOD, STUCK), partition(GOOD, GOOD, GOOD)], ["n3"]),
        ([partition(GOOD, GOOD, STUCK), partition(GOOD, STUCK, GOOD)], ["n2", "n3"]),
        ([partition(GOOD, GOOD, STUCK), partition(GOOD, STUCK, STUCK)], ["n3"]),
        ([partition(GOOD, GOOD, STUCK), partition(GOOD, BEHIND, GOOD)], []),
        ([partition(GOOD, GOOD, STOPPED), partition(trouble="it has no owner yet")], []),
    ],
)
def test_a_faulty_member_may_restart_if_the_other_copies_allow_it(partitions, curable):
    faulty = copies(*partitions)
    assert faulty.curable_members == curable
    assert not any(map(faulty.blocking_stop_of, curable))


@pytest.mark.parametrize("records", [0, 10])
def test_the_last_copy_does_not_stop(records):
    single = copies(partition(GOOD, wanted=1, records=records))
    assert single.findings() == single.blocking_stop_of("n2") == []
    assert codes(single.blocking_stop_of("n1")) == ["last_copy"]


def state_on_n3(history, now, state, uptimes=OLD, **fields):
    judged = history.judged(copies(partition(GOOD, GOOD, state, **fields)), uptimes, now)
    return judged.partitions[0].copies[2].state


@pytest.mark.parametrize(("offset", "state"), [(0, DAMAGED), (1, BEHIND)])
def test_a_copy_is_damaged_if_it_makes_no_progress(offset, state):
    history = copy_watch.CopyHistory()
    assert state_on_n3(history, 0, BEHIND) == BEHIND
    assert state_on_n3(history, copy_watch.STALLED, BEHIND, offset=offset) == state


def test_a_long_download_is_no_damage_where_the_files_can_be_read():
    history = copy_watch.CopyHistory()
    proven = Partition("entity:orders", 0, "n1", (Copy("n3", "n3-1", BEHIND, is_proven=True),))
    moments = (0, copy_watch.STALLED, copy_watch.LONGEST_DOWNLOAD)
    polls = [history.judged(copies(proven), OLD, now).partitions[0] for now in moments]
    assert [poll.copies[0].state for poll in polls] == [BEHIND, BEHIND, STUCK]


@pytest.mark.parametrize(("records", "state"), [(10, GOOD), (11, NEW)])
def test_a_new_copy_is_on_probation_if_its_partition_is_written(records, state):
    history = copy_watch.CopyHistory()
    state_on_n3(history, 0, BEHIND)
    assert state_on_n3(history, 1, GOOD, records=records) == state
    assert state_on_n3(history, 1 + copy_watch.PROBATION, GOOD, records=12) == GOOD


@pytest.mark.parametrize(("uptime", "state"), [(10, NEW), (3600, GOOD)])
def test_a_new_watch_knows_a_new_copy_by_its_member(uptime, state):
    history = copy_watch.CopyHistory()
    state_on_n3(history, 0, GOOD, {**OLD, "n3": uptime})
    assert state_on_n3(history, 1, GOOD, records=11) == state
