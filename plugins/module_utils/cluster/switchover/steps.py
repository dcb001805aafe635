# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The numbered steps of a switchover, as its plan and its output name them."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.standby import ACTIVE, PROMOTED
from .sides import Side
from .stages import BUILD, CLEAR, CLOSE, COMPARE, COPY, DEPLOY, FORM, OBSERVE, OPEN, PROVE, STOP

TITLES = {
    FORM: "Form {target}, empty and in standby",
    COPY: "Copy the state of {source} into {target}",
    DEPLOY: "Deploy the new version on {target}",
    PROVE: "Check the members and the routes of {target}",
    COMPARE: "Check that {source} has not changed since the copy",
    OPEN: "Put {target} into the load balancer",
    CLOSE: "Take {source} out of the load balancer",
    OBSERVE: "Observe {target}",
    STOP: "Stop {source}",
}
REMARKS = {
    OBSERVE: " If it turns bad, the traffic returns to {source}.",
    STOP: " Its files and saved states stay.",
}
# They prepare the step after them. Other stages without a title finish the step before them.
PREPARES = {BUILD: FORM, CLEAR: COPY}


def plan_lines(planned: Sequence[str], source: str, target: str) -> list[str]:
    steps = [stage for stage in planned if stage in TITLES]
    return [
        f"{number}. {TITLES[step]}.{REMARKS.get(step, '')}".format(source=source, target=target)
        for number, step in enumerate(steps, 1)
    ]


def titles(planned: Sequence[str], source: str, target: str) -> dict[str, str]:
    """Return, by stage, the number and the title of the step that it belongs to."""
    steps = [stage for stage in planned if stage in TITLES]
    by_stage = {}
    step = ""
    for stage in planned:
        step = stage if stage in TITLES else PREPARES.get(stage, step)
        title = TITLES[step].format(source=source, target=target)
        by_stage[stage] = f"Step {steps.index(step) + 1} of {len(steps)}: {title}"
    return by_stage


def headings(planned: Sequence[str], source: Side, target: Side) -> dict[str, str]:
    """Return, by stage, the title of its step, and who has the traffic when that begins."""
    source_serves = _serves(source)
    target_serves = _serves(target) and BUILD not in planned
    by_title: dict[str, str] = {}
    by_stage = {}
    for stage, title in titles(planned, source.group, target.group).items():
        sides = [(source.group, source_serves), (target.group, target_serves)]
        serving = [group for group, serves in sides if serves]
        traffic = " and ".join(serving) or "none"
        by_stage[stage] = by_title.setdefault(title, f"{title} (traffic: {traffic})")
        target_serves = target_serves or stage == OPEN
        source_serves = source_serves and stage != CLOSE
    return by_stage


def _serves(side: Side) -> bool:
    return not side.phases.isdisjoint((ACTIVE, PROMOTED))
