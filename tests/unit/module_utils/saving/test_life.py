# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The newest wanted state survives whatever happens to a cluster (cluster_life.py).

The oracle only knows what the operator has deployed, and reads the hosts' files and the printed
text. It shares no code with the collection.
"""

import os
import tempfile
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import choice
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.lineage import Copy
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)
from support.clusters.cluster_life import KEPT_VERSIONS, USUAL_COUNT, Life, memory_in

pytestmark = pytest.mark.lengthy

APPS = st.sampled_from(["cart", "pay"])
PLACES = st.integers(0, 6)
STOPS = st.sampled_from(["", "", "start", "restore"])
works = precondition(lambda self: self.life.memory)
is_whole = precondition(lambda self: self.life.is_whole)
all_are_on = precondition(lambda self: all(machine.is_on for machine in self.life.members))


def pick(machines, place):
    return machines[place % len(machines)]


def copies_on(machine):
    return [memory_in(path) for path in machine.folder.glob("aether-*")]


class Operator(RuleBasedStateMachine):
    """``wanted``: the applications after the last deployment or deletion.

    ``holders``: the hosts that have saved that. ``deleted``: applications that must not return.
    """

    def __init__(self):
        super().__init__()
        self.folder = tempfile.TemporaryDirectory()
        self.life = Life(Path(self.folder.name))
        self.life.after_confirming = self.note_holder
        self.version = 0
        self.wanted = {}
        self.holders = set()
        self.deleted = set()
        self.wished_in = None
        self.outcome = None  # of the last playbook

    def teardown(self):
        self.folder.cleanup()

    # --- the oracle

    def wish(self):
        self.wanted = dict(self.life.memory.apps)
        self.wished_in = self.life.memory
        self.holders = set()

    def note_holder(self, machine):
        memory = self.life.memory
        has_unique_version = self.version in self.wanted.values() and not self.deleted
        if memory.apps == self.wanted and (memory is self.wished_in or has_unique_version):
            self.holders.add(machine)

    @property
    def is_within_reach(self):
        return any(machine.is_on and machine in self.holders for machine in self.life.members)

    @property
    def is_back(self):
        return bool(self.life.memory) and self.wanted.items() <= self.life.memory.apps.items()

    def names_it(self, text):
        return all(f"{name} {version}.0.0" in text for name, version in self.wanted.items())

    def judge(self, outcome, ran_before):
        """A cluster that ran something else before only needs a warning from site."""
        if self.is_within_reach and not self.is_back:
            assert self.names_it(outcome.text) or outcome.text.endswith("recover"), outcome.text
            assert ran_before or not outcome.has_succeeded, outcome.text

    @invariant()
    def no_host_deletes_its_copy(self):
        for machine in self.holders:
            assert any(self.wanted.items() <= copy.apps.items() for copy in copies_on(machine))

    @invariant()
    def what_was_deleted_stays_deleted(self):
        running = set(self.life.memory.apps if self.life.memory else ())
        if not self.is_within_reach:  # then an older state is all that there is
            self.deleted -= running
        assert self.deleted.isdisjoint(running)

    # --- applications

    @initialize()
    def first_deployment(self):
        self.deploy("cart")

    @works
    @rule(name=APPS, is_interrupted=st.booleans())
    def deploy(self, name, is_interrupted=False):
        """After an interruption, only one keeper sees it before the next event."""
        self.version += 1
        self.life.memory.apps[name] = self.version
        self.deleted = set()
        self.wish()
        if is_interrupted:
            self.life.keep(pick(self.life.members, self.version))
        else:
            self.life.settle()

    @precondition(lambda self: self.life.is_whole and self.is_back and self.life.memory.apps)
    @rule(place=PLACES)
    def undeploy(self, place=0):
        self.life.settle()
        name = pick(sorted(self.life.memory.apps), place)
        del self.life.memory.apps[name]
        self.deleted.add(name)
        self.wish()
        self.life.settle()

    @works
    @rule()
    def change_settings_often(self):
        for _change in range(KEPT_VERSIONS + 1):
            self.life.memory.level += 1
            self.life.settle()

    # --- members

    @is_whole
    @rule(place=PLACES, stop_at=st.sampled_from(["", "", "half-way"]))
    def resize(self, place=0, stop_at=""):
        members = list(self.life.members)
        if len(members) > 3:
            for _leaving in range(2):
                members.remove(pick(members[::-1], place))
        else:
            members += self.from_spares(2, place, members)
        self.change_members(members, stop_at)

    @is_whole
    @rule(place=PLACES, spare=PLACES)
    def replace(self, place, spare):
        old = pick(self.life.members, place)
        new = pick(self.life.spares, spare)
        new.id = old.id
        self.change_members([new if machine is old else machine for machine in self.life.members])

    def change_members(self, members, stop_at=""):
        self.life.settle()
        self.life.change_members(members, stop_at)
        self.life.settle()

    def from_spares(self, count, place, beside):
        """A host with a past keeps its id, unless a member has it."""
        chosen = []
        for _host in range(count):
            machine = pick([each for each in self.life.spares if each not in chosen], place)
            taken = {each.id for each in [*beside, *chosen]}
            if machine.id in taken:
                machine.id = min({f"n{number}" for number in range(1, 9)} - taken)
            chosen.append(machine)
        return chosen

    # --- hosts

    @rule(place=PLACES)
    def switch_off(self, place):
        self.life.switch_off(pick(self.life.members, place))

    @rule(places=st.sets(PLACES, min_size=1, max_size=3))
    def reinstall(self, places):
        for place in sorted(places):
            machine = pick(self.life.members, place)
            self.life.reinstall(machine)
            self.holders.discard(machine)

    @rule()
    def switch_on(self):
        for machine in self.life.members:
            self.life.switch_on(machine)
        self.life.settle()

    @rule(place=PLACES)
    def cut_the_power(self, place=0):
        members = self.life.members
        for machine in members:
            self.life.switch_off(machine)
        for step in range(len(members)):
            self.life.switch_on(pick(members, place + step))
            self.life.settle()
            self.what_was_deleted_stays_deleted()

    # --- playbooks that restore

    @all_are_on
    @rule(stop_at=STOPS)
    def site(self, stop_at=""):
        ran_before = bool(self.life.memory and self.life.memory.apps)
        self.finish(self.life.site(stop_at), stop_at, ran_before)

    @rule(
        survivor=PLACES, spare=PLACES, stop_at=STOPS, playbook=st.sampled_from(["recover", "site"])
    )
    def lose_most_hosts(self, survivor=0, spare=0, stop_at="", playbook="recover"):
        """Two spare hosts take their place, which may have been removed or lost before."""
        members = [pick(self.life.members, survivor)]
        members += self.from_spares(2, spare, members)
        for machine in self.life.members:
            if machine not in members:
                self.life.switch_off(machine)
        self.life.set_members(members)
        for machine in members:
            self.life.switch_on(machine)
        self.finish(getattr(self.life, playbook)(stop_at), stop_at)

    @works
    @rule(stop_at=st.sampled_from(["", "restore"]))
    def restore_state(self, stop_at=""):
        self.finish(self.life.restore_state(stop_at), stop_at)

    def finish(self, outcome, stop_at, ran_before=False):
        if not stop_at:
            self.judge(outcome, ran_before)
        self.life.settle()
        self.outcome = outcome

    @all_are_on
    @precondition(lambda self: self.is_within_reach and not self.is_back)
    @rule()
    def follow_the_printed_commands(self):
        text = self.life.status()
        for _command in range(4):
            lines = text.splitlines()
            offers = [below for above, below in zip(lines, lines[1:]) if self.names_it(above)]
            offers = [line for line in offers if "ansible-playbook" in line]
            offers.sort(key=lambda line: memory_in(path_in(line)).apps != self.wanted)
            assert offers or len(lines) == 1, text
            outcome = self.life.type((offers or lines)[0])
            self.life.settle()
            if self.is_back:
                return
            text = outcome.text
        raise AssertionError(text)


def path_in(command):
    return command.partition("aether_state_path=")[2].split()[0]


@pytest.fixture(autouse=True)
def quick_disks(monkeypatch):
    monkeypatch.setattr(os, "fsync", lambda _descriptor: None)


@pytest.mark.parametrize("lives", [15, pytest.param(1000, marks=pytest.mark.slow)])
def test_the_newest_wanted_state_survives(lives):
    series = settings(
        max_examples=int(os.environ.get("AETHER_LIVES", lives)),
        stateful_step_count=16,
        deadline=None,
        database=None,
        report_multiple_bugs=False,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(seed(lives)(Operator), settings=series)


def replaces_by_number(copy, other):
    return copy.version.number >= other.version.number


def by_majority(keepers, candidates):
    return choice.Choice("", candidates, keepers.winner())


@pytest.mark.slow
def test_the_model_fails_if_numbers_order_the_states(monkeypatch):
    monkeypatch.setattr(Copy, "includes", replaces_by_number)
    with pytest.raises(AssertionError):
        test_the_newest_wanted_state_survives(1000)


def test_the_oracle_fails_if_all_hosts_vote_in_a_recovery(operator, monkeypatch):
    monkeypatch.setattr(choice, "_on_request", by_majority)
    operator.resize()
    operator.resize()
    operator.deploy("cart")
    with pytest.raises(AssertionError):
        operator.lose_most_hosts()


@pytest.fixture
def operator():
    made = Operator()
    made.first_deployment()
    yield made
    made.teardown()


def newest_numbers(operator):
    return {machine.shelf.versions[0].number for machine in operator.life.members}


@pytest.mark.parametrize("playbook", ["recover", "site"])
@pytest.mark.parametrize("is_deleted", [False, True])
def test_removed_hosts_do_not_outvote_the_survivor(operator, playbook, is_deleted):
    operator.resize()
    operator.resize()
    operator.deploy("pay")
    if is_deleted:
        operator.undeploy()
    operator.lose_most_hosts(playbook=playbook)
    assert operator.outcome.has_succeeded == (playbook == "recover")
    if playbook == "site":
        assert operator.life.memory.apps == {}, "one host's copy fills no cluster unasked"
        operator.follow_the_printed_commands()
    assert operator.life.memory.apps == operator.wanted
    assert operator.life.status() == ""


@pytest.mark.parametrize("command", ["overwrite", "discard"])
def test_a_lost_state_stays_until_a_person_decides(operator, command):
    operator.reinstall({0, 1})
    assert not operator.life.site().has_succeeded
    operator.change_settings_often()
    operator.cut_the_power()
    assert not operator.life.restore_state().has_succeeded
    assert not operator.life.site().has_succeeded
    printed = next(line for line in operator.life.status().splitlines() if f"_{command}" in line)
    assert operator.life.type(printed).has_succeeded
    operator.change_settings_often()
    operator.cut_the_power()
    assert operator.life.memory.apps == (operator.wanted if command == "overwrite" else {})
    assert operator.life.status() == ""
    assert not Path(path_in(printed)).exists()


@pytest.mark.parametrize("stop_at", ["start", "restore"])
def test_an_interrupted_recovery_is_named(operator, stop_at):
    operator.lose_most_hosts(stop_at=stop_at)
    assert operator.life.status().endswith("pragmatica.aether.recover")
    operator.follow_the_printed_commands()


def test_lost_hosts_that_come_back_bring_nothing_old(operator):
    operator.lose_most_hosts()
    operator.undeploy()
    operator.change_settings_often()
    operator.resize()
    operator.cut_the_power()
    assert operator.life.memory.apps == {}
    assert operator.life.status() == ""


@pytest.mark.parametrize("stop_at", ["", "half-way"])
def test_a_resize_saves_no_intermediate_counts_and_is_no_new_start(operator, stop_at):
    operator.resize()
    operator.resize(stop_at=stop_at)
    assert newest_numbers(operator) == {1}
    counts = {copy.count for machine in operator.life.machines for copy in copies_on(machine)}
    assert counts == {USUAL_COUNT}
    assert not [line for line in operator.life.log if "started again" in line]


def test_two_of_three_hosts_restore_a_state_that_five_have_saved(operator):
    operator.resize()
    operator.deploy("cart")
    operator.resize()
    for place in range(3):
        operator.switch_off(place)
    for machine in operator.life.members[:2]:
        operator.life.switch_on(machine)
    operator.life.settle()
    assert operator.is_back
