# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter of role aether_monitoring against simulated clusters."""

from __future__ import annotations

import importlib
import json
import subprocess
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from importlib.metadata import PackageNotFoundError

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode.testing import SimCluster, free_ports
from simrc4.tls import Certificate
from support.clusters.fakes import run
from support.clusters.routed import artifact, routed_cluster
from support.hosts.programs import imported
from support.hosts.scraping import TIMEOUT, asking, configuration, scrape, watch
from support.hosts.watching import lay_out

pytestmark = pytest.mark.lengthy

CART = "org.example:cart:1.0.0"
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 2\n' % CART
SECRET = "sesame-of-the-cluster-4711"


@pytest.fixture
def three():
    with SimCluster(3) as cluster:
        cluster.start_all()
        cluster.request("POST", "n1", "/api/blueprint", SHOP)
        cluster.wait(lambda: active(cluster) == 2, "the slices to be active")
        yield cluster


def active(cluster):
    return sum(
        i["state"] == "ACTIVE"
        for s in cluster.get("n1", "/api/slices")["slices"]
        for i in s["instances"]
    )


def test_it_needs_no_ansible(tmp_path):
    lay_out(tmp_path)
    assert "ansible" not in imported(tmp_path, "aether_exporter")


def test_a_cluster_that_is_well(exporter, three):
    three.set("n2", cpu=0.75, heap=0.85)
    numbers = scrape(exporter, watch(exporter, three))
    for what in ("up", "ready", "has_quorum", "has_state", "led", "healthy"):
        assert numbers.of_nodes("aether_member_" + what) == {"n1": 1, "n2": 1, "n3": 1}, what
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
    assert (
        numbers("aether_cluster_leaderless_since_timestamp_seconds") is None
        and numbers.findings() == set()
    )
    assert (
        numbers("aether_slice_wanted_instances", artifact=CART)
        == 2
        == numbers("aether_slice_active_instances", artifact=CART)
    )
    assert numbers("aether_member_lifecycle", node="n3", state="ON_DUTY") == 1
    assert (
        abs(numbers("aether_member_lifecycle_since_timestamp_seconds", node="n3") - time.time())
        < 120
    )
    assert numbers.of_nodes("aether_host_load_ratio") == {"n1": 0.12, "n2": 0.75, "n3": 0.12}
    assert numbers("aether_heap_usage_ratio", node="n2") == 0.85 and numbers(
        "aether_heap_used_bytes", node="n2"
    ) == 0.85 * numbers("aether_heap_max_bytes", node="n2")
    assert (
        0
        < numbers("aether_member_answer_seconds", node="n1")
        <= numbers("aether_exporter_observation_seconds")
        <= TIMEOUT
    )
    assert (
        numbers("aether_exporter_observations_total") == 1
        and numbers("aether_exporter_failures_total") == 0
    )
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
        "aether_member_trouble",
        "aether_certificate_left_seconds",
        "aether_certificate_renewal",
        "aether_cluster_leaderless_since_timestamp_seconds",
        "aether_cluster_finding",
        "aether_data_finding",
        "aether_operator_warning",
        "aether_blueprint_removed",
        "aether_slice_lost_routes",
        "aether_slice_routes_at_risk",
        "aether_slice_loses_messages",
        "aether_member_ended",
        "aether_cluster_halted",
        "aether_cluster_locked",
        "aether_cluster_stopped",
        "aether_side_has_traffic",
        "aether_side_healthy_members",
        "aether_side_unwatched",
    }


class KeeperOfAll(BaseHTTPRequestHandler):
    """Here all members have one host, so one keeper answers for each."""

    phase = "active"

    def do_GET(self):
        text = json.dumps(
            {
                "cluster": "shop",
                "number": 3,
                "at": "2026-12-17T18:20:16Z",
                "digest": "d",
                "confirmed_seconds_ago": 60,
                "standby": {"phase": self.phase},
            }
        ).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_unused):
        pass


