# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an operator asks for, what the hosts show, and the plan that leads from there to it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any

from ...basics.errors import Data
from ...basics.findings import Finding

# Phases of an interrupted full restart in which the saved state may be the only one.
# ``stopped`` was noted by the first release, after ``stopping``.
UNFINISHED = ("stopping", "stopped", "formed")


@dataclass(frozen=True)
class Want:
    """What the operator asks for. Members have their names, as in n3."""

    change: str  # the documentation of _aether_plan_info lists them
    remove: Sequence[str] = ()
    replace: str = ""
    to_fence: bool = False  # the playbook stops the member to replace before the first step
    gone: Sequence[str] = ()  # declared dead
    only: Sequence[str] = ()  # the members that ``restart`` restarts; empty for all
    differing: Sequence[str] = ()  # they restart for their settings
    phase: str = ""  # of the interrupted full restart that this one resumes
    recover: bool = False
    trial_seconds: float = 0.0


@dataclass(frozen=True)
class Observed:
    """What the planner has to know of the members, besides their answers."""

    unreachable: Sequence[str] = ()  # their hosts
    limited: Sequence[str] = ()  # those of them that --limit leaves out
    outdated: Sequence[str] = ()  # their build is not the one of the inventory
    disabled: Sequence[str] = ()  # their service is stopped and disabled
    hung: Sequence[str] = ()  # they stop before the first step, and so count as down
    damaged: Sequence[str] = ()  # their restart cures a copy of a partition
    restarted: Sequence[str] = ()  # by an earlier run of this restart
    without_adapter: Sequence[str] = ()  # they run as release 0.15.0 has installed them
    admitted: Sequence[str] = ()  # by the adapter of each running member
    last_ids: Sequence[str] = ()  # the node id that each host has started last
    listed_names: Sequence[str] = ()  # the members in the peer lists on the hosts
    listed_ids: Sequence[str] = ()  # the processes in those lists; a launcher lists none


@dataclass(frozen=True)
class Start:
    """How the node of a step is to start."""

    node_id: str = ""  # the fresh id of a founder; a joiner gets its id from its launcher
    earlier: tuple[str, ...] = ()  # the founders that start before this one
    entries: tuple[str, ...] = ()  # the peer list, as ID:ADDRESS:PORT
    release: str = ""  # its build
    release_from: str = ""  # a host that has this build, if its own lacks it
    has_new_files: bool = False  # the restart changes its configuration
    trial: float = 0.0  # for so many seconds the member must be as good as the others


@dataclass(frozen=True)
class Before:
    """What runs when a step begins, as far as the plan can tell."""

    former: str = ""  # the build of its node
    running: tuple[str, ...] = ()  # the members that answer
    ran: tuple[str, ...] = ()  # the slices that ran before the first step


@dataclass(frozen=True)
class Step:
    """One change of one node.

    ``action``: ``form`` starts a founder of a new cluster. ``join`` starts a node beside running
    members. ``restart`` ends a member and starts it again. ``stop`` ends it for good.
    """

    node: str
    action: str
    peers: tuple[str, ...] = ()  # the members once the step is done
    reason: str = ""
    seats: int = 0  # how many the cluster is to have then; 0 keeps the number
    awaits_partner: bool = False  # a joiner that gets its seat only together with a later one
    only_resizes: bool = False  # the member runs, and stays as it is
    all_stopped: bool = False  # every node has stopped before the first step
    new: bool = False  # the node was no member before
    # operations/members/plan/steps.py adds the rest.
    number: int = 1
    count: int = 0  # of the plan's steps; 0 without a plan
    play: int = 1  # a host has at most one step in each play
    host: str = ""  # its name in the inventory
    start: Start = Start()
    before: Before = Before()

    @property
    def running_after(self) -> tuple[str, ...]:
        others = tuple(node for node in self.before.running if node != self.node)
        return others if self.action == "stop" else (*others, self.node)

    def as_data(self) -> Data:
        """Return the step as tasks read it: with the fields of its two parts beside its own."""
        flat = {**vars(self), **vars(self.start), **vars(self.before)}
        del flat["start"], flat["before"]
        return with_lists(flat)

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Step:
        """Read a step from a result or an option, which may have fewer or more keys."""
        known = {"node": "", "action": "", **values_for(cls, data)}
        known["start"] = Start(**values_for(Start, data))
        known["before"] = Before(**values_for(Before, data))
        return cls(**known)


def with_lists(values: Data) -> Data:
    """Turn tuples into lists, as results have them."""
    return {k: list(v) if isinstance(v, tuple) else v for k, v in values.items()}


def values_for(kind: type, data: Mapping[str, Any]) -> Data:
    """Pick the values for the fields of a dataclass. Lists become tuples."""
    known = {f.name: data[f.name] for f in fields(kind) if f.name in data}
    return {k: tuple(v) if isinstance(v, list) else v for k, v in known.items()}


@dataclass(frozen=True)
class Plan:
    """The steps of a change. A plan with refusals has none."""

    change: str
    steps: tuple[Step, ...] = ()
    refusals: tuple[Finding, ...] = ()
    notes: tuple[str, ...] = ()
    story: tuple[str, ...] = ()  # what to tell people instead of the steps, one by one
    anew: bool = False  # all nodes stop before the first step; the state returns after the last
    save: bool = False  # the state is saved before the first step
    restore: bool = False  # an interrupted run has saved it, and it has to be restored

    @property
    def done(self) -> bool:
        return not (self.steps or self.refusals or self.restore)

    def summary(self) -> list[str]:
        """Return lines for people."""
        if self.refusals:
            return [refusal.sentence for refusal in self.refusals]
        steps = [f"{number}. {step.reason}" for number, step in enumerate(self.steps, 1)]
        return [*(self.story or steps or ["Nothing needs to change."]), *self.notes]
