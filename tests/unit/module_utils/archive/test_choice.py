# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which copy a new cluster gets, and when a person has to agree."""

from __future__ import annotations

import random
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.choice import choose
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.declarations import (
    read_backup,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.epochs import Epoch
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.index import (
    About,
    Copy,
    Cursor,
    Index,
    Place,
)
from support.files.node_logs import EVENTS, ORDERS, PLACED, backup, declaration, folder_of

THREE = ("app-1", "app-2", "app-3")
FIVE = (*THREE, "app-4", "app-5")


def copy(end, epoch=1, stream=ORDERS, **more):
    history = (Epoch(f"o.1.1.{epoch}", 0),) if end else ()
    return Copy(Place(folder_of(stream), 0), end=end, history=history, **{"is_held": True, **more})


def index(*copies, members=THREE, stream=ORDERS, generation=1, cursors=(), **options):
    declared = read_backup(backup(declaration(stream, **options)))
    return Index(About(generation, declared, cursors, members, 1000.0), copies)


def source(choice):
    (member,) = choice.sources.values()
    return member


def test_the_later_epoch_wins_over_the_longer_log():
    copies = copy(50), copy(41, epoch=10), copy(40, epoch=9)
    assert source(choose(dict(zip(THREE, map(index, copies))))) == "app-2"


def test_a_late_host_of_an_earlier_cluster_counts_for_nothing():
    late = index(copy(900, epoch=7), generation=1)
    choice = choose({"app-1": late, "app-2": index(copy(3), generation=2), "app-3": late})
    assert (source(choice), choice.losses) == ("app-2", [])


@pytest.mark.parametrize(
    "second",
    [None, index(copy(5, has_gap=True)), replace(index(copy(5)), trouble="The disk is full.")],
)
def test_one_host_of_three_proves_nothing_and_the_refusal_names_the_partition(second):
    choice = choose({"app-1": index(copy(5)), **({"app-2": second} if second else {})})
    (sentence,) = choice.missing
    assert sentence.startswith("Partition 0 of the keyspace orders may lose")
    assert "app-2, app-3" in sentence


def test_a_new_host_does_not_stand_in_for_a_lost_one():
    assert choose({"app-1": index(copy(5)), "new-1": Index(), "new-2": Index()}).missing


def test_a_stream_with_one_confirmation_needs_every_holder():
    assert choose(dict.fromkeys(THREE[:2], index(copy(5), confirmations=1))).missing


@pytest.mark.parametrize("seed", range(60))
def test_without_a_refusal_the_chosen_copy_has_each_acknowledged_record(seed):
    """Owners change, hosts stay behind with unconfirmed ends, and some are lost."""
    rng = random.Random(seed)
    members = rng.choice([THREE, FIVE])
    confirmations = rng.choice([1, 2, 2, 3])
    acknowledged, logs = [], {}
    for epoch in range(1, rng.randint(2, 4)):
        holders = rng.sample(members, 3)
        base = list(acknowledged)
        written = [(epoch, number) for number in range(rng.randint(1, 6))]
        lengths = [rng.randint(1, len(written)) for _holder in holders]
        logs.update({holder: base + written[:n] for holder, n in zip(holders, lengths)})
        acknowledged = base + written[: sorted(lengths)[-confirmations]]
    answering = [member for member in members if rng.random() < 0.7]
    indexes = {}
    for member in answering:
        log = logs.get(member)
        copies = [copy(len(log), log[-1][0], is_held=member in holders)] if log else []
        indexes[member] = index(*copies, members=members, confirmations=confirmations)
    choice = choose(indexes)
    if len(members) - len(answering) < confirmations:
        assert not choice.missing
    if answering and not choice.missing:
        assert logs[source(choice)][: len(acknowledged)] == acknowledged


def test_a_log_without_a_declaration_is_a_loss_unless_its_stream_was_deleted():
    with_log = index(copy(5, stream=EVENTS))
    (sentence,) = choose(dict.fromkeys(THREE, with_log)).missing
    assert "the stream events" in sentence
    outdated = index(copy(5, stream=EVENTS), stream=EVENTS)
    newer = replace(index().about, declared=read_backup(backup(revision=11)))
    assert not choose({"app-1": outdated, "app-2": Index(newer), "app-3": Index(newer)}).losses


@pytest.mark.parametrize(
    "stream, repeated",
    [(EVENTS, ["The consumers of the stream events get 7 records again."]), (PLACED, [])],
)
def test_only_the_consumers_of_a_stream_get_records_again(stream, repeated):
    indexes = {
        member: index(
            copy(9, stream=stream), stream=stream, cursors=[Cursor(stream, 0, "g", n, 999)]
        )
        for member, n in zip(THREE, (2, 7, 0))
    }
    assert choose(indexes).repeated == repeated


def test_a_group_that_has_left_long_ago_holds_no_messages_back():
    cursors = [Cursor(PLACED, 0, "gone", 1, 100.0), Cursor(PLACED, 0, "mail", 8, 990.0)]
    choice = choose({"app-1": index(stream=PLACED, cursors=cursors)})
    assert choice.about.offsets_in(Place(folder_of(PLACED), 0)) == [8]