def test_the_age_of_the_saved_state_is_told(exporter, three):
    watcher = watch(exporter, three, keeper_port=free_ports()[1])
    assert scrape(exporter, watcher).of_nodes("aether_keeper_up") == {"n1": 0, "n2": 0, "n3": 0}
    with ThreadingHTTPServer(("127.0.0.1", 0), KeeperOfAll) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        numbers = scrape(
            exporter,
            watch(exporter, three, keeper_port=server.server_port),
        )
        told = run(info, three, keeper_port=server.server_port)
        server.shutdown()
    assert numbers.of_nodes("aether_keeper_up") == {"n1": 1, "n2": 1, "n3": 1}
    assert numbers("aether_state_saved_timestamp_seconds", node="n2") == 1797531616
    assert 50 < time.time() - numbers("aether_state_confirmed_timestamp_seconds", node="n2") < 90
    assert told["table"][-1] == "Saved state: version 3 of 2026-12-17T18:20:16Z, on n1, n2, n3."


def test_a_lost_subscription_is_exported_until_an_instance_starts(exporter):
    topics = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
    with routed_cluster(3, {"cart": 3, "mail": 3}, **topics) as cluster:
        watcher = watch(exporter, cluster)
        for count, is_lost in ((3, 0), (1, 1), (2, 0)):
            cluster.scale("mail", count)
            numbers = scrape(exporter, watcher)
            assert numbers("aether_slice_loses_messages", artifact=artifact("mail")) == is_lost
            assert bool(cluster.losing("cart", "mail")) == is_lost


def test_a_cluster_that_a_switchover_has_stopped_is_no_outage(exporter, three, monkeypatch):
    monkeypatch.setattr(KeeperOfAll, "phase", "stopped")
    for node in ("n1", "n2", "n3"):
        three.kill(node)
    with ThreadingHTTPServer(("127.0.0.1", 0), KeeperOfAll) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        numbers = scrape(exporter, watch(exporter, three, keeper_port=server.server_port))
        told = run(info, three, keeper_port=server.server_port)
        server.shutdown()
    assert {name for name in numbers.names() if "exporter" not in name} == {
        "aether_cluster_stopped",
        "aether_side_has_traffic",
        "aether_side_healthy_members",
    }
    assert numbers("aether_exporter_failures_total") == 0
    assert told["attention"] == []
    assert "is stopped after a switchover" in told["table"][0]


def test_a_frozen_member_is_seen_at_the_next_scrape_and_keeps_nobody_elses_numbers_back(
    exporter, three, capsys
):
    watcher = watch(exporter, three)
    assert scrape(exporter, watcher)("aether_member_up", node="n3") == 1
    three.freeze("n3")
    for _scrape in range(2):
        start = time.monotonic()
        numbers = scrape(exporter, watcher)
        assert time.monotonic() - start < TIMEOUT + 1
        assert (
            numbers.of_nodes("aether_member_up") == {"n1": 1, "n2": 1, "n3": 0}
            and numbers("aether_member_trouble", node="n3", kind="hanging") == 1
        )
        assert numbers.of_nodes("aether_host_load_ratio") == {"n1": 0.12, "n2": 0.12}, (
            "what others say of it is old"
        )
        assert (
            numbers("aether_cluster_quorum") == 1
            and numbers("aether_cluster_can_lose_members") == 0
            and numbers("aether_cluster_complete") == 0
        )
    said = capsys.readouterr().err
    assert said.count("n3: ") == 1 and "does not answer" in said, (
        "once, for nothing new is to be said at the second scrape"
    )
    three.thaw("n3")
    three.wait(
        lambda: scrape(exporter, watcher)("aether_member_up", node="n3") == 1, "n3 to be told again"
    )
    assert "n3: answers." in capsys.readouterr().err


