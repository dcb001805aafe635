# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the facts that the collection sets for its templates out of the user's tasks.

A fact outlasts its role and its play, and Ansible ranks it above their variables.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path
from typing import Any

from ..ansible_compat.running_task import RunningTask, running_task
from ..run_state import HostResults
from .paths import is_in_own_tasks

Key = tuple[str, str]  # the host, and the name of the variable


def own_facts(running: RunningTask, hosts: Iterable[str]) -> dict[Key, Mapping[str, Any]]:
    """Return what the checks have noted of each. One with another value by now is the user's."""
    facts = {host: running.facts_set_on(host) for host in hosts}
    notes = {}
    for note in (note for known in facts.values() for note in HostResults(known).translated):
        host, name = note["host"], note["name"]
        if name not in facts.get(host, ()):
            continue
        if note.get("value") is None or is_same(note["value"], facts[host][name]):
            notes[host, name] = note
    return notes


def is_same(value: Any, fact: Any) -> bool:
    """Before ansible-core 2.19, set_fact makes a text of a number."""
    return fact in (value, str(value))


@cache
def forget_in_users_task(running: RunningTask) -> list[Key]:
    """Forget those that plugins derive from the variables themselves, and list them."""
    is_ours = is_in_own_tasks(Path(running.task.get_path()).resolve().parent)
    if is_ours or running.task.action.endswith("_aether_inventory_check"):  # that replaces them
        return []
    notes = own_facts(running, running.all_hosts)
    derived = [key for key, note in notes.items() if note.get("is_derived")]
    for host, name in derived:
        running.forget_fact(host, name)
    return derived


def without_own_facts(task_vars: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the variables of a user's task with the values that such facts hide."""
    running = running_task()
    host = str(task_vars.get("inventory_hostname"))
    forgotten = forget_in_users_task(running) if running else []
    names = {name for owner, name in forgotten if owner == host}
    if running is None or not names:
        return task_vars
    uncovered = running.without_defaults(running.on_host(host))
    variables = {name: value for name, value in task_vars.items() if name not in names}
    variables.update({name: uncovered[name] for name in names if name in uncovered})
    return variables
