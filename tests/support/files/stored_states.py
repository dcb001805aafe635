# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores what earlier releases have saved in tests/stored."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state

from support.clusters.fakes import run

STORED = Path(__file__).resolve().parents[2] / "stored"
CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
CHECKOUT, GREETER = "org.example:checkout:1.0.0", "com.example:greeter:1.0.0"


def whole(cluster, node):
    """Everything that a cluster can lose, as one member shows it."""
    blueprints = [b["id"] for b in cluster.get(node, "/api/blueprints")["blueprints"]]
    documents = [cluster.get(node, "/api/blueprint/" + identity) for identity in blueprints]
    overrides = cluster.get(node, "/api/config/overrides")
    slices = cluster.get(node, "/api/slices")["slices"]
    return {
        "blueprints": {
            d["id"]: {s["artifact"]: s["instances"] for s in d["slices"]} for d in documents
        },
        "counts": {s["artifact"]: (s["targetInstances"], s["minInstances"]) for s in slices},
        "thresholds": cluster.get(node, "/api/thresholds"),
        "levels": cluster.get(node, "/api/logging/levels"),
        "overrides": {k: v for k, v in overrides.items() if not k.startswith("scaling-cooldown/")},
        "jars": {a: sha1 for a in (CART, GREETER) for sha1 in sha1_of(cluster, node, a)},
    }


def sha1_of(cluster, node, artifact):
    """The SHA-1 of the artifact in the repository, as a list of one or none."""
    group, name, version = artifact.split(":")
    path = "/repository/info/%s/%s/%s" % (group.replace(".", "/"), name, version)
    status, document = cluster.request("GET", node, path)
    return [document["sha1"]] if status == 200 else []


def restore(cluster, path):
    options = {"overrides": {"shop.password": "again"}, "timeout": 20.0, "stable_for": 0.1}
    return run(state, cluster, path=str(path), **options)
