# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter of role aether_monitoring against simulated clusters."""

from __future__ import annotations

import importlib
import json
import os
import subprocess
import sys
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from importlib.metadata import PackageNotFoundError

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simrc4.free_ports import free_ports
from simrc4.tls import Certificate
from simrc4.world import SECRET
from support.clusters.fakes import run
from support.hosts.programs import imported
from support.hosts.scraping import (
    KEY,
    TIMEOUT,
    answering_server,
    asking,
    configuration,
    scrape,
    watch,
)
from support.hosts.watching import lay_out
from support.hosts.watching_shop import CART, Shop, shop
from support.plays.status_results import ARCHIVE, SAVED

pytestmark = pytest.mark.lengthy

ALL_UP = {"n1": 1, "n2": 1, "n3": 1}
LEADERLESS = "aether_cluster_leaderless_since_timestamp_seconds"
TLS = "[cluster]\ntls = true\n"


@pytest.fixture
def three(tmp_path):
    with shop(tmp_path) as cluster:
        yield cluster


def test_it_needs_no_ansible(tmp_path):
    lay_out(tmp_path)
    assert "ansible" not in imported(tmp_path, "aether_exporter")


def test_a_cluster_that_is_well(exporter, three):
    three.set("n2", cpu=0.75, heap=0.85)
    numbers = scrape(exporter, watch(exporter, three))
    for what in ("up", "ready", "has_quorum", "has_state", "led", "healthy"):
        assert numbers.of_nodes("aether_member_" + what) == ALL_UP, what
    assert numbers.of_nodes("aether_member_leads") == {"n1": 1, "n2": 0, "n3": 0}
    for name, value in (
        ("members", 3),
        ("needed_members", 2),
        ("healthy_members", 3),
        ("on_duty_members", 3),
        ("can_lose_members", 1),
        ("quorum", 1),
        ("complete", 1),
    ):
        assert numbers("aether_cluster_" + name) == value, name
    assert numbers(LEADERLESS) is None
    assert numbers.findings() == set()
    assert numbers("aether_slice_wanted_instances", artifact=CART) == 3
    assert numbers("aether_slice_active_instances", artifact=CART) == 3
    assert numbers("aether_member_lifecycle", node="n3", state="ON_DUTY") == 1
    assert numbers.of_nodes("aether_host_load_ratio") == {"n1": 0.12, "n2": 0.75, "n3": 0.12}
    assert numbers("aether_heap_usage_ratio", node="n2") == 0.85
    heap = numbers("aether_heap_max_bytes", node="n2")
    assert numbers("aether_heap_used_bytes", node="n2") == 0.85 * heap
    answer_seconds = numbers("aether_member_answer_seconds", node="n1")
    assert 0 <= answer_seconds <= numbers("aether_exporter_observation_seconds") <= TIMEOUT
    assert numbers("aether_exporter_observations_total") == 1
    assert numbers("aether_exporter_failures_total") == 0
    assert abs(numbers("aether_exporter_last_success_timestamp_seconds") - time.time()) < 30
    # What it tells is what it says that it tells; certificates and troubles have no place here.
    assert numbers.names() <= {
        *exporter.metrics.METRICS,
        *exporter.metrics.COUNTERS,
    }
    assert {n for n in exporter.metrics.METRICS if n not in numbers.names()} == {
        "aether_cpu_usage_ratio",
        "aether_request_latency_seconds",
        "aether_application_checked",
        "aether_application_up",
        "aether_keeper_up",
        "aether_state_saved_timestamp_seconds",
        "aether_state_confirmed_timestamp_seconds",
        "aether_archive_partitions",
        "aether_archive_entities",
        "aether_archive_records",
        "aether_archive_bytes",
        "aether_archive_behind_seconds",
        "aether_archive_trouble",
        "aether_archive_needs_restart",
        "aether_member_fault",
        "aether_member_cures",
        "aether_heap_left_seconds",
        "aether_dht_left_seconds",
        "aether_member_trouble",
        "aether_certificate_left_seconds",
        "aether_certificate_renewal",
        "aether_cluster_leaderless_since_timestamp_seconds",
        "aether_cluster_finding",
        "aether_data_finding",
        "aether_operator_warning",
        "aether_blueprint_removed",
        "aether_slice_loses_messages",
        "aether_cluster_locked",
        "aether_cluster_stopped",
        "aether_side_has_traffic",
        "aether_side_healthy_members",
        "aether_side_unwatched",
    }


