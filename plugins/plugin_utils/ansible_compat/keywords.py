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

from ..plain import texts_in
from .running_task import RunningTask, running_task

OWN_CONDITION = re.compile(r"\baether__")
FREE_STRATEGIES = ("free", "host_pinned")
# Every host has these, but with other values once its own batch runs.
OF_OWN_BATCH = ("ansible_play_batch", "play_hosts")


@dataclass(frozen=True)
class PlayKeywords:
    id: str = ""
    order: str = "inventory"
    serial: Sequence[int | str] = (1,)
    strategy: str = "linear"

    @property
    def is_in_lockstep(self) -> bool:
        """Whether the hosts of a batch wait for each other after each task."""
        return not self.strategy.endswith(FREE_STRATEGIES)


def play_keywords() -> PlayKeywords:
    """Read those of the running play."""
    running = running_task()
    if running is None:
        return PlayKeywords()
    play = running.play
    return PlayKeywords(running.play_id, play.order or "inventory", play.serial, play.strategy)


def passes_conditions(host: str, variables: Mapping[str, Any]) -> bool | None:
    """Tell whether ``when`` lets the running role run on a host. ``variables``: those of the task.

    None if that shows only in the host's own batch, because it depends on results, or on facts
    that the host does not have yet.
    """
    running = running_task()
    if running is None or host == variables["inventory_hostname"]:
        return True
    conditions = list(_conditions(running))
    if not conditions:
        return True
    of_host = running.on_host(host)
    certain = conditions
    if host not in variables["ansible_play_batch"]:
        certain = [each for each in conditions if not _reads_late(each, host, running, variables)]
    templar = Templar(loader=running.play.get_loader(), variables=of_host)
    try:
        if not all(_is_true(condition, templar) for condition in certain):
            return False
    except AnsibleError:
        return None
    return True if certain == conditions else None


def _reads_late(
    condition: str, host: str, running: RunningTask, variables: Mapping[str, Any]
) -> bool:
    """Tell whether the condition reads what a host gets in its own batch.

    To evaluate it shows nothing: ``default()`` and ``is defined`` hide that a fact is missing.
    """
    own_host = variables["inventory_hostname"]
    of_host = running.on_host(host)
    own = running.on_host(own_host)
    gathered = set(of_host.get("ansible_facts") or ())
    missing = set(own.get("ansible_facts") or ()) - gathered
    names = _names_in(condition, of_host)
    if not names.isdisjoint([*OF_OWN_BATCH, *running.facts_set_on(own_host)]):
        return True
    # These two exist without any fact.
    if "ansible_facts" in names and (names & missing or not names & gathered):
        return True
    if "ansible_local" in names - gathered:
        return True
    undefined = names.difference(of_host, gathered)
    return any(
        name.startswith("ansible_") or (name in missing and name in own) for name in undefined
    )


def _names_in(condition: str, variables: Mapping[str, Any]) -> set[str]:
    """Collect the words of a condition, and those of the templates in the variables it names."""
    names: set[str] = set()
    texts = [condition]
    while texts:
        for name in set(re.findall(r"\w+", texts.pop())) - names:
            names.add(name)
            if name not in ("groups", "hostvars", "vars"):
                texts += [t for t in texts_in(variables.get(name)) if "{{" in t or "{%" in t]
    return names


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
