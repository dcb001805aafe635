# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a message name an option as its reader can set it.

In a play or role of the collection that is a variable, in a task of the user the module's option.
A message writes an option in one of the forms of OPTION, or it names the variable.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from functools import cache
from pathlib import Path
from typing import Any, Callable

from ansible.module_utils.common.yaml import yaml_load

from ...module_utils.api.client import SET_KEY
from ...module_utils.api.connection import CONNECTION_SPEC
from ...module_utils.basics.errors import Data
from ..inventory.paths import ROOT
from ..inventory.variables import options

OPTION = re.compile(
    r"aether_\w+: \w+"  # the value of a variable is no option
    r"|(?:\b(?:[Tt]he o|O)ption )?'(?P<quoted>[a-z_]+)'"
    r"|(?<![\w.])(?P<set>[a-z_]+): (?:(?P<true>true)|\[(?P<entry>[a-z_]+)\])"
    r"|(?<![\w.=/\[-])(?P<bare>[a-z]+_[a-z_]+)(?![\w=/-]|\.\w)"
)
VARIABLE = re.compile(r"(?P<e>-e )?\b(?P<name>aether_\w+)(?:=(?P<value>[^\s,)]*[^\s,).]))?")
# What stands before a variable in a command that a message advises.
COMMAND = r"\b(%s)(\.yml)?( with)?( -e \S+)* $"
# Keys of results, at any depth, that the plays show beside the message.
SHOWN = ("table", "summary", "notes", "sentence", "findings")
PASSED = re.compile(r"lookup\('pragmatica.aether._variable', '(\w+)'[,)]")
SET_KEY_OPTION = "Set 'api_key' or AETHER_API_KEY."
# Options that the plays compute from a variable.
MADE_OF = {
    "aether_blueprint": {"src": "aether_blueprint"},
    "aether_capacity_info": {"window": "aether_window_seconds"},
    "aether_deploy": {"src": "aether_blueprint"},
    "_aether_counts": {"slice_instances": "aether_slice_instances"},
    "_aether_side": {"check_path": "aether_check_path", "check_headers": "aether_check_headers"},
    "_aether_plan_info": {"change": "aether_change", "confirmed_dead": "aether_confirm_dead"},
}


def for_reader(result: Data, module: str, spec: Collection[str], place: str) -> Data:
    """The result of a task. ``place``: the folder of its role or playbook."""
    is_own = any(Path(place).resolve().is_relative_to(ROOT / own) for own in ("playbooks", "roles"))

    def named(text: str) -> str:
        if is_own:
            return with_variables(text, module, spec)
        return with_options(text, module) if "aether_" in text else text

    found = _in_texts(result, named) if is_own else dict(result)
    if isinstance(result.get("msg"), str):
        found["msg"] = named(result["msg"])
    if result.get("warnings"):
        # Those of a module that ran on a host are objects of Ansible since ansible-core 2.19.
        found["warnings"] = _in_texts(result["warnings"], named, is_shown=True)
    return found


def _in_texts(value: Any, named: Callable[[str], str], is_shown: bool = False) -> Any:
    """A copy in which ``named`` has changed each text that a play shows."""
    if isinstance(value, dict):
        return {key: _in_texts(inner, named, key in SHOWN) for key, inner in value.items()}
    if isinstance(value, (list, tuple)):
        return [_in_texts(inner, named, is_shown) for inner in value]
    return named(value) if is_shown and isinstance(value, str) else value


def variables_of(module: str) -> dict[str, str]:
    """Option -> the variable that sets it in the plays of the collection."""
    shared = {name: "aether_" + name for name in CONNECTION_SPEC if "aether_" + name in options()}
    return {**shared, **passed_to(module)}


def with_variables(text: str, module: str, spec: Collection[str]) -> str:
    def variable(found: re.Match[str]) -> str:
        option = found["quoted"] or found["set"] or found["bare"]
        name = variables_of(module).get(option) if option in spec else None
        if name and found["set"]:
            return "-e %s=%s" % (name, found["true"] or found["entry"])
        return name or found[0]

    return OPTION.sub(variable, text)


def with_options(text: str, module: str) -> str:
    """Only for variables that a task of the collection has to pass: the module reads others."""
    names = {name: option for option, name in passed_to(module).items()}
    command = re.compile(COMMAND % "|".join(play.stem for play in ROOT.glob("playbooks/*.yml")))

    def option(found: re.Match[str]) -> str:
        name = names.get(found["name"])
        if not name or found["e"] and command.search(text[: found.start()]):
            return found[0]
        return "%s: %s" % (name, found["value"]) if found["value"] else "'%s'" % name

    return VARIABLE.sub(option, text).replace(SET_KEY, SET_KEY_OPTION)


@cache
def passed_to(module: str) -> dict[str, str]:
    """Option -> variable, as the tasks of the plays and roles have them."""
    passed = dict(MADE_OF.get(module, {}))
    for file in (*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")):
        text, key = file.read_text("utf-8"), f"pragmatica.aether.{module}"
        for arguments in _values_of(key, yaml_load(text)) if key in text else ():
            for option, value in (arguments or {}).items():
                if found := PASSED.search(str(value)):
                    passed[option] = found[1]
    return passed


def _values_of(key: str, part: Any) -> Iterator[Any]:
    """Those at any depth of a YAML document."""
    if isinstance(part, dict):
        if key in part:
            yield part[key]
        part = list(part.values())
    for inner in part if isinstance(part, list) else ():
        yield from _values_of(key, inner)
