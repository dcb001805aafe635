# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares a printed plan with what the client, the nodes and the last lines have shown."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence

from client import Served
from support.clusters.run_rules import PROMISES_DRAINS, planned_lowest_count, planned_undrained

WINDOW = 5  # seconds; an instance that answers no request for so long does not serve
NOT_DRAINED = re.compile(r"([\w.-]+) stopped without a complete drain")


def fewest_serving(served: Sequence[Served], began: float, ended: float) -> int:
    """Count the instances that have answered in the worst window. Each answers with its name."""
    named = [each for each in served if "instance" in each.answer.text]
    counts = []
    for start in range(int(began), max(int(began), int(ended) - WINDOW) + 1):
        names = {each.answer.text for each in named if start <= each.sent < start + WINDOW}
        counts.append(len(names))
    return min(counts)


def reported_undrained(output: str) -> set[str]:
    """Find the members that the last lines name as not drained."""
    return set(NOT_DRAINED.findall(output))


def wrong_lowest_count(output: str, usual: int, fewest: int) -> Iterator[str]:
    """``usual``: the instances before the playbook, which a plan without a loss promises."""
    planned = planned_lowest_count(output)
    planned = usual if planned is None else planned
    if fewest != planned:
        yield f"the client saw {fewest} as the lowest number of instances and the plan {planned}"


def wrong_drains(output: str, stopped_with_instances: Collection[str]) -> Iterator[str]:
    """A node can unload while it stops, so only the last lines prove that one was drained."""
    if PROMISES_DRAINS not in output:
        yield "the plan said nothing about drains"
        return
    will, may = planned_undrained(output)
    reported = reported_undrained(output)
    cases = {
        "the plan wrongly promised to drain": reported.union(stopped_with_instances) - will - may,
        "the plan wrongly announced no drain of": will - reported,
        "the last lines omitted the incomplete drain of": set(stopped_with_instances) - reported,
    }
    for clause, members in cases.items():
        if members:
            yield f"{clause} {' and '.join(sorted(members))}"
