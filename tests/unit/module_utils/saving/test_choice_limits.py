# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Borderline cases of the choice of a saved state, and of the reports from which it is made."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import (
    choice,
    lineage,
    restoring,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.restart_journal import (
    RestartRun,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import (
    Keepers,
    Report,
    report_from,
)
from support.files.saved_states import FIVE, SILENT, THREE, hosts_with, state

OLD = state(5, cart=1)
NEW = state(6, cart=2)
FOREIGN = state(500, cart=9, epoch="z")
BOTH = (NEW.version, OLD.version)


def recovery(states, shown=(), **options):
    return restoring.for_recovery(states, RestartRun("recover", options, shown, "n1"))


def test_a_report_survives_its_way():
    report = Report(BOTH, agreed=lineage.mark(OLD.version), told_heads=(lineage.Copy(NEW.version),))
    more = {"endpoints": ["n1=url"], "leaving": ["n3"], "cpu_limit": 0.5}
    data = {**report.states_as_data(), **more}
    more.update(endpoints=("n1=url",), leaving=("n3",))
    assert report_from(data) == replace(report, **more)
    assert data["number"] == 6


def test_a_malformed_copy_or_lineage_is_none():
    assert lineage.copy_from({**OLD.as_data(), "path": 5}) is None
    assert lineage.copy_from({**OLD.as_data(), "number": 0}) is None
    assert lineage.lineage_from({"lineage": {"epoch": 5}}) == lineage.Lineage()


def test_an_earlier_manifest_names_the_members_and_their_addresses():
    manifest = {"ids": ["n1", "n2"], "endpoints": ["http://one:8080", "nonsense"]}
    assert lineage.lineage_from(manifest).members == {"n1": "one", "n2": ""}


def test_a_state_without_an_epoch_may_be_of_any_cluster():
    assert OLD.is_related_to(state(3, cart=1, epoch=""))


def test_only_an_unchanged_restore_has_its_source_in_a_later_state():
    assert NEW.includes_source_of(state(1000, cart=1, epoch="b", after=OLD))
    assert not NEW.includes_source_of(state(1000, cart=7, epoch="b", after=OLD))
    emptied = state(1000, cart=0, epoch="b", after=OLD)
    assert not NEW.includes_source_of(state(2000, cart=1, epoch="c", after=emptied))


def test_earlier_keepers_outvote_a_state_that_one_has_saved_alone():
    told = {"n1": Report(BOTH), "n2": Report(BOTH[1:]), "n3": Report(BOTH[1:])}
    assert told["n1"].heads == (lineage.Copy(NEW.version),)
    assert choice.choose(Keepers("n1", THREE, told)).version == OLD.version


def test_two_of_five_members_do_not_outvote_a_later_state():
    later = state(6, cart=2, members=FIVE)
    keepers = hosts_with(n1=[OLD, later], n2=[OLD], n3=[OLD]).keepers
    assert choice.choose(keepers).reason == choice.LATER


def test_a_host_with_a_damaged_copy_still_votes_and_blocks_no_request():
    damaged = replace(OLD, path="/elsewhere")
    keepers = hosts_with(damaged=[damaged], n1=[damaged], n2=[OLD], n3=[]).keepers
    assert choice.choose(keepers).version == OLD.version
    assert choice.choose(keepers, is_asked=True).version == OLD.version


def test_a_damaged_copy_does_not_hide_the_intact_one_of_another_host():
    damaged = replace(NEW, path="/elsewhere")
    keepers = hosts_with(damaged=[damaged], n1=[OLD, damaged], n2=[NEW], n3=[]).keepers
    assert choice.choose(keepers, is_asked=True).version == NEW.version


def test_earlier_states_without_any_winner_are_disputed():
    copies = {f"n{number}": [state(number, cart=number, epoch="")] for number in (1, 2, 3)}
    assert choice.choose(hosts_with(**copies).keepers, is_asked=True).reason == choice.NO_LINEAGE


def test_a_state_that_its_own_keeper_has_passed_over_is_lost_even_with_the_same_slices():
    anew = replace(state(1001, cart=3, epoch="b"), slices=OLD.slices)
    states = hosts_with(watching=THREE, n1=[OLD, anew], n2=[anew], n3=[anew])
    assert states.lost(OLD.slices) == [("n1", OLD)]


def test_the_same_state_of_another_epoch_is_not_lost():
    again = state(1001, cart=1, epoch="b")
    assert hosts_with(watching=THREE, n1=[OLD, again], n2=[again], n3=[]).lost(OLD.slices) == []


def test_what_a_keeper_has_seen_counts_before_the_vote():
    states = hosts_with(watching=["n3"], n1=[OLD], n2=[OLD], n3=[FOREIGN])
    assert states.lost(FOREIGN.slices) == [("n1", OLD)]


@pytest.mark.parametrize(
    ("members_then", "run", "needed", "is_up_to_date"),
    [(THREE, "r", 0, True), (THREE, "", 0, False), ((), "r", 0, False), (FIVE, "r", 2, True)],
)
def test_when_two_of_five_nodes_have_kept_the_state(members_then, run, needed, is_up_to_date):
    head = state(5, cart=1, members=members_then)
    damaged = Report((head.version,), run=run, damaged=frozenset([head.version.digest]))
    runs = {"n1": run, "n2": run}
    intact = Report((head.version,), run=run, told_heads=(head,), confirmed_runs=runs)
    keepers = Keepers("n1", FIVE, {"n1": damaged, "n2": intact}, needed=needed)
    assert ("n2" in keepers.up_to_date) is is_up_to_date


@pytest.mark.parametrize("excuse", [{"versions": ()}, {"confirmed": 1}, {"is_locked": True}])
def test_a_keeper_is_behind_if_it_has_not_seen_its_state(excuse):
    assert Report(BOTH).is_behind
    assert not replace(Report(BOTH), **excuse).is_behind


def test_restore_state_takes_a_single_copy():
    assert restoring.for_restore_state(hosts_with(n1=[], n2=SILENT, n3=[OLD])).host == "n3"


@pytest.mark.parametrize("options", [{}, {"aether_state_source": "n1"}])
def test_a_recovery_of_empty_members_asks_which_of_two_states(options):
    with pytest.raises(AetherError, match=choice.UNRELATED):
        recovery(hosts_with(n1=[OLD], n2=[], n3=[FOREIGN]), **options)


@pytest.mark.parametrize(("host", "path"), [("n1", OLD.path), ("n3", NEW.path)])
def test_a_named_state_must_be_on_the_named_host(host, path):
    with pytest.raises(AetherError, match="no intact state"):
        recovery(hosts_with(n1=[], n2=[], n3=[OLD]), aether_state_host=host, aether_state_path=path)


@pytest.mark.parametrize(("copies", "source"), [([], "n1"), ([NEW], "")])
def test_a_restart_is_overtaken_only_if_both_states_are_known(copies, source):
    states = hosts_with(**dict.fromkeys(THREE, copies))
    assert not restoring.is_overtaken(states, RestartRun("upgrade", {}, OLD.slices, source))


def test_the_same_state_is_discarded_under_each_number():
    states = hosts_with(n1=[OLD], n2=[state(1000, cart=1, epoch="b")], n3=[])
    assert list(restoring.for_discard(states, "n1", OLD.path).discards) == ["n1", "n2"]