def test_a_slow_member_counts_as_hanging_after_the_stated_time(exporter, three):
    """Each of its answers comes in time, all of them together do not."""
    three.set("n2", latency=20.0)  # 0.4 s
    watcher = watch(exporter, three)
    for _scrape in range(2):
        start = time.monotonic()
        numbers = scrape(exporter, watcher)
        assert time.monotonic() - start < TIMEOUT + 1 and numbers.of_nodes("aether_member_up") == {
            "n1": 1,
            "n2": 0,
            "n3": 1,
        }
        assert numbers("aether_member_trouble", node="n2", kind="hanging") == 1
    three.set("n2", latency=0.0)
    three.wait(
        lambda: scrape(exporter, watcher)("aether_member_up", node="n2") == 1,
        "n2 to be in time again",
    )


def test_a_lost_majority_is_told_at_once_whatever_the_survivor_says(exporter, three):
    watcher = watch(exporter, three)
    three.freeze("n2")
    three.freeze("n3")
    assert three.get("n1", "/api/health")["quorum"] is True
    numbers = scrape(exporter, watcher)
    assert (
        numbers("aether_cluster_quorum") == 0
        and numbers("aether_cluster_can_lose_members") == 0
        and ("lost_majority", "") in numbers.findings()
    )
    assert numbers("aether_member_has_quorum", node="n1") == 0 and numbers.of_nodes(
        "aether_member_up"
    ) == {"n1": 1, "n2": 0, "n3": 0}


def test_no_leader_is_no_lost_majority_and_its_beginning_stays(exporter):
    with SimCluster(3) as cluster:
        cluster.start_all()
        watcher = watch(exporter, cluster)
        assert (
            scrape(exporter, watcher)("aether_cluster_leaderless_since_timestamp_seconds") is None
        )
        for node in ("n2", "n3"):
            cluster.set(node, time_factor=0.1)  # more than a second without a leader
        cluster.kill("n1")
        first = scrape(exporter, watcher)
        assert (
            first("aether_cluster_quorum") == 1
            and first("aether_cluster_healthy_members") == 0
            and sum(first.of_nodes("aether_member_leads").values()) == 0
        )
        since = first("aether_cluster_leaderless_since_timestamp_seconds")
        assert (
            abs(since - time.time()) < 5
            and scrape(exporter, watcher)("aether_cluster_leaderless_since_timestamp_seconds")
            == since
        )
        cluster.wait(
            lambda: scrape(exporter, watcher)("aether_member_leads", node="n2") == 1,
            "another leader",
        )
        assert (
            scrape(exporter, watcher)("aether_cluster_leaderless_since_timestamp_seconds") is None
        )


def test_a_drain_that_does_not_end(exporter, three):
    watcher, before = watch(exporter, three), time.time()
    three.set("n1", stuck_drain=True)
    three.post("n1", "/api/node/drain/n3")
    three.wait(
        lambda: (
            scrape(exporter, watcher)("aether_member_lifecycle", node="n3", state="DRAINING") == 1
        ),
        "the drain",
    )
    numbers = scrape(exporter, watcher)
    assert (
        before - 1
        <= numbers("aether_member_lifecycle_since_timestamp_seconds", node="n3")
        <= time.time()
        and numbers("aether_cluster_on_duty_members") == 2
    )
    assert (
        numbers("aether_member_lifecycle", node="n3", state="ON_DUTY") is None
        and ("not_on_duty", "n3") in numbers.findings()
    )
    three.post("n1", "/api/node/activate/n3")
    three.wait(
        lambda: (
            scrape(exporter, watcher)("aether_member_lifecycle", node="n3", state="ON_DUTY") == 1
        ),
        "n3 to be back on duty",
    )