def test_the_age_of_the_saved_state_is_told(exporter, three):
    watcher = watch(exporter, three, keeper_port=free_ports()[1])
    assert scrape(exporter, watcher).of_nodes("aether_keeper_up") == {"n1": 0, "n2": 0, "n3": 0}
    with answering_server({**SAVED, "confirmed_seconds_ago": 60}) as keepers:
        numbers = scrape(exporter, watch(exporter, three, keeper_port=keepers.server_port))
        status = run(info, three, keeper_port=keepers.server_port)
    assert numbers.of_nodes("aether_keeper_up") == ALL_UP
    assert numbers("aether_state_saved_timestamp_seconds", node="n2") == 1797531616
    assert 50 < time.time() - numbers("aether_state_confirmed_timestamp_seconds", node="n2") < 90
    assert status["table"][-1] == "Saved state: version 7 of 2026-12-17T18:20:16Z, on n1, n2, n3."
    assert status["archives"] == {}
    assert not [name for name in numbers.names() if name.startswith("aether_archive_")]


def test_the_archive_is_told(exporter, three):
    archive = {**ARCHIVE, "behind_seconds": 75.5, "trouble": "The disk\x1b is full."}
    with answering_server({**SAVED, "archive": archive}) as keepers:
        numbers = scrape(exporter, watch(exporter, three, keeper_port=keepers.server_port))
        status = run(info, three, keeper_port=keepers.server_port)
    for name in ("partitions", "entities", "records", "bytes", "behind_seconds", "needs_restart"):
        assert numbers(f"aether_archive_{name}", node="n2") == archive[name]
        assert status["archives"]["n2"][name] == archive[name]
    assert numbers.of_nodes("aether_archive_trouble") == ALL_UP
    line = (
        "Archive: 1,167 entities and 40 records (2 MB) on each of n1, n2, n3, at most 76 s behind."
    )
    assert line in status["table"]
    assert "is full." in str(status["attention"]) and "\x1b" not in "".join(status["table"])


def test_a_lost_consumer_is_exported_until_an_instance_starts(exporter, tmp_path):
    consumer = [f"reactive.0.{line}" for line in ("category=stream", "method=on", "config=orders")]
    with shop(size=5) as cluster:
        cluster.deploy(tmp_path, *consumer)
        watcher = watch(exporter, cluster)
        for count, is_lost in ((4, False), (3, True), (4, False)):
            cluster.scale(count)
            numbers = scrape(exporter, watcher)
            assert bool(numbers("aether_slice_loses_messages", artifact=CART)) == is_lost


def test_lost_routes_are_counted_by_member(exporter, tmp_path):
    with shop(tmp_path, size=5) as cluster:
        forgetting = min({*cluster.ids} - {*cluster.serving()})
        cluster.set(forgetting, forgets_routes=True)
        lost = scrape(exporter, watch(exporter, cluster)).of_nodes("aether_slice_lost_routes")
    assert lost == {node: node == forgetting for node in lost}


def test_a_slice_without_an_instance_and_then_its_removed_blueprint(exporter, tmp_path):
    with shop(slice_fail="cart", leader_owns_events=True, time_factor=1.0) as cluster:
        watcher = watch(exporter, cluster)
        cluster.apply(tmp_path)
        numbers = scrape(exporter, watcher)
        assert numbers("aether_slice_active_instances", artifact=CART) == 0
        assert numbers("aether_slice_wanted_instances", artifact=CART) == 3
        cluster.until(lambda: not cluster.get("n1", "/blueprints"))
        numbers = scrape(exporter, watcher)
    assert numbers("aether_blueprint_removed", blueprint="org.example:shop:1.0.0") == 1


def test_a_cluster_that_a_switchover_has_stopped_is_no_outage(exporter, three):
    three.kill(*three.ids)
    with answering_server({**SAVED, "standby": {"phase": "stopped"}}) as keepers:
        numbers = scrape(exporter, watch(exporter, three, keeper_port=keepers.server_port))
        status = run(info, three, keeper_port=keepers.server_port)
    assert {name for name in numbers.names() if "exporter" not in name} == {
        "aether_cluster_stopped",
        "aether_side_has_traffic",
        "aether_side_healthy_members",
    }
    assert numbers("aether_exporter_failures_total") == 0
    assert status["attention"] == []
    assert "is stopped after a switchover" in status["table"][0]


def test_a_hanging_member_is_seen_at_once_and_delays_no_other(exporter, three, capsys):
    watcher = watch(exporter, three)
    assert scrape(exporter, watcher)("aether_member_up", node="n3") == 1
    three.set("n3", hang=True)
    for _scrape in range(2):
        start = time.monotonic()
        numbers = scrape(exporter, watcher)
        assert time.monotonic() - start < TIMEOUT + 1
        assert numbers.of_nodes("aether_member_up") == {**ALL_UP, "n3": 0}
        assert numbers("aether_member_trouble", node="n3", kind="hanging") == 1
        assert numbers.of_nodes("aether_host_load_ratio") == {"n1": 0.12, "n2": 0.12}
        assert numbers("aether_cluster_quorum") == 1
        assert numbers("aether_cluster_can_lose_members") == 0
        assert numbers("aether_cluster_complete") == 0
    journal = capsys.readouterr().err
    assert journal.count("n3: ") == 1
    assert "does not answer" in journal
    three.set("n3", hang=False)
    assert scrape(exporter, watcher)("aether_member_up", node="n3") == 1
    assert "n3: answers." in capsys.readouterr().err


