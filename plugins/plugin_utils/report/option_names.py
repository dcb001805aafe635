# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a message name an option as its reader can set it.

In a play or role of the collection that is a variable, in a task of the user the module's option.
A message writes an option in one of the forms of OPTION, or it names the variable.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any, Callable

from ansible.module_utils.common.yaml import yaml_load

from ...module_utils.api.connection import CONNECTION_SPEC
from ...module_utils.basics.errors import Data
from ..inventory.variables import ROOT, options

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
# Options that the plays make of a variable with another name.
MADE_OF = {
    "aether_blueprint": {"src": "aether_blueprint"},
    "aether_capacity_info": {"window": "aether_window_seconds"},
    "aether_deploy": {"src": "aether_blueprint"},
    "aether_plan_info": {"confirmed_dead": "aether_confirm_dead"},
}


def option_of(variable: str, spec: Collection[str]) -> str:
    """A variable ends with the name of its option: ``aether_scale_timeout`` is ``timeout``."""
    return max(filter(variable.endswith, spec), key=len)


def for_reader(
    result: Data, module: str, spec: Collection[str], place: str, handed: Iterable[str]
) -> Data:
    """The result of a task.

    ``place``: the folder of its role or playbook. ``handed``: its ``aether__options``.
    """
    is_own = any(Path(place).resolve().is_relative_to(ROOT / own) for own in ("playbooks", "roles"))

    variables = variables_of(module, spec, handed) if is_own else {}

    def named(text: str) -> str:
        if is_own:
            return with_variables(text, variables)
        return with_options(text, module, spec) if "aether_" in text else text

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


def variables_of(module: str, spec: Collection[str], handed: Iterable[str]) -> dict[str, str]:
    """Option -> the variable that sets it, for one task of the collection."""
    shared = {name: "aether_" + name for name in CONNECTION_SPEC if "aether_" + name in options()}
    return {**shared, **MADE_OF.get(module, {}), **{option_of(name, spec): name for name in handed}}


def with_variables(text: str, variables: Mapping[str, str]) -> str:
    def variable(found: re.Match[str]) -> str:
        name = variables.get(found["quoted"] or found["set"] or found["bare"])
        if name and found["set"]:
            return "-e %s=%s" % (name, found["true"] or found["entry"])
        return name or found[0]

    return OPTION.sub(variable, text)


def with_options(text: str, module: str, spec: Collection[str]) -> str:
    """Only for variables that a task of the collection has to hand on: the module reads others."""
    handed = [name for task in own_tasks() if task[0] == module for name in task[1]]
    names = {name: option_of(name, spec) for name in handed}
    names.update({name: option for option, name in MADE_OF.get(module, {}).items()})
    command = re.compile(COMMAND % "|".join(play.stem for play in ROOT.glob("playbooks/*.yml")))

    def option(found: re.Match[str]) -> str:
        name = names.get(found["name"])
        if not name or found["e"] and command.search(text[: found.start()]):
            return found[0]
        return "%s: %s" % (name, found["value"]) if found["value"] else "'%s'" % name

    return VARIABLE.sub(option, text)


@cache
def own_tasks() -> list[tuple[str, list[str]]]:
    """(module, ``aether__options``) of each task in the plays and roles."""
    files = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")]
    return [task for file in files for task in _tasks(yaml_load(file.read_text("utf-8")))]


def _tasks(part: Any) -> Iterator[tuple[str, list[str]]]:
    for name in part if isinstance(part, dict) else ():
        if str(name).startswith("pragmatica.aether."):
            yield name.rpartition(".")[2], part.get("vars", {}).get("aether__options", [])
    for inner in (
        part.values() if isinstance(part, dict) else part if isinstance(part, list) else ()
    ):
        yield from _tasks(inner)
