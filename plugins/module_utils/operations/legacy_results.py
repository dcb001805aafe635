# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Results keep the names that they had in release 0.1.0, beside the present ones.

The names of options and variables are in plugin_utils/legacy/names.py, those of plugins in
meta/runtime.yml.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..basics.errors import Data

# Present name -> former one.
NAMES = {"healthy": "sound", "ids": "voters", "in_sync": "has_state"}
KINDS = {
    "late_change": "refused",
    "newer_state": "refused",
    "no_member_answers": "nobody",
    "not_added": "needs_restart",
    "other_state": "refused",
    "out_of_sync": "needs_restart",
}
CODES = {
    "cpu_high": "cpu",
    "heap_high": "heap",
    "no_member_answers": "nobody",
    "size": "voters",
    "small_host": "small",
}
# What a step of a plan was called.
KINDS_OF_STEPS = ("start", "add", "roll", "stop", "finish", "heal", "write")
STEPS = {"form": "start", "join": "add", "restart": "roll", "stop": "stop"}
OPERATIONS = {
    "start": "bootstrap",
    "add": "grow",
    "replace": "grow",
    "remove": "shrink",
    "restart": "roll",
    "upgrade": "roll",
    "adopt": "roll",
    "full_restart": "restart",
}


def of_cluster(data: Data) -> Data:
    """A cluster, a member of it, or the document that aether_info is asked about."""
    for present, former in NAMES.items():
        if present in data:
            data.setdefault(former, data[present])
    return data


def of_failure(failure: Data) -> Data:
    """``kinds`` and ``codes`` have the present names and the former ones."""
    kind = failure["kind"]
    failure["kinds"] = _both([kind], KINDS)
    if "codes" in failure:
        failure["codes"] = _both(failure["codes"], CODES)
    return failure


def of_node(result: Data) -> Data:
    """What aether_node returns."""
    node = of_cluster(result["node"])
    needs_restart = bool(result["restart_reason"])
    return {**result, "needs_restart": needs_restart, "has_state": node["in_sync"]}


def of_plan(plan: Data) -> Data:
    """With the action of each node, and the nodes of each action."""
    nodes, steps = dict.fromkeys(plan["members"], {"action": "none", "why": ""}), plan["steps"]
    for step, following in zip(steps, [*steps[1:], {"action": ""}]):
        step.update(next=following["action"], releases={})
        if step["action"] in STEPS:  # the others change no node
            action = STEPS[step["action"]] if step["new"] or step["action"] != "join" else "start"
            nodes[step["node"]] = {"action": action, "why": step["reason"]}
    doing = {"to_" + k: [i for i in nodes if nodes[i]["action"] == k] for k in KINDS_OF_STEPS}
    nodes = {i: {**node, "leads": i == plan["leader"]} for i, node in nodes.items()}
    operation = OPERATIONS[plan["change"]]
    return {**plan, **doing, "operation": operation, "nodes": nodes, "artifacts": {}}


def _both(names: Sequence[str], former: Mapping[str, str]) -> Sequence[str]:
    return list(dict.fromkeys([*names, *(former[n] for n in names if n in former)]))
