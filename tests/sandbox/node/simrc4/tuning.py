# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Thresholds, overrides of the configuration and logging levels (docs/product.md 8 and 9)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .answers import Failure, body_of
from .http import HandWritten, Request, Response
from .shown_settings import HIDDEN, SENSITIVE
from .state import Table, without

if TYPE_CHECKING:
    from .node import Node

LEVELS = ("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF")


def thresholds(node: Node, request: Request) -> list[Table]:
    known = node.state.thresholds.items()
    return [{"metric": metric, "warning": w, "critical": c} for metric, (w, c) in known]


def set_threshold(node: Node, request: Request) -> Table:
    body = body_of(request, metric=str, warning=(int, float), critical=(int, float))
    metric, warning, critical = body["metric"], float(body["warning"]), float(body["critical"])
    if not node.switches.forgets_thresholds:
        node.write(thresholds={**node.state.thresholds, metric: [warning, critical]})
    return {"status": "threshold_set", "metric": metric, "warning": warning, "critical": critical}


def delete_threshold(node: Node, request: Request, metric: str) -> Table:
    node.write(thresholds=without(node.state.thresholds, metric))
    return {"status": "threshold_removed", "metric": metric}


def config(node: Node, request: Request) -> Response:
    file = node.settings.shown if node.switches.config_shows_file else {}
    return Response(200, HandWritten({**file, **overrides_of(node)}))


def overrides(node: Node, request: Request) -> Response:
    return Response(200, HandWritten(overrides_of(node)))


def overrides_of(node: Node) -> Table:
    """Those of the cluster, and of this node."""
    known = node.state.overrides
    found = {**known.get("", {}), **known.get(node.id, {})}
    return {key: HIDDEN if SENSITIVE.search(key.lower()) else v for key, v in found.items()}


def set_override(node: Node, request: Request) -> Table:
    body, known = body_of(request, key=str, value=(str, int, float)), node.state.overrides
    scope, key, value = str(body.get("nodeId") or ""), body["key"], str(body["value"])
    node.write(overrides={**known, scope: {**known.get(scope, {}), key: value}})
    return {"status": "config_set", "key": key, "value": value}


def delete_override(node: Node, request: Request, *names: str) -> Table:
    """``names``: a key, or a node and a key."""
    scope, key, known = "".join(names[:-1]), names[-1], node.state.overrides
    node.write(overrides={**known, scope: without(known.get(scope, {}), key)})
    return {"status": "config_removed", "key": key}


def levels(node: Node, request: Request) -> Table:
    return node.state.levels


def set_level(node: Node, request: Request) -> Table:
    body = body_of(request, logger=str, level=str)
    if body["level"] not in LEVELS:
        raise Failure(400, "Invalid level. Must be one of: %s" % ", ".join(LEVELS))
    node.write(levels={**node.state.levels, body["logger"]: body["level"]})
    return {"status": "level_set", "logger": body["logger"], "level": body["level"]}


def delete_level(node: Node, request: Request, logger: str) -> Table:
    node.write(levels=without(node.state.levels, logger))
    return {"status": "level_reset", "logger": logger}
