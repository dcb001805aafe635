# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the conditions in the roles and playbooks, with the variables that their tasks see."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

# What the task does if the condition is true, and if it is false.
OUTCOMES = {
    "when": ("runs", "skips"),
    "failed_when": ("fails", "succeeds"),
    "that": ("accepts", "refuses"),
    "until": ("ends", "repeats"),
    "ignore_errors": ("ignores_errors", "heeds_errors"),
    # Options that protect a state
    "keep_newer": ("keeps_newer", "compares_newer"),
    "refuse_newer": ("refuses_newer", "accepts_newer"),
}
TASK_LISTS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")
EXPRESSION = re.compile(r"\{\{ ((?:(?!\}\}).)*) \}\}", re.S)
TOKEN = re.compile(r"""'[^']*'|"[^"]*"|[\[\](){}]|\b(?:and|or)\b""")


@dataclass(frozen=True)
class Condition:
    """One keyword of one task. A name that a file repeats gets a number, as in ``Stop (2)``."""

    task: str
    keyword: str
    items: tuple[str, ...]  # all must hold
    variables: Mapping[str, Any]  # of the role, the play, the blocks and the task

    @property
    def expression(self) -> str:
        return " and ".join(f"({item})" for item in self.items)

    @property
    def is_constant(self) -> bool:
        return self.items in (("True",), ("False",))


@cache
def read(path: Path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader)


def task_files(root: Path) -> list[Path]:
    paths = [*root.glob("roles/*/tasks/**/*.yml"), *root.glob("roles/*/handlers/*.yml")]
    paths += [path for path in root.glob("playbooks/**/*.yml") if path.parent.name != "vars"]
    return sorted(paths)


def conditions_in(path: Path) -> Iterator[Condition]:
    role_file = path.parents[1] / "vars" / "main.yml"
    of_role = read(role_file) if role_file.exists() else {}
    names: Counter[str] = Counter()
    for task, variables in _tasks(read(path), of_role, path.parent):
        if not (keywords := _keywords(task)):
            continue
        name = task.get("name") or task["role"]
        names[name] += 1
        label = name if names[name] == 1 else f"{name} ({names[name]})"
        for keyword, items in keywords.items():
            expressions = tuple(expression_in(item) or str(item) for item in items)
            yield Condition(label, keyword, expressions, variables)


def expression_in(value: Any) -> str:
    """Return what is between the braces, if the value is nothing but one expression."""
    match = EXPRESSION.fullmatch(str(value))
    return match[1] if match else ""


def operands(expression: str, offset: int = 0) -> Iterator[slice]:
    """Locate the smallest parts that ``and`` and ``or`` join, also within parentheses."""
    outer = list(_outer_tokens(expression))
    joint = next((token for token in outer if token[0] in ("and", "or")), None)
    bracketed = re.fullmatch(r"\s*(?:not )?\((.*)\)\s*", expression, re.S)
    if joint:
        yield from operands(expression[: joint.start()], offset)
        yield from operands(expression[joint.end() :], offset + joint.end())
    elif bracketed and len(outer) == 1:
        yield from operands(bracketed[1], offset + bracketed.start(1))
    else:
        start, end = re.fullmatch(r"\s*(?:not )?(.*?)\s*", expression, re.S).span(1)
        yield slice(offset + start, offset + end)


def _outer_tokens(expression: str) -> Iterator[re.Match]:
    depth = 0
    for token in TOKEN.finditer(expression):
        if depth == 0:
            yield token
        if token[0] in "([{":
            depth += 1
        elif token[0] in ")]}":
            depth -= 1


def _tasks(entries: list, inherited: Mapping, folder: Path) -> Iterator[tuple[dict, dict]]:
    """Yield each play, block and task with its variables."""
    for entry in entries:
        variables = {**inherited, **entry.get("vars", {})}
        for name in as_list(entry.get("vars_files", [])):
            variables.update(read(folder / name))
        yield entry, variables
        roles = [role for role in entry.get("roles", []) if isinstance(role, dict)]
        tasks = [task for key in TASK_LISTS for task in entry.get(key, [])]
        yield from _tasks(roles + tasks, variables, folder)


def _keywords(task: dict) -> dict[str, list]:
    """Collect those of the task itself, of its module, and those that an include applies."""
    options = [value for value in task.values() if isinstance(value, dict)]
    applied = [each.get("apply", {}) for each in options]
    keywords: dict[str, list] = {}
    for place in (task, *options, *applied):
        for keyword in filter(place.__contains__, OUTCOMES):
            keywords.setdefault(keyword, []).extend(as_list(place[keyword]))
    return keywords


def as_list(value: Any) -> list:
    return value if isinstance(value, list) else [value]