def test_certificates_and_the_connection_made_anew(exporter, monkeypatch):
    """A certificate from the secret lives for an hour, so the connection is renewed before."""
    with SimCluster(3, secret=SECRET) as cluster:
        cluster.start("n1")
        cluster.start("n2", certificate_days=0.5)
        cluster.start("n3", renewal_fails=True)
        cluster.wait(lambda: cluster.sees_all("n3", cluster.ids), "the cluster")
        watcher = watch(exporter, cluster, cluster_secret=SECRET)
        numbers = scrape(exporter, watcher)
        left = numbers.of_nodes("aether_certificate_left_seconds")
        assert abs(left["n1"] - 7 * 86400) < 300 and abs(left["n2"] - 43200) < 300
        assert (
            numbers("aether_certificate_renewal", node="n1", state="HEALTHY") == 1
            and numbers("aether_certificate_renewal", node="n3", state="FAILED") == 1
        )
        first = watcher.sides[""].session
        monkeypatch.setattr(exporter.side, "RENEWAL", 0.0)
        assert (
            scrape(exporter, watcher)("aether_cluster_quorum") == 1
            and watcher.sides[""].session is not first
        )
        assert SECRET not in numbers.text


def test_the_certificate_it_shows_is_watched_too(exporter, tmp_path):
    with SimCluster(1, secret=SECRET) as cluster:
        cluster.start("n1")
        cluster.wait(lambda: cluster.get("n1", "/api/status").get("nodeId") == "n1", "n1")
        shown = Certificate(SECRET, "watcher", "localhost", days=0.25)
        (tmp_path / "client.pem").write_bytes(shown.chain)
        (tmp_path / "ca.pem").write_bytes(shown.root)
        paths = {
            name: str(tmp_path / file)
            for name, file in (
                ("ca_path", "ca.pem"),
                ("client_cert", "client.pem"),
                ("client_key", "client.pem"),
            )
        }
        numbers = scrape(exporter, watch(exporter, cluster, **paths))
        assert numbers("aether_member_up", node="n1") == 1
        assert (
            abs(
                numbers("aether_certificate_left_seconds", node="", file=paths["client_cert"])
                - 21600
            )
            < 300
        )
        assert (
            numbers(
                "aether_certificate_renewal", node="", file=paths["client_cert"], state="BY_HAND"
            )
            == 1
        )


def test_a_key_that_may_only_read_is_enough_and_none_is_told(exporter):
    keys = {"key-that-may-all-4711": "ADMIN", "key-that-may-read-47x2": "VIEWER"}
    with SimCluster(3, api_keys=keys) as cluster:
        cluster.key = "key-that-may-all-4711"
        cluster.start_all()
        numbers = scrape(exporter, watch(exporter, cluster, api_key="key-that-may-read-47x2"))
        assert (
            numbers("aether_cluster_quorum") == 1
            and numbers("aether_cpu_cores", node="n2") == 2
            and "47x2" not in numbers.text
        )
        numbers = scrape(exporter, watch(exporter, cluster))
        assert {
            node: numbers("aether_member_trouble", node=node, kind="unauthorized")
            for node in cluster.ids
        } == {"n1": 1, "n2": 1, "n3": 1}
        assert (
            numbers("aether_exporter_failures_total") == 1
            and numbers("aether_exporter_last_success_timestamp_seconds") is None
        )


def test_the_runbooks_api_tells_less_and_nothing_is_made_up(exporter):
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        watcher = watch(exporter, cluster)
        numbers = scrape(exporter, watcher)
        assert (
            numbers("aether_cluster_quorum") == 1
            and numbers("aether_cluster_can_lose_members") == 1
            and numbers("aether_cluster_on_duty_members") == 3
        )
        assert (
            numbers.of_nodes("aether_cpu_usage_ratio") == {"n1": 0.12, "n2": 0.12, "n3": 0.12}
            and numbers.of_nodes("aether_heap_usage_ratio")["n1"] == 0.25
        )
        assert not numbers.names() & {
            "aether_member_leads",
            "aether_cluster_leaderless_since_timestamp_seconds",
            "aether_member_lifecycle",
            "aether_request_latency_seconds",
        }
        cluster.freeze("n2")
        cluster.freeze("n3")
        assert scrape(exporter, watcher)("aether_cluster_quorum") == 0


