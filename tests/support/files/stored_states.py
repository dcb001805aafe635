# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The states in tests/stored, and simulated members whose state is set and read directly."""

from __future__ import annotations

from pathlib import Path

from support.clusters.rc4_members import OPEN, Members

STORED = Path(__file__).resolve().parents[2] / "stored"
CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
GREETER, APP = "com.example:greeter:1.0.0", "com.example:app:1.0.0"
BUILT_IN = "entity.checkpoint.lag.max"  # a threshold that is no part of the state


def members(folder, repositories='"local", "builtin"', toml=OPEN, **switches):
    """Three nodes that do not run yet. Slices of org.example need no JAR there."""
    toml += f"[slice]\nrepositories = [{repositories}]\n"
    return Members(folder, toml, **{"artifacts": "org.example", **switches})


def blueprint_text(identity, artifact, instances=3):
    return (
        f'id = "{identity}"\n[[slices]]\nartifact = "{artifact}"\n'
        f"instances = {instances}\nminAvailable = 2\n"
    )


def write(cluster, path, body=b"", method="POST"):
    """Change the state without the code under test. ``path`` is below /api/v1."""
    response = cluster.request(min(cluster.running), method, "/api/v1" + path, body)
    assert response.status == 200, response.body


def set_threshold(cluster, metric, warning, critical):
    write(cluster, "/thresholds", {"metric": metric, "warning": warning, "critical": critical})


def thresholds(cluster, node="n1"):
    shown = [entry for entry in cluster.get(node, "/thresholds") if entry["metric"] != BUILT_IN]
    return {entry["metric"]: (entry["warning"], entry["critical"]) for entry in shown}


def overrides(cluster, node="n1"):
    return cluster.get(node, "/config/overrides")


def whole(cluster, node="n1"):
    """Everything that a cluster can lose, as one member shows it."""
    documents = [cluster.get(node, "/blueprints/" + identity) for identity in cluster.blueprints()]
    slices = cluster.get(node, "/slices").get("slices", [])
    return {
        "blueprints": {
            d["id"]: {s["artifact"]: s["instances"] for s in d["slices"]} for d in documents
        },
        "counts": {s["artifact"]: (s["targetInstances"], s["minInstances"]) for s in slices},
        "thresholds": thresholds(cluster, node),
        "levels": cluster.get(node, "/logging/levels"),
        "overrides": overrides(cluster, node),
    }