def test_a_slow_member_counts_as_hanging_after_the_stated_time(exporter, three):
    """Each of its answers comes in time, all of them together do not."""

    def slowly(path):
        time.sleep(0.8)
        return three.request("n2", "GET", path).body

    with answering_server(slowly) as server:
        slow = f"n2=http://127.0.0.1:{server.server_port}"
        numbers = scrape(exporter, asking(exporter, [*three.endpoint_list(["n1", "n3"]), slow]))
    assert numbers("aether_exporter_observation_seconds") < TIMEOUT + 1
    assert numbers.of_nodes("aether_member_up") == {**ALL_UP, "n2": 0}
    assert numbers("aether_member_trouble", node="n2", kind="hanging") == 1


def test_a_lost_majority_is_told_at_once_whatever_the_survivor_says(exporter, three):
    watcher = watch(exporter, three)
    three.set("n2", "n3", hang=True)
    assert three.get("n1", "/health")["quorum"] is True
    numbers = scrape(exporter, watcher)
    assert numbers("aether_cluster_quorum") == 0
    assert numbers("aether_cluster_can_lose_members") == 0
    assert ("lost_majority", "") in numbers.findings()
    assert numbers("aether_member_has_quorum", node="n1") == 0
    assert numbers.of_nodes("aether_member_up") == {"n1": 1, "n2": 0, "n3": 0}


def test_no_leader_is_no_lost_majority_and_its_beginning_stays(exporter):
    with shop(time_factor=1.0) as cluster:
        watcher = watch(exporter, cluster)
        assert scrape(exporter, watcher)(LEADERLESS) is None
        cluster.kill("n1")
        first = scrape(exporter, watcher)
        assert first("aether_cluster_quorum") == 1
        assert first("aether_cluster_healthy_members") == 0
        assert not any(first.of_nodes("aether_member_leads").values())
        assert abs(first(LEADERLESS) - time.time()) < 5
        assert scrape(exporter, watcher)(LEADERLESS) == first(LEADERLESS)
        cluster.until(cluster.running["n2"].can_write)
        last = scrape(exporter, watcher)
    assert (last("aether_member_leads", node="n2"), last(LEADERLESS)) == (1, None)


def test_a_draining_member_is_not_on_duty(exporter, three):
    three.set("n3", drain_never_ends=True)
    three.post("/nodes/drain/n3-1")
    numbers = scrape(exporter, watch(exporter, three))
    assert numbers("aether_member_lifecycle", node="n3", state="DRAINING") == 1
    assert numbers("aether_member_lifecycle", node="n3", state="ON_DUTY") is None
    assert numbers("aether_cluster_on_duty_members") == 2
    assert ("not_on_duty", "n3") in numbers.findings()


def test_certificates_of_nodes_and_files_and_a_renewed_connection(exporter, tmp_path, monkeypatch):
    authority = tmp_path / "ca.pem"
    authority.write_bytes(Certificate(SECRET, "watcher", "localhost").root)
    with shop(toml=TLS, certificate_days=0.5) as cluster:
        watcher = watch(exporter, cluster, ca_path=str(authority))
        numbers = scrape(exporter, watcher)
        assert abs(numbers("aether_certificate_left_seconds", node="n2") - 43200) < 300
        assert numbers("aether_certificate_renewal", node="n1", state="HEALTHY") == 1
        assert numbers("aether_certificate_left_seconds", node="", file=str(authority)) > 0
        first = watcher.sides[""].session
        monkeypatch.setattr(exporter.side, "RENEWAL", 0.0)
        assert scrape(exporter, watcher)("aether_cluster_quorum") == 1
        assert watcher.sides[""].session is not first


def test_a_key_that_may_only_read_is_enough_and_none_is_told(exporter):
    key = "key-that-may-read-47x2"
    with Shop(0.1) as cluster:
        cluster.form(3, environ={"AETHER_API_KEYS": f"{key}:reader::VIEWER"})
        numbers = scrape(exporter, watch(exporter, cluster, api_key=key))
        assert numbers("aether_cluster_quorum") == 1
        assert numbers("aether_cpu_cores", node="n2") == 2
        assert "47x2" not in numbers.text
        numbers = scrape(exporter, watch(exporter, cluster, api_key=""))
    for node in ALL_UP:
        assert numbers("aether_member_trouble", node=node, kind="unauthorized") == 1
    assert numbers("aether_exporter_failures_total") == 1
    assert numbers("aether_exporter_last_success_timestamp_seconds") is None


