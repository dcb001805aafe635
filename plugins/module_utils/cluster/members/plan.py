# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an operator wants, and the plan that leads there."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any, TypeVar

from ...basics.errors import Data
from ...basics.findings import Finding

AnyStep = TypeVar("AnyStep", bound="Step")
PREPARE = "prepare"
FINISH = "finish"
# The play of a step with a short peer list. Its outcome decides the order of the next play's hosts.
EARLY_PLAY = 0


@dataclass(frozen=True)
class Step:
    """One change of one node.

    ``action``: ``restart``; ``join``: start a node that does not run; ``stop`` and disable;
    ``form``: start without a majority (a node that runs is stopped before).
    ``prepare`` and ``finish`` change no node: they take it out of service, or put it into service.
    ``peers``: the peer list that the node starts with; when it stops, the one of the others.
    ``earlier``: for ``form``, the ids that the node must connect to. ``all_stopped``: every
    node of the cluster was stopped before, so none holds an old connection.
    ``has_short_list``: a new node joins before any member restarts, and its list lacks the leader.

    What operations/members/plan/steps.py adds: ``number`` in the plan, which has ``count`` steps (0
    without a plan); ``play`` that does it; ``host`` in the inventory. ``new``: the node was no
    member before. ``drain``: its slices can move before. ``trial``: for so many seconds the member
    must be as good as the others. ``endpoints``: of the nodes in its peer
    list. ``former``, ``release``: what the node ran, and starts with. ``release_from``: the host
    that has ``release``, if this one lacks it. ``running``: the members that answer before this
    step. ``untried``: a member that an earlier run has upgraded; it has the trial instead, before
    this step. ``precedes_stop``: the next step stops or restarts a member.
    ``raised_counts``: the instance counts that rise once the node has joined.
    ``most_instances``: the count that a graceful removal keeps each slice at or below; else 0.

    What its generation adds: ``entries`` of the peer list. ``node_id``: the fresh id of a
    founder; empty if the id is the node's name, or if its launcher chooses it.
    """

    node: str
    action: str
    peers: tuple[str, ...] = ()
    reason: str = ""
    earlier: tuple[str, ...] = ()
    all_stopped: bool = False
    has_short_list: bool = False
    number: int = 1
    count: int = 0
    play: int = 1
    host: str = ""
    new: bool = False
    drain: bool = False
    precedes_stop: bool = False
    most_instances: int = 0
    trial: float = 0.0
    untried: str = ""
    node_id: str = ""
    entries: tuple[str, ...] = ()
    endpoints: tuple[str, ...] = ()
    former: str = ""
    release: str = ""
    release_from: str = ""
    running: tuple[str, ...] = ()
    ran: tuple[str, ...] = ()  # the slices that ran before the first step

    # While members have the old address of a new node (generations/alpha/order/new_address.py):
    skips_drain: bool = False  # whatever the inventory says
    is_urgent: bool = False  # a restart that follows the step before it without any wait
    precedes_urgent: bool = False

    raised_counts: Mapping[str, int] = field(default_factory=dict, hash=False)
    # Each member's peer list before this step, for an API that shows none.
    disk_lists: Mapping[str, list[str]] = field(default_factory=dict, hash=False)
    # Wanted instances and minimum of each slice before the first step.
    numbers: Mapping[str, Sequence[int]] = field(default_factory=dict, hash=False)
    # Where each process has a fresh id:
    seats: int = 0  # how many the cluster is to have once the step is done; 0 keeps the number
    awaits_partner: bool = False  # a joiner that gets its seat only together with a later one
    only_resizes: bool = False  # the member runs, and stays as it is
    has_new_files: bool = False  # the restart changes its configuration

    @property
    def running_after(self) -> tuple[str, ...]:
        others = tuple(node for node in self.running if node != self.node)
        return others if self.action == "stop" else (*others, self.node)

    def as_data(self) -> Data:
        return {k: list(v) if isinstance(v, tuple) else v for k, v in vars(self).items()}

    @classmethod
    def from_data(cls: type[AnyStep], data: Mapping[str, Any]) -> AnyStep:
        """Read a step from a result or an option, which may have fewer or more keys."""
        known: Data = {"node": "", "action": ""}
        known.update({f.name: data[f.name] for f in fields(cls) if f.name in data})
        known.update({k: tuple(v) for k, v in known.items() if isinstance(v, list)})
        return cls(**known)


