# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A switchover after its plan: which hosts run a stage, and how the run has ended."""

from __future__ import annotations

import os
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.data.data_loss import CONSENT, DataLoss
from ...module_utils.cluster.switchover import stages, steps
from ..ansible_compat.variables import raw_variables
from ..inventory.cluster import Inventory
from ..inventory.cluster_group import given_by_command
from ..inventory.controller_files import HOOKS
from ..plain import plain
from ..run_state import HostResults
from .exporters import why_unwatched

REPEATED_IN_COMMANDS = (*HOOKS, "aether_via", CONSENT)


@dataclass(frozen=True)
class Switchover:
    """The plan, as the tasks read it."""

    source: str
    target: str
    stages: Sequence[str]
    headings: Mapping[str, str]  # by stage
    begun_earlier: Sequence[str]
    notes: Mapping[str, Data]  # by stage
    expected: Mapping[str, Data]  # by group
    proof: Data  # lacks the state of the target
    state_path: str
    unreachable: Sequence[str]
    is_new: bool  # whether the hosts of the target have no node yet
    is_rollback: bool
    is_paused: bool
    source_runs: bool
    asks: bool
    drain_seconds: float  # for the last requests, before the source stops
    lost_data: Sequence[str] = ()  # the keyspaces, streams and topics of the source


class Run:
    """What the hosts of both clusters have registered so far."""

    def __init__(self, hostvars: Any, host: str):
        self._groups = raw_variables(hostvars, host)["groups"]
        self.plan = Switchover(**plain(HostResults.of(hostvars, host).switchover))
        hosts = [*self._groups[self.plan.source], *self._groups[self.plan.target]]
        self._results = {name: HostResults.of(hostvars, name) for name in hosts}
        possible = (*self.plan.stages, stages.REOPEN, stages.WITHDRAW)
        passed = [stage for stage in possible if not self._not_through(stage)]
        self.progress = stages.Progress(self.plan.stages, passed, self.plan.begun_earlier)

    def group_of(self, stage: str) -> str:
        return self.plan.source if stage in stages.ON_SOURCE else self.plan.target

    def hosts_of(self, stage: str) -> list[str]:
        return list(self._groups[self.group_of(stage)])

    def title_of(self, stage: str) -> str:
        return steps.titles(self.plan.stages, self.plan.source, self.plan.target)[stage]

    def _not_through(self, stage: str) -> list[str]:
        hosts = self.hosts_of(stage)
        return [host for host in hosts if stage not in self._results[host].passed_stages]

    def failure(self) -> str:
        """Say what has failed, and who has the traffic now. Empty if nothing has failed."""
        stage = self.progress.next_stage
        if not stage:
            return ""
        problems = dict.fromkeys(p for host in self._results.values() for p in host.stage_problems)
        lost = f"A task on {', '.join(self._not_through(stage))} could not reach its host."
        return "\n".join([*(problems or [lost]), self._traffic_after_failure()])

    def advice(self, inventory: Inventory) -> Iterator[str]:
        """Say who has the traffic after a failure, and how to continue or cancel."""
        plan, progress = self.plan, self.progress
        yield self._traffic_after_failure()
        yield "To continue, fix the cause and run the same command again."
        is_undecided = plan.is_paused or stages.OBSERVE in set(plan.stages) - set(progress.passed)
        if is_undecided and progress.next_stage != stages.BUILD:
            yield f"To cancel, and stop {plan.target}:"
            yield _command(inventory, plan.target, plan.source, "aether_rollback")

    def _traffic_after_failure(self) -> str:
        source, target, progress = self.plan.source, self.plan.target, self.progress
        if stages.OPEN not in progress.planned and not self.plan.is_paused:
            return f"{target} has the traffic, and {source} may still run."
        if not progress.has_begun(stages.OPEN):
            return f"{source} keeps the traffic, and {target} gets none."
        if stages.WITHDRAW in progress.passed:
            return f"The traffic has returned to {source}, and {target} runs in standby."
        if progress.next_stage in (stages.COMMIT, stages.STOP):
            return f"{target} has the traffic, and {source} may still run."
        return f"Both {source} and {target} may get traffic now."

    def outcome(self, inventory: Inventory) -> Iterator[str]:
        """Say what a successful run has left, with the commands that may follow."""
        source, target = self.plan.source, self.plan.target
        back = _command(inventory, target, source, "aether_rollback")
        if self.plan.is_paused:
            yield f"{target} is ready for your tests, in standby. {source} has the traffic."
            yield "To switch, run the same command without aether_stop_before_switch."
            yield from (f"To cancel, and stop {target}:", back)
        elif stages.STOP in self.plan.stages or not self.plan.source_runs:
            yield f"{target} has the traffic. {source} is stopped; its files and saved states stay."
        else:
            yield f"{target} has the traffic. {source} runs in standby."
            flags = ["aether_rollback"] if self.plan.is_rollback else []
            if not self.plan.is_rollback:
                yield from ("To roll back:", f"{back} -e aether_keep_source=true")
            yield from (f"To stop {source}:", _command(inventory, source, target, *flags))
        yield from DataLoss(self.plan.lost_data).closing_lines()
        if self.plan.unreachable:
            hosts = ", ".join(self.plan.unreachable)
            yield f"Warning: {hosts} could not be reached. Run this again as soon as that is fixed."
        yield from why_unwatched(inventory, source, target)
        if not self.plan.is_paused:
            yield f"Run the other playbooks with -e aether_group={target}."


def _command(inventory: Inventory, source: str, target: str, *flags: str) -> str:
    words = ["ansible-playbook"]
    for path in inventory.variable("ansible_inventory_sources") or ():
        words += ["-i", min(path, os.path.relpath(path), key=len)]
    words.append("pragmatica.aether.switchover")
    variables = {"aether_from": source, "aether_to": target}
    variables.update({name: given_by_command(name) for name in REPEATED_IN_COMMANDS})
    variables.update(dict.fromkeys(flags, "true"))
    for name, value in variables.items():
        if value:
            words += ["-e", f"{name}={shlex.quote(str(value))}"]
    return shlex.join(words)


def switchover_hosts(hostvars: Any, target: str, stage: str) -> list[str]:
    """See plugins/filter/_switchover_hosts.yml."""
    if not hostvars:  # as in a syntax check
        return []
    variables = raw_variables(hostvars, next(iter(hostvars)))
    hosts = variables["groups"].get(target)
    if not (hosts and HostResults.of(hostvars, hosts[0]).switchover):
        return []
    run = Run(hostvars, hosts[0])
    if variables.get("ansible_check_mode"):
        # Only hosts without a node show what site would find after they were emptied.
        is_due = stage == stages.FORM and stage in run.plan.stages and run.plan.is_new
    else:
        is_due = run.progress.is_due(stage)
    return run.hosts_of(stage) if is_due else []
