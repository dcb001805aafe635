# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options of modules and variables of the inventory as earlier releases had them.

To drop one, remove its line. An option that only has another name is an alias in the argument spec.
A variable that had no prefix is an alias in meta/variables.yml.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any, NamedTuple, Optional

from ansible.errors import AnsibleActionFail
from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils.basics.errors import Data, with_code
from ..inventory.variables import EMPTY, as_list, options

# What each value means now. It raises ValueError for one that cannot be respected any more. None:
# the name has no effect.
Meanings = Mapping[str, Optional[Callable[[Any], Data]]]

CHANGES = {
    "bootstrap": "start",
    "grow": "add",
    "roll": "restart",
    "shrink": "remove",
    "restart": "full_restart",
}


def _replacing(value: Any) -> Data:
    ids = as_list(value)
    if not ids:
        return {}
    return {"change": "replace", "replace": ",".join(map(str, ids)), "confirmed_dead": ids}


def _machines(value: Any) -> Data:
    """The facts of hosts, as aether_capacity_info gets them from the inventory."""
    nothing = {"available_mb": 0, "load": 0.0, "disk_mb": 0}
    return {"hosts": [{"id": m["node"], "seen": {"machine": {**nothing, **m}}} for m in value]}


def _roll_lists(value: Any) -> Data:
    if not boolean(value, strict=False):
        raise ValueError(
            "A new node gets in sync only if every member has it in its peer list, so each member"
            " restarts once. Leave it out"
        )
    return {}


def _restarted(value: Any) -> Data:
    if as_list(value):
        raise ValueError(
            "To continue a restart that ended early, give the time when it began as 'since', or as"
            " aether_since=TIME. For a new restart, leave it out"
        )
    return {}


def _finish(value: Any) -> Data:
    if value not in ("roll_lists", "keep_lists"):
        text = "To remove members by a full restart, run full_restart with -e aether_remove=ID"
        raise ValueError(text)
    return {"aether_keep_lists": value == "keep_lists"}


OPTIONS: dict[str, Meanings] = {
    "aether_capacity_info": {"machines": _machines},
    "aether_drain": {
        "allow": lambda value: {
            "allow": [i.replace("unsound", "unhealthy") for i in as_list(value)]
        }
    },
    "aether_node": {
        **dict.fromkeys(("among", "settle")),
        **dict.fromkeys(("must_have_state", "on_stateless"), lambda value: {}),  # see tolerated
    },
    "aether_plan_info": {
        **dict.fromkeys(("abandoned", "disk_lists", "former", "machines", "stale", "stopped")),
        "dead": lambda value: {"remove_dead": True} if as_list(value) else {},
        "leaving": lambda value: {"confirmed_dead": as_list(value)},
        "operation": lambda value: {"change": CHANGES.get(value, value)},
        "removing": lambda value: {"remove": as_list(value)},
        "replacing": _replacing,
        "restarted": _restarted,
        "roll_lists": _roll_lists,
        "window": None,
    },
    "aether_preflight": {
        "accept": lambda value: {"accept": [i.replace("voters", "size") for i in as_list(value)]}
    },
}
VARIABLES: Meanings = {
    **dict.fromkeys(
        (
            "aether_baseline",
            "aether_gone_timeout",
            "aether_heal_pause",
            "aether_in_process",
            "aether_join_heal_attempts",
            "aether_leader_timeout",
            "aether_leader_too",
            "aether_must_have_state",
            "aether_new_nodes",
            "aether_not_yet",
            "aether_operation",
            "aether_serial",
        )
    ),
    "aether_finish": _finish,
    "aether_heal_attempts": lambda value: {"aether_sync_attempts": value},
    "aether_restart_token": _restarted,
    "aether_roll_lists": _roll_lists,
}
# These variables are only about one change of members.
CHANGE_OF = {
    "aether_finish": "remove",
    "aether_restart_token": "restart",
    "aether_roll_lists": "add",
}


class Present(NamedTuple):
    """``values``: present name -> (former name, value). ``errors``, ``notes``: sentences."""

    values: dict[str, tuple[str, Any]]
    errors: list[str]
    notes: list[str]


def present(known: Meanings, given: Mapping[str, Any]) -> Present:
    """What the former names in ``given`` mean now."""
    found = Present({}, [], [])
    for name in sorted(set(known) & set(given), reverse=True):  # replacing before operation
        meaning, value = known[name], given[name]
        if meaning is None:
            if value:
                found.notes.append("%s has no effect any more. Remove it." % name)
        elif value not in EMPTY:
            try:
                for new, translated in meaning(value).items():
                    found.values.setdefault(new, (name, translated))
            except ValueError as error:
                text = "%s=%s is not possible any more. %s."
                found.errors.append(text % (name, value, error))
    return found


def name_in_use(name: str, variables: Mapping[str, Any]) -> str:
    """``name``, or its former name without a prefix if only that is set.

    This gives no warning, because ``version`` or ``retry`` may be meant for other plays.
    """
    names = (name, *options().get(name, {}).get("aliases", ()))
    return next((known for known in names if variables.get(known) not in EMPTY), name)


def hidden_names(of_command: Collection[str], variables: Mapping[str, Any]) -> dict[str, str]:
    """Former name -> present name, where the command sets the first and the second would win."""
    return {
        former: name
        for name, option in options().items()
        for former in option.get("aliases", ())
        if former in of_command and variables.get(name) not in EMPTY
    }


def with_present_options(module: str, given: Data) -> tuple[Data, list[str]]:
    """The arguments with present names, and a sentence for each that has no effect any more.

    ``module``: without the name of the collection. Raises AnsibleActionFail for a value that
    the module cannot respect any more.
    """
    known = OPTIONS.get(module, {})
    found = present(known, given)
    if found.errors:
        raise AnsibleActionFail(with_code(" ".join(found.errors), "bad_input"))
    translated = {name: value for name, (_former, value) in found.values.items()}
    return {**translated, **{n: v for n, v in given.items() if n not in known}}, found.notes


def tolerated(module: str, given: Data, failure: Mapping[str, Any]) -> bool:
    """Whether the task asked to end well although a node is not in sync."""
    if module != "aether_node" or failure.get("kind") not in ("out_of_sync", "not_connected"):
        return False
    content = not boolean(given.get("must_have_state", True), strict=False)
    is_out_of_sync = failure.get("reason") == "out_of_sync"
    return given.get("on_stateless") == "report" or content and is_out_of_sync