def test_nobody_answers_and_then_a_cluster_of_another_api_does(exporter):
    with SimCluster(3, api="runbook") as cluster:
        watcher = watch(exporter, cluster)
        for count in (1, 2):
            numbers = scrape(exporter, watcher)
            assert (
                numbers.of_nodes("aether_member_up") == {"n1": 0, "n2": 0, "n3": 0}
                and numbers("aether_cluster_quorum") == 0
            )
            assert (
                numbers("aether_exporter_failures_total")
                == count
                == numbers("aether_exporter_observations_total")
            )
            assert numbers("aether_exporter_last_success_timestamp_seconds") is None
        cluster.start_all()
        numbers = scrape(exporter, watcher)
        assert (
            numbers("aether_cluster_quorum") == 1 and numbers("aether_exporter_failures_total") == 2
        )


def test_scrapes_at_the_same_time_share_one_observation(exporter, three):
    three.set("n2", latency=5.0)  # 0.1 s
    watcher = watch(exporter, three)
    with ThreadPoolExecutor(max_workers=8) as pool:
        together = list(pool.map(lambda _n: scrape(exporter, watcher), range(8)))
    assert {numbers("aether_exporter_observations_total") for numbers in together} == {1.0}
    three.set("n2", latency=0.0)
    assert scrape(exporter, watcher)("aether_exporter_observations_total") == 2


def test_a_member_that_says_what_no_aether_says_is_told_as_such(exporter, three):
    class Nonsense(BaseHTTPRequestHandler):
        def do_GET(self):
            text = json.dumps(
                []
                if "lifecycle" in self.path
                else {"nodeId": "n3", "metrics": "none", "cluster": 7}
            ).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        def log_message(self, *arguments):
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Nonsense)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        three.stop("n3")
        endpoints = [
            *three.endpoint_list(["n1", "n2"]),
            f"n3=http://127.0.0.1:{server.server_port}",
        ]
        numbers = scrape(
            exporter,
            asking(exporter, endpoints, api="v1"),
        )
    finally:
        server.shutdown()
        server.server_close()
    assert (
        numbers.of_nodes("aether_member_up") == {"n1": 1, "n2": 1, "n3": 0}
        and numbers("aether_member_trouble", node="n3", kind="not_aether") == 1
    )


def test_it_never_writes(exporter, three):
    """The client itself would refuse, as in check mode."""
    session = watch(exporter, three).sides[""].session
    with pytest.raises(exporter.side.AetherError, match="check mode"):
        session.client.write(session.endpoints[0], "POST", "/api/scale", {}, lambda: False)


def started(folder, **changed):
    """The process, and where it answers."""
    config = configuration(**changed)
    (folder / "exporter.json").write_text(json.dumps(config), encoding="utf-8")
    words = [sys.executable, str(lay_out(folder)), str(folder / "exporter.json")]
    return subprocess.Popen(
        words, stderr=subprocess.PIPE, text=True
    ), "http://127.0.0.1:%d" % config["port"]


def test_it_is_scraped_over_http(three, tmp_path):
    process, url = started(
        tmp_path,
        options={
            "endpoints": three.endpoint_list(),
            "members": three.ids,
            "retired": [],
            "api": "v1",
            "ca_path": "",
            "client_cert": "",
            "client_key": "",
        },
    )
    try:
        assert (
            "The metrics of shop (3 members) are at %s/metrics." % url in process.stderr.readline()
        )
        with urllib.request.urlopen(url + "/metrics", timeout=30) as answer:
            text, kind = answer.read().decode(), answer.headers["content-type"]
        assert (
            kind.startswith("text/plain; version=")
            and 'aether_cluster_quorum{cluster="shop"} 1.0' in text
            and "process_resident_memory_bytes" in text
        )
    finally:
        process.terminate()
        process.wait()
        process.stderr.close()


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
