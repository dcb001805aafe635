# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks, status and plans on a simulated cluster that has entities."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import Load
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    member_process,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.plays.rc4_plays import Site

ORDERS = "entity:orders"


def formed(**switches):
    site = Site(**switches)
    site.play()
    return site


@pytest.fixture
def site():
    return formed(streams=f"{ORDERS}/2", stream_rate=2.0)


def failure_of(site, **options):
    with pytest.raises(AetherError) as caught:
        site.task(quorum_check, **options)
    return caught.value


@pytest.mark.parametrize(("reads_logs", "code"), [(False, "copy_missing"), (True, "copy_damaged")])
def test_a_damaged_copy_allows_only_the_stop_of_its_member(site, reads_logs, code):
    site.reads_logs = reads_logs
    damaged = site.damage_a_copy(ORDERS)
    other = min(set(site.names) - {damaged})
    assert f"[{code}]" in failure_of(site, without=[other]).message
    site.task(quorum_check, without=[damaged])
    site.task(quorum_check)


@pytest.mark.lengthy
def test_the_end_of_a_change_names_the_member_to_restart(site):
    damaged = site.damage_a_copy(ORDERS)
    failure = failure_of(site, require="complete", timeout=60)
    assert "[copy_damaged]" in failure.message
    assert failure.data["restart"] == [damaged]


def lag(monkeypatch, polls):
    judge = member_process.stop_refusals
    behind = [[Finding("copy_missing", "A copy is behind its owner.")]] * polls

    def refusals(*arguments):
        return behind.pop() if behind else judge(*arguments)

    monkeypatch.setattr(member_process, "stop_refusals", refusals)


@pytest.mark.lengthy
def test_a_dry_run_waits_for_a_copy_that_lags_and_refuses_one_that_stays_behind(site, monkeypatch):
    first = site.plan("restart")["steps"][0]
    lag(monkeypatch, polls=2)
    assert "would be restarted" in site.step(first, check_mode=True)["msg"]
    lag(monkeypatch, polls=1000)
    with pytest.raises(AetherError, match=r"\[copy_missing\]"):
        site.step(first, check_mode=True)


def test_status_names_the_partition_and_the_member(site):
    assert site.task(info)["attention"] == []
    damaged = site.damage_a_copy(ORDERS)
    (entry,) = site.task(info)["attention"]
    assert f"Partition 0 of the keyspace orders: the copy on {damaged}" in entry["sentence"]
    assert entry["play"] == "site"


def test_an_idle_copy_does_not_count_once_its_member_has_ended():
    site = formed(streams=ORDERS)
    site.shut_down("n3")
    site.world.advance(60)
    assert site.task(info)["attention"][-1]["sentence"].startswith("Partition 0")


def test_a_full_restart_needs_its_own_consent(site):
    with pytest.raises(AetherError, match=r"the keyspace orders.*\[data_loss\]"):
        site.plan("full_restart")
    plan = site.plan("full_restart", allow_data_loss=True)
    assert "This loses the contents of the keyspace orders." in plan["summary"]
    assert plan["remaining"][-1] == "Lost: the previous contents of the keyspace orders."


def test_a_cluster_without_data_loses_none():
    plan = formed().plan("full_restart")
    assert "contents" not in " ".join([*plan["summary"], *plan["remaining"]])


def refusals_of(site, change, **options):
    return [each["code"] for each in site.plan(change, on_refusal="report", **options)["refusals"]]


def test_a_cluster_that_has_run_needs_the_consent_without_a_saved_state(site):
    site.tells_seats = True
    site.shut_down(*site.names)
    assert refusals_of(site, "start") == ["data_loss"]
    assert refusals_of(site, "start", allow_data_loss=True) == []
    assert refusals_of(site, "full_restart", phase="stopping") == []


def test_an_interrupted_first_forming_needs_no_consent():
    site = Site()
    site.tells_seats = True
    plan = site.plan()
    site.admit(plan)
    site.step(plan["steps"][0])
    site.shut_down("n1")
    assert site.plan()["anew"]


def use_processors(monkeypatch, cpu):
    def measure(_session, look, *_more):
        return [Load(view.id, cpu=cpu) for view in look.answering]

    monkeypatch.setattr(plan_info, "measure", measure)
    monkeypatch.setattr(plan_info, "measure_again", measure)


@pytest.mark.parametrize(
    ("streams", "cpu", "codes"), [(ORDERS, 0.91, ["overload"]), (ORDERS, 0.9, []), ("", 0.99, [])]
)
def test_a_growth_is_refused_with_data_and_overload(monkeypatch, streams, cpu, codes):
    site = formed(streams=streams)
    use_processors(monkeypatch, cpu)
    site.names += ["n4", "n5"]
    assert refusals_of(site, "add") == codes
    assert refusals_of(site, "add", allow_overload=True) == []


def test_overload_does_not_keep_a_dead_seat_empty(site, monkeypatch):
    use_processors(monkeypatch, 0.99)
    site.shut_down("n3")
    site.world.advance(60)
    assert [step["node"] for step in site.plan("add")["steps"]] == ["n3"]


def test_overload_does_not_keep_open_seats_empty(site, monkeypatch):
    site.names += ["n4", "n5"]
    plan = site.plan("add", allow_overload=True)
    site.admit(plan)
    site.step(plan["steps"][0])
    use_processors(monkeypatch, 0.99)
    assert site.plan("add")["steps"][-1]["node"] == "n5"