@dataclass(frozen=True)
class Want:
    """What the operator asked for, and what the hosts show. All nodes are ids.

    The first fields are options of _aether_plan_info. Its documentation has the changes.
    ``only``: members that ``restart`` restarts; empty for all.
    ``outdated``: their release is not the one of the inventory.
    ``restarted_within``: members that started less than so many seconds ago do not restart again.
    ``unmaintained``: these do all the same, because their hosts still need their maintenance.
    ``unreachable``: their hosts cannot be reached. ``limited``: those that --limit leaves out.
    ``gone``: these never come back.
    ``hung``: these stop before the first step, and so count as down.
    ``once_drained``: those of ``remove`` that were drained since their start.
    ``drains``: whether members are drained before they stop.
    ``must_drain``: whether a drain without room fails the change.
    ``disabled``: their service is stopped and disabled.
    ``misled``: their peer lists have a former address of another member. They lose that member
    every 19 s, because their gossip goes to the former address (docs/product.md 2).
    ``moved``: in a replacement, the members of which they have a former address.
    ``graceful_or_hooked``: their steps include a load balancer or hooks.
    ``last_ids``: the id that each host has started with last, where hosts note it. ``listed_ids``:
    all in the peer lists of the hosts. ``crosses``: the nodes start with another generation of
    Aether than the members run.
    ``without_adapter``: they run 1.0.0-rc4 as release 0.15.0 of the collection has installed it.
    ``admitted``: the adapter of each running member admits them.
    ``damaged``: their restart cures a copy of a partition.
    ``maintenance``: for rolling_reboot, member -> what happens on its host; empty if nothing does.
    """

    change: str
    remove: Sequence[str] = ()
    replace: str = ""
    keep_lists: bool = False
    to_fence: bool = False
    phase: str = ""
    recover: bool = False
    allow_even: bool = False
    allow_small: bool = False
    allow_large: bool = False
    new_node_first: bool = False
    trial_seconds: float = 0.0
    differing: Sequence[str] = ()
    only: Sequence[str] = ()
    outdated: Sequence[str] = ()
    restarted_within: float = 0
    unmaintained: Sequence[str] = ()
    unreachable: Sequence[str] = ()
    limited: Sequence[str] = ()
    gone: Sequence[str] = ()
    hung: Sequence[str] = ()
    once_drained: Sequence[str] = ()
    drains: bool = False
    must_drain: bool = False
    disabled: Sequence[str] = ()
    misled: Sequence[str] = ()
    moved: Sequence[str] = ()
    graceful_or_hooked: Sequence[str] = ()
    last_ids: Sequence[str] = ()
    listed_ids: Sequence[str] = ()
    without_adapter: Sequence[str] = ()
    admitted: Sequence[str] = ()
    damaged: Sequence[str] = ()
    crosses: bool = False
    maintenance: Mapping[str, str] = field(default_factory=dict, hash=False)


@dataclass(frozen=True)
class Plan:
    """A plan with refusals has no steps.

    ``story``: what to tell people instead of the steps, one by one.
    ``save``: save the state before the first step. ``restore``: an interrupted full restart has
    saved it, and it must be restored after the last one. ``anew``: all nodes stop before the first
    step, and the state is put back after the last one.
    ``fallback``: the steps to make instead, if a node with a short peer list does not get in sync.
    """

    change: str
    steps: tuple[Step, ...] = ()
    fallback: tuple[Step, ...] = ()
    refusals: tuple[Finding, ...] = ()
    notes: tuple[str, ...] = ()
    story: tuple[str, ...] = ()
    save: bool = False
    restore: bool = False
    anew: bool = False

    @property
    def done(self) -> bool:
        return not (self.steps or self.refusals or self.restore)

    def summary(self) -> list[str]:
        """Lines for people."""
        if self.refusals:
            return [refusal.sentence for refusal in self.refusals]
        steps = ["%d. %s" % (number, step.reason) for number, step in enumerate(self.steps, 1)]
        return [*(self.story or steps or ["Nothing needs to change."]), *self.notes]


def start_in_turn(
    nodes: Sequence[str], peers: tuple[str, ...], running: Sequence[str], reason: str
) -> list[Step]:
    return [
        Step(i, "form", peers, reason % i, earlier=(*running, *nodes[:n]))
        for n, i in enumerate(nodes)
    ]
