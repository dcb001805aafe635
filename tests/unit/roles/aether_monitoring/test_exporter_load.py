# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter's load follows from counters, and not from Aether's summaries."""

from __future__ import annotations

import time

import pytest
from support.hosts.scraping import scrape, watch
from support.hosts.watching_shop import shop

CART = {"artifact": "org.example:cart:1.0.0", "slice": "org.example:cart"}


@pytest.fixture
def cluster(tmp_path):
    with shop(tmp_path) as started:
        yield started


def two_scrapes(exporter, watcher):
    first = scrape(exporter, watcher)
    time.sleep(2)
    return first, scrape(exporter, watcher)


def test_calls_are_those_of_the_present(exporter, cluster):
    cluster.set("n2", requests=10_000, request_latency=7)
    time.sleep(1)
    cluster.set("n2", requests=50, request_latency=200)
    first, second = two_scrapes(exporter, watch(exporter, cluster))
    for name, growth in (("calls", 100), ("call_seconds", 20)):
        counter = f"aether_slice_{name}_total"
        grown = second(counter, node="n2", **CART) - first(counter, node="n2", **CART)
        assert grown == pytest.approx(growth, rel=0.05)
        assert second(counter, node="n1", **CART) == 0
    assert second.of_nodes("aether_request_latency_seconds") == {"n2": pytest.approx(0.2)}


def test_other_processes_are_not_the_nodes(exporter, cluster):
    cluster.set("n2", cpu=0.03, other_cpu=0.97)
    watcher = watch(exporter, cluster)
    first, second = two_scrapes(exporter, watcher)
    assert first("aether_cpu_usage_ratio", node="n2") is None
    for numbers in (second, scrape(exporter, watcher)):
        assert numbers("aether_cpu_usage_ratio", node="n2") == pytest.approx(0.03, abs=0.005)
        assert numbers("aether_host_load_ratio", node="n2") == 1


def test_a_restart_leaves_out_one_mean(exporter):
    meter = exporter.load.Meter()
    readings = [(0, 900), (10, 910), (20, 4), (30, 6)]
    counters = [exporter.load.Counters(at, cpu_seconds=used, cores=2) for at, used in readings]
    usages = map(meter.usage_until, counters)
    assert [usage and usage.cpu for usage in usages] == [None, 0.5, None, 0.1]
