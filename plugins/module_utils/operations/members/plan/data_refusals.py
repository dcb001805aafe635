# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses the stops after which a partition could not get its copies back."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....basics.findings import Finding
from ....cluster.data.copies import Copies, names_of_streams
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan
from ...data.copy_reading import read_copies
from ...session import Session
from .hung_nodes import keeper_reports


def data_refusals(session: Session, look: Look, plan: Plan, hosts: Sequence[Host]) -> list[Finding]:
    stops = [step for step in plan.steps if step.action in ("stop", "restart")]
    if plan.anew or not any(step.node in look.healthy for step in stops):
        return []
    copies = read_copies(session, look)
    sizes = [step.seats for step in stops if step.action == "stop" and step.seats]
    return [*_of_size(copies, sizes), *_of_old_partitions(session, copies, hosts)]


def _of_size(copies: Copies, sizes: Sequence[int]) -> Iterator[Finding]:
    """A slice does not start if its replication factor is above the number of seats."""
    larger = [each for each in copies.partitions if sizes and len(each.copies) > min(sizes)]
    if larger:
        names = ", ".join(names_of_streams(partition.stream for partition in larger))
        yield Finding(
            "too_few_members",
            f"{min(sizes)} members are too few for the replication_factor of {names}, so its slices"
            " would not start again. Keep the members, or undeploy that application.",
        )


def _of_old_partitions(
    session: Session, copies: Copies, hosts: Sequence[Host]
) -> Iterator[Finding]:
    """A new process gets such a log only from the keeper of its owner, which may be any holder."""
    old = [partition for partition in copies.partitions if partition.is_old]
    if not old:
        return
    reports = keeper_reports(session, hosts)
    giving = {member for member, report in reports.items() if report.verdict}
    lacking = sorted({copy.member for partition in old for copy in partition.copies} - giving)
    if lacking:
        names = ", ".join(names_of_streams(partition.stream for partition in old))
        yield Finding(
            "no_inheritance",
            f"Aether has deleted old records of {names}, so only a keeper can give a new process"
            f" its copy, and that of {', '.join(lacking)} cannot. Run the playbook keeper first, or"
            " use full_restart.",
        )
