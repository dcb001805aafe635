# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configures the exporter for a simulated cluster, and scrapes it."""

from __future__ import annotations

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from prometheus_client import CollectorRegistry, generate_latest
from prometheus_client.parser import text_string_to_metric_families
from simrc4.free_ports import free_ports
from simrc4.settings import derived_key
from simrc4.world import SECRET

TIMEOUT = 2.0  # a member that answers nothing is given up after half of it
KEY = derived_key(SECRET)


class Numbers:
    """What one scrape tells: (name, labels but ``cluster``) -> value."""

    def __init__(self, text):
        self.text, self.found = text, {}
        for family in text_string_to_metric_families(text):
            for sample in family.samples:
                labels = dict(sample.labels)
                assert labels.pop("cluster") == "shop"
                self.found[sample.name, frozenset(labels.items())] = sample.value

    def __call__(self, name, **labels):
        """The value, None where it is not told."""
        defaults = {"file": ""} if "certificate" in name else {}
        return self.found.get((name, frozenset({**defaults, **labels}.items())))

    def of_nodes(self, name):
        return {
            dict(labels)["node"]: value
            for (known, labels), value in sorted(self.found.items(), key=str)
            if known == name
        }

    def names(self):
        return {name for name, _labels in self.found}

    def findings(self):
        return {
            (dict(labels)["code"], dict(labels)["node"])
            for name, labels in self.found
            if name == "aether_cluster_finding"
        }


def asking(exporter, endpoints, keeper_port=0, timeout=TIMEOUT, **options):
    options = {"endpoints": endpoints, "api_key": KEY, **options}
    known = {"cluster": "shop", "timeout": timeout, "keeper_port": keeper_port, "options": options}
    return exporter.watcher.Watcher(known)


def watch(exporter, cluster, **options):
    return asking(exporter, cluster.endpoint_list(), **options)


def scrape(exporter, watcher):
    registry = CollectorRegistry()
    registry.register(watcher)
    return Numbers(generate_latest(registry).decode())


def configuration(**changed):
    """As the role would write it."""
    config = {
        "cluster": "shop",
        "listen": "127.0.0.1",
        "port": free_ports()[1],
        "keeper_port": 0,
        "timeout": TIMEOUT,
        "options": {"endpoints": []},
    }
    return dict(config, **changed)


class _Answering(BaseHTTPRequestHandler):
    def do_GET(self):
        answer = self.server.answer
        text = json.dumps(answer(self.path) if callable(answer) else answer).encode()
        self.send_response(200 if self.path.startswith(self.server.below) else 404)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_unused):
        pass


@contextmanager
def answering_server(answer, below="/"):
    """Serve data, or a function of the path. All members have one host, so also one keeper."""
    with ThreadingHTTPServer(("127.0.0.1", 0), _Answering) as server:
        server.answer = answer
        server.below = below
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
