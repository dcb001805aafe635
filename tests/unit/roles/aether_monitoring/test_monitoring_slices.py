# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter tells of slices without an instance, of removed blueprints, and former names."""

from __future__ import annotations

import pytest
import yaml
from prometheus_client import CollectorRegistry, generate_latest
from support.clusters.large import ENDPOINTS, Large
from support.hosts.watching import rules

GONE = "org.example:gone:1.0.0"


class Lacking(Large):
    """The last slice has no instance, so the list of slices lacks it. One blueprint was removed."""

    def made(self, member, path):
        if path == "/api/slices":
            return {"slices": [self.placed(n) for n in range(len(self.slices) - 1)]}
        if path == "/api/events" and member == "node2":
            failed = {"artifact": self.slices[0], "nodeId": "node1", "reason": "No configuration"}
            return [
                self.event(0, "BLUEPRINT_DEPLOYED", {"artifactCoords": GONE}),
                self.event(1, "DEPLOYMENT_FAILED", failed),
            ]
        return super().made(member, path)

    def event(self, second, kind, details):
        return {"timestamp": "2026-01-01T00:00:0%dZ" % second, "type": kind, "details": details}


@pytest.fixture(scope="module")
def text(exporter):
    config = {"cluster": "shop", "timeout": 60.0, "keeper_port": 0}
    options = {"endpoints": ENDPOINTS, "api": "v1"}
    watcher = exporter.watcher.Watcher({**config, "options": options})
    watcher.sides[""].session.client._transport = Lacking(3).transport()
    registry = CollectorRegistry()
    registry.register(watcher)
    return generate_latest(registry).decode()


def test_a_slice_without_an_instance_has_0_of_2(text):
    labels = '{artifact="org.example:part-2:1.0.0",cluster="shop"}'
    assert "aether_slice_active_instances%s 0.0" % labels in text
    assert "aether_slice_wanted_instances%s 2.0" % labels in text


def test_a_blueprint_that_the_product_removed(text):
    assert 'aether_blueprint_removed{blueprint="%s",cluster="shop"} 1.0' % GONE in text


def test_values_of_the_user_stay_values_in_the_rules():
    url = 'http://wiki/"a": b'
    for group in yaml.safe_load(rules(aether_monitoring_runbook_url=url))["groups"]:
        assert all(r["annotations"]["runbook_url"].startswith(url + "#") for r in group["rules"])