def test_nobody_answers_and_then_the_cluster_forms(exporter):
    with Shop(0.1) as cluster:
        watcher = asking(exporter, cluster.endpoint_list(list(ALL_UP)))
        for count in (1, 2):
            numbers = scrape(exporter, watcher)
            assert numbers.of_nodes("aether_member_up") == dict.fromkeys(ALL_UP, 0)
            assert numbers("aether_cluster_quorum") == 0
            assert numbers("aether_exporter_failures_total") == count
            assert numbers("aether_exporter_observations_total") == count
            assert numbers("aether_exporter_last_success_timestamp_seconds") is None
        cluster.form(3)
        numbers = scrape(exporter, watcher)
    assert (numbers("aether_cluster_quorum"), numbers("aether_exporter_failures_total")) == (1, 2)


def test_scrapes_at_the_same_time_share_one_observation(exporter, three):
    three.set("n2", hang=True)
    watcher = watch(exporter, three)
    with ThreadPoolExecutor(max_workers=8) as pool:
        together = list(pool.map(lambda _n: scrape(exporter, watcher), range(8)))
    assert {numbers("aether_exporter_observations_total") for numbers in together} == {1.0}
    assert scrape(exporter, watcher)("aether_exporter_observations_total") == 2


def test_a_member_that_says_what_no_aether_says_is_told_as_such(exporter, three):
    three.stop("n3")
    with answering_server({"nodeId": 3, "cluster": 7}) as server:
        stranger = f"n3=http://127.0.0.1:{server.server_port}"
        numbers = scrape(exporter, asking(exporter, [*three.endpoint_list()[:2], stranger]))
    assert numbers.of_nodes("aether_member_up") == {**ALL_UP, "n3": 0}
    assert numbers("aether_member_trouble", node="n3", kind="not_aether") == 1


def test_it_never_writes(exporter, three):
    """The client itself would refuse, as in check mode."""
    session = watch(exporter, three).sides[""].session
    with pytest.raises(exporter.side.AetherError, match="check mode"):
        session.client.write(session.endpoints[0], "POST", "/api/v1/scale", {}, lambda: False)


def started(folder, **changed):
    """The process, and where it answers."""
    config = configuration(**changed)
    (folder / "exporter.json").write_text(json.dumps(config), encoding="utf-8")
    words = [sys.executable, str(lay_out(folder)), str(folder / "exporter.json")]
    environment = {**os.environ, "AETHER_API_KEY": KEY}
    process = subprocess.Popen(words, stderr=subprocess.PIPE, text=True, env=environment)
    return process, f"http://127.0.0.1:{config['port']}/metrics"


@pytest.mark.processes
def test_it_is_scraped_over_http(three, tmp_path):
    options = {"endpoints": three.endpoint_list(), "members": three.ids, "ca_path": ""}
    process, url = started(tmp_path, options=options)
    with process:
        try:
            assert f"The metrics of shop (3 members) are at {url}." in process.stderr.readline()
            with urllib.request.urlopen(url, timeout=30) as answer:
                assert answer.headers["content-type"].startswith("text/plain; version=")
                text = answer.read().decode()
        finally:
            process.terminate()
    assert 'aether_cluster_quorum{cluster="shop"} 1.0' in text
    assert "process_resident_memory_bytes" in text


@pytest.fixture
def program(exporter):
    return importlib.import_module("aether_exporter")


@pytest.mark.parametrize(
    ("changed", "said"),
    [
        (
            {"options": {"endpoints": ["n1=https://somewhere:8080"], "ca_path": "/nowhere.pem"}},
            "The certificates cannot be used",
        ),
        (
            {"options": {"endpoints": ["n1=http://somewhere"], "members": ["n2"]}},
            "The options do not fit together.",
        ),
        (
            {"options": {"endpoints": ["n1=http://somewhere:8080"]}, "listen": "192.0.2.1"},
            "Set another aether_monitoring_port",
        ),
    ],
)
def test_what_it_cannot_start_with(program, changed, said):
    assert said in program.serve(configuration(**changed))


@pytest.mark.parametrize("found", ["0.9.0", "none"])
def test_a_library_that_is_missing_or_too_old_is_named(program, monkeypatch, found):
    def version(name):
        if found == "none":
            raise PackageNotFoundError(name)
        return found

    monkeypatch.setattr(program, "version", version)
    said = program.serve(configuration(options={"endpoints": ["n1=https://127.0.0.1:1"]}))
    assert f"prometheus_client 0.14 or newer (found: {found})." in said
