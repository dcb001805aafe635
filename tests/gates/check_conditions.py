# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets Ansible evaluate each condition of the roles and playbooks in the cases of conditions/.

It prints how often each came out true and false, and the problems as errors. tests/README.md says
how to write a case. This is a program, because Ansible has to load the collection itself.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatch
from functools import reduce
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.vars import merge_hash
from task_conditions import (
    OUTCOMES,
    Condition,
    as_list,
    conditions_in,
    expression_in,
    operands,
    read,
    task_files,
)

CASES = "tests/gates/conditions"
ALWAYS = "always"
USUAL = {"inventory_hostname": "n1", "ansible_check_mode": False}


@dataclass(frozen=True)
class Case:
    written: Mapping[str, Any]
    variables: Mapping[str, Any]
    expected: bool


def cases_of(condition: Condition, entry: Mapping[str, Any]) -> list[Case]:
    """Read a task's entry. Each case says only what differs from the first one."""
    if_true, if_false = OUTCOMES[condition.keyword]
    listed = [
        ({} if written == ALWAYS else written, outcome == if_true)
        for outcome in entry
        if outcome in (if_true, if_false)
        for written in as_list(entry[outcome])
    ]
    return [
        Case(written, _nested({**USUAL, **listed[0][0], **written}), expected)
        for written, expected in listed
    ]


def _nested(flat: Mapping[str, Any]) -> dict:
    """Turn ``a.b: 1`` into ``a: {b: 1}``. None leaves the last key undefined."""
    branches = []
    for path, value in flat.items():
        *parents, key = path.split(".")
        branch = {} if value is None else {key: value}
        for parent in reversed(parents):
            branch = {parent: branch}
        branches.append(branch)
    return reduce(merge_hash, branches)


def _trusted(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _trusted(each) for key, each in value.items()}
    if isinstance(value, list):
        return [_trusted(each) for each in value]
    return trust_as_template(value) if isinstance(value, str) else value


def evaluate(items: tuple[str, ...], condition: Condition, case: Case) -> bool | str:
    """Return whether all items hold, or Ansible's error."""
    templar = Templar(DataLoader(), _trusted({**condition.variables, **case.variables}))
    try:
        return all(templar.evaluate_conditional(trust_as_template(item)) for item in items)
    except AnsibleError as error:
        return str(error)


def spelled_out(expression: str, definitions: Mapping[str, Any]) -> str:
    """Replace each operand that is a variable of the role or play with its own expression."""
    for place in reversed(list(operands(expression))):
        if definition := expression_in(definitions.get(expression[place])):
            expression = _replaced(expression, place, spelled_out(definition, definitions))
    return expression


def _replaced(expression: str, place: slice, operand: object) -> str:
    return f"{expression[: place.start]}({operand}){expression[place.stop :]}"


def untested_operands(condition: Condition, cases: list[Case]) -> Iterator[str]:
    """Name the operands that could be constants without any case noticing it."""
    given = cases[0].variables
    definitions = {name: value for name, value in condition.variables.items() if name not in given}
    expression = spelled_out(condition.expression, definitions)
    places = list(operands(expression))
    if len(places) == 1:
        return
    for place in places:
        for constant in (True, False):
            faulty = (f"({_replaced(expression, place, constant)}) is truthy",)
            if all(evaluate(faulty, condition, case) == case.expected for case in cases):
                yield f"no case depends on `{expression[place]}` being {not constant}"


def problems_of(condition: Condition, cases: list[Case], seen: list[bool | str]) -> list[str]:
    words = dict(zip((True, False), OUTCOMES[condition.keyword]))
    wrong = [
        f"expected '{words[case.expected]}' with {case.written}, got: {words.get(result, result)}"
        for case, result in zip(cases, seen)
        if result != case.expected
    ]
    possible = [condition.items == ("True",)] if condition.is_constant else [True, False]
    unseen = [f"'{words[result]}'" for result in possible if result not in seen]
    if unseen and not wrong:
        return [f"add a case for {' and '.join(unseen)} of {condition.expression}"]
    return wrong or list(untested_operands(condition, cases))


def check_file(root: Path, name: str, entries: Mapping[str, Any]) -> Iterator[str]:
    unused = {(task, outcome) for task, entry in entries.items() for outcome in entry}
    for condition in conditions_in(root / name):
        cases = cases_of(condition, entries.get(condition.task, {}))
        seen = [evaluate(condition.items, condition, case) for case in cases]
        place = f"{name}: {condition.task}: {condition.keyword}"
        print(f"{seen.count(True)} true, {seen.count(False)} false: {place}")
        yield from (f"{place}: {problem}" for problem in problems_of(condition, cases, seen))
        unused -= {(condition.task, outcome) for outcome in OUTCOMES[condition.keyword]}
    for task, outcome in sorted(unused):
        yield f"{name}: {task}: the case '{outcome}' has lost its task or its condition"


def check_tree(root: Path) -> Iterator[str]:
    tables = reduce(merge_hash, map(read, sorted((root / CASES).glob("*.yml"))))
    exempt = tables.pop("exempt", [])
    names = [str(path.relative_to(root)) for path in task_files(root)]
    for name in names:
        if name in tables or not any(fnmatch(name, pattern) for pattern in exempt):
            yield from check_file(root, name, tables.get(name, {}))
    for pattern in (*tables, *exempt):
        if not any(fnmatch(name, pattern) for name in names):
            yield f"{pattern}: {CASES} names it, but there is no such file"


if __name__ == "__main__":
    init_plugin_loader()
    sys.exit("\n".join(check_tree(Path.cwd())) or 0)
