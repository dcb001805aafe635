# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keywords that a user has put around a role. Ansible has no variables for them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar

from .running_task import RunningTask, running_task

OWN_CONDITION = re.compile(r"\baether__")


@dataclass(frozen=True)
class PlayKeywords:
    id: str = ""
    order: str = "inventory"
    serial: Sequence[int | str] = (1,)
    strategy: str = "linear"


def play_keywords() -> PlayKeywords:
    """Read those of the running play."""
    running = running_task()
    if running is None:
        return PlayKeywords()
    play = running.play
    return PlayKeywords(running.play_id, play.order or "inventory", play.serial, play.strategy)


def passes_conditions(host: str, variables: Mapping[str, Any]) -> bool | None:
    """Tell whether ``when`` lets the running role run on a host. ``variables``: those of the task.

    None if that shows only in the host's own batch, because it depends on facts or results.
    """
    running = running_task()
    if running is None or host == variables["inventory_hostname"]:
        return True
    conditions = list(_conditions(running))
    if host not in variables["ansible_play_batch"]:
        results = running.facts_set_on(variables["inventory_hostname"])
        if results.keys() & re.findall(r"\w+", " ".join(conditions)):
            return None
    if not conditions:
        return True
    templar = Templar(loader=running.play.get_loader(), variables=running.on_host(host))
    try:
        return all(_is_true(condition, templar) for condition in conditions)
    except AnsibleError:
        return None


def _conditions(running: RunningTask) -> Iterator[str]:
    """List the user's conditions. A task inherits those of imports, but not those of includes."""
    for task in _with_includes(running.task):
        for condition in task.when:
            if isinstance(condition, str) and not OWN_CONDITION.search(condition):
                yield condition


def _with_includes(task: Any) -> Iterator[Any]:
    while task is not None:
        yield task
        task = task.get_first_parent_include()


def _is_true(condition: str, templar: Any) -> bool:
    if hasattr(templar, "evaluate_conditional"):  # since ansible-core 2.19
        return bool(templar.evaluate_conditional(condition))
    return bool(templar.template(f"{{% if {condition} %}}met{{% endif %}}"))
