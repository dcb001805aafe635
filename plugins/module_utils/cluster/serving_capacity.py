# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How many instances serve during each step of a plan.

A member runs one instance of a slice at most, so a drain needs a member without one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from .load import is_overloaded
from .plan import Step
from .report import short, some

USE_SWITCHOVER = "Requests may fail then. The playbook switchover keeps the full capacity."
FEWEST = 2  # instances of a slice that stay, unless a drain cannot do without a lower count


@dataclass(frozen=True)
class Room:
    """What the drains of a removal need before its first step."""

    most_instances: int  # that the tightest step allows
    wanted: Mapping[str, int]  # the lower counts that the inventory gives the smaller cluster
    leaving: Sequence[str] = ()
    is_required: bool = True  # without it, the removal does not begin

    def counts(self, running: Mapping[str, int]) -> dict[str, int]:
        """Return the counts that have to fall."""
        allowed = {a: min(self.wanted.get(a, n), self.most_instances) for a, n in running.items()}
        return {a: count for a, count in allowed.items() if count < running[a]}


def tightest_count(steps: Sequence[Step]) -> int:
    """Return the highest count that leaves a member free for each drain. 0 without a drain."""
    others = [len(step.running) - 1 for step in steps if step.drain]
    return max(min(others), FEWEST) if others else 0


def restores_counts(step: Step, steps: Sequence[Step]) -> bool:
    """Tell whether lowered counts come back at the end of this step, as a node joins.

    Without one, the next drain would lower them again. After the last step, the playbook does it.
    """
    is_last = step.number >= len(steps)
    if is_last or not (step.numbers and any(each.action == "join" for each in steps)):
        return False
    room = room_after(step, steps)
    return all(count <= room for count, _minimum in step.numbers.values())


def room_after(step: Step, steps: Sequence[Step]) -> int:
    """Count the instances that a slice can have after this step, so that no drain lowers them."""
    during_drains = [len(later.running) - 1 for later in steps[step.number :] if later.drain]
    return min([len(step.running_after), *during_drains[:1]])


def with_raised_counts(
    steps: Sequence[Step], running: Mapping[str, int], final: Mapping[str, int]
) -> tuple[Step, ...]:
    """Let the counts rise toward ``final`` with each new node, as far as later drains allow.

    After the last step, the playbook raises them anyway.
    """
    counts = dict(running)
    raising = []
    for step in steps:
        room = room_after(step, steps) if step.new and step.number < len(steps) else 0
        possible = {artifact: min(count, room) for artifact, count in final.items()}
        raised = {a: count for a, count in possible.items() if count > counts[a]}
        counts.update(raised)
        raising.append(replace(step, raised_counts=raised))
    return tuple(raising)


def worst_moment(
    steps: Sequence[Step], counts: Mapping[str, int], is_graceful: bool, cpus: Sequence[float]
) -> list[str]:
    """Describe the lowest capacity of the slices with the most instances.

    ``counts``: their wanted instances. ``cpus``: the usage of each member now, from 0 to 1.
    """
    if not (counts and any(step.drain and step.numbers for step in steps)):
        return []
    usual = min(max(counts.values()), max(len(step.running) for step in steps))
    serving = list(_serving(steps, usual, is_graceful))
    fewest = min(serving)
    if fewest == usual:
        return ["Every slice keeps its number of instances during all steps."]
    names = some(sorted(short(artifact) for artifact in counts if counts[artifact] >= usual))
    numbers = [step.number for step, count in zip(steps, serving) if count == fewest]
    lines = [f"{_during(numbers)}, only {fewest} of the {usual} instances of {names} serve."]
    if fewest and cpus:
        cpu = sum(cpus) / fewest
        lines.append(f"At the present load, their nodes would need up to {100 * cpu:.0f} % CPU.")
        if is_overloaded(cpu):
            lines.append(USE_SWITCHOVER)
    return lines


def _serving(steps: Sequence[Step], usual: int, is_graceful: bool) -> Iterator[int]:
    """Yield the lowest number of instances in each step."""
    count = usual
    for step in steps:
        count = min(count, step.most_instances or count)
        if step.drain:
            count = min(count, len(step.running) - 1)
            if step.skips_drain or not is_graceful:  # its instance is replaced after the stop
                count = min(count, usual - 1)
        yield count
        if not is_graceful or restores_counts(step, steps):
            count = usual


def _during(numbers: Sequence[int]) -> str:
    first, last = numbers[0], numbers[-1]
    if first == last:
        return f"During step {first}"
    if len(numbers) == last - first + 1:
        return f"During steps {first} to {last}"
    return f"During steps {', '.join(map(str, numbers))}"
