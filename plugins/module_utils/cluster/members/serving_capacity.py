# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How many instances serve during each step of a plan.

A member runs one instance of a slice at most, so a drain needs a member without one. An instance
counts only while its member is in the load balancer: the others forward little to it, or nothing.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from ..load.member_load import is_overloaded
from ..report import short, some
from .drain_plan import room_for_drain
from .host import Host
from .plan import FINISH, PREPARE, Plan, Step

USE_SWITCHOVER = "Requests may fail then. The playbook switchover keeps the full capacity."
FEWEST = 2  # instances of a slice that stay, unless a drain cannot do without a lower count


@dataclass(frozen=True)
class Room:
    """What the drains of a removal need before its first step."""

    most_instances: int  # that the tightest step allows
    wanted: Mapping[str, int]  # the lower counts that the inventory gives the smaller cluster
    leaving: Sequence[str] = ()
    is_untouched: bool = True  # all members run, and none that leaves is drained yet

    def counts(self, running: Mapping[str, int]) -> dict[str, int]:
        """Return the counts that have to fall."""
        allowed = {a: min(self.wanted.get(a, n), self.most_instances) for a, n in running.items()}
        return {a: count for a, count in allowed.items() if count < running[a]}


def tightest_count(steps: Sequence[Step]) -> int:
    """Return the highest count that leaves a member free for each drain. 0 without a drain."""
    others = [room_for_drain(len(step.running)) for step in steps if step.drain]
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


def needs_each_instance(step: Step, steps: Sequence[Step], change: str) -> bool:
    """Tell whether the member should keep its traffic until its drain has replaced its instances.

    That is so while nodes join, and where a slice gives up an instance for the drain.
    """
    counts = [count for count, _minimum in step.numbers.values()]
    is_lowered = bool(step.most_instances) or any(count >= len(step.running) for count in counts)
    gains_node = change in ("add", "replace") and bool(counts)
    return is_lowered or gains_node or restores_counts(step, steps)


def room_after(step: Step, steps: Sequence[Step]) -> int:
    """Count the instances that a slice can have after this step, so that no drain lowers them."""
    during_drains = [room_for_drain(len(s.running)) for s in steps[step.number :] if s.drain]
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
    plan: Plan, counts: Mapping[str, int], hosts: Sequence[Host], cpus: Sequence[float]
) -> list[str]:
    """Describe the lowest capacity of the slices with the most instances.

    ``counts``: their wanted instances. ``cpus``: the usage of each member now, from 0 to 1.
    """
    steps = plan.steps
    if not (counts and any(step.drain and step.numbers for step in steps)):
        return []
    usual = min(max(counts.values()), max(len(step.running) for step in steps))
    serving = list(_serving(plan, usual, hosts))
    fewest = min(serving)
    if fewest == usual:
        return ["Every slice keeps its number of instances during all steps."]
    names = some(sorted(short(artifact) for artifact in counts if counts[artifact] >= usual))
    numbers = [step.number for step, count in zip(steps, serving) if count == fewest]
    verb = "serves" if fewest == 1 else "serve"
    lines = [f"{_during(numbers)}, only {fewest} of the {usual} instances of {names} {verb}."]
    if fewest and cpus:
        cpu = sum(cpus) / fewest
        lines.append(f"At the present load, their nodes would need up to {100 * cpu:.0f} % CPU.")
        if is_overloaded(cpu):
            lines.append(USE_SWITCHOVER)
    return lines


def _serving(plan: Plan, usual: int, hosts: Sequence[Host]) -> Iterator[int]:
    """Yield the lowest number of instances that get traffic in each step."""
    is_graceful = all(host.graceful for host in hosts if host.is_reached)
    by_id = {host.id: host for host in hosts}
    count = usual
    for step in plan.steps:
        count = min(count, step.most_instances or count)
        idle = _out_of_service(step, plan.steps)
        placed = min(count, len(step.running))
        is_drained = step.drain and is_graceful and not step.skips_drain
        if is_drained:
            count = placed = min(count, room_for_drain(len(step.running)))
            if _leaves_first(step, plan, by_id.get(step.node, Host())):
                idle.add(step.node)
        elif step.drain:  # its instance is replaced after the stop
            placed -= 1
            idle.discard(step.node)
        yield max(placed - len(idle), min(placed, 1))  # the last one gets all requests anyway
        if not is_graceful or restores_counts(step, plan.steps):
            count = usual


def _out_of_service(step: Step, steps: Sequence[Step]) -> set[str]:
    """Find the members that run during this step, but that other steps keep from all traffic."""
    earlier = steps[: step.number - 1]
    prepared = {each.node for each in (*earlier, step) if each.action == PREPARE}
    returned = {each.node for each in earlier if each.action == "restart"}
    unfinished = {each.node for each in steps[step.number - 1 :] if each.action == FINISH}
    return ((prepared - returned) | unfinished).intersection(step.running)


def _leaves_first(step: Step, plan: Plan, host: Host) -> bool:
    """Tell whether the member is out of the load balancer while it still has its instances."""
    if host.has_hooks:
        return True
    drains_apart = host.must_drain or host.maintenance is not None
    keeps_traffic = needs_each_instance(step, plan.steps, plan.change) and not drains_apart
    return host.has_keeper and not keeps_traffic


def _during(numbers: Sequence[int]) -> str:
    first, last = numbers[0], numbers[-1]
    if first == last:
        return f"During step {first}"
    if len(numbers) == last - first + 1:
        return f"During steps {first} to {last}"
    return f"During steps {', '.join(map(str, numbers))}"
