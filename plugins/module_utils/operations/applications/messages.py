# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What people read about a change of slices: short lines, and the group of the slices said once.

The results for programs have whole coordinates.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence

from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...basics.names import ARTIFACT, base
from ...cluster.applications.slice_plan import SlicePlan
from ...cluster.members.refusals import causes_first
from ...cluster.report import columns
from .. import via_leader

OFTEN = 3  # from so many times on, a group is said once


def refused(refusals: Sequence[Finding]) -> AetherError:
    """One error with all refusals, which names the group of their slices once."""
    error = via_leader.refused(refusals)
    if len(causes_first(refusals)) == 1:
        return error
    return AetherError(error.kind, "\n".join(group_once([error.message])), **error.data)


def listed(head: str, reasons: Sequence[str]) -> str:
    """One sentence for one reason, else a line for each."""
    if len(reasons) == 1:
        return "%s: %s." % (head, reasons[0])
    return "\n".join([head + ":", *group_once(["- %s." % reason for reason in reasons])])


def continued(text: str, more: str) -> str:
    """``more`` after a sentence, or below a list."""
    return "%s%s%s" % (text, "\n" if "\n" in text else " ", more)


def group_once(lines: Sequence[str]) -> list[str]:
    """The lines without the group that they repeat, and a line that names it."""
    groups = Counter(match[0].partition(":")[0] for match in ARTIFACT.finditer("\n".join(lines)))
    group, count = max(groups.items(), key=lambda entry: entry[1], default=("", 0))
    if count < OFTEN:
        return list(lines)
    prefix = re.compile(r"(?<![\w.-])%s:" % re.escape(group))
    return [*(prefix.sub("", line) for line in lines), "The group is %s." % group]


def summary(name: str, verb: str, plan: SlicePlan) -> str:
    """Say what happens to a slice or blueprint: one sentence for a few slices, else a table."""
    if len(plan.slices) < OFTEN:
        changes = [
            one.what if one.subject == name and not one.is_replaced else str(one)
            for one in plan.differences
        ]
        return f"{name} {verb}: {'; '.join(changes)}."
    return "\n".join([f"{name} {verb}.", *change_lines(plan, name.partition(":")[0])])


def change_lines(plan: SlicePlan, group: str) -> list[str]:
    """A table of the slices that change, and the other changes. ``group``: was said already."""
    changes = () if plan.step == "delete" else plan.differences
    subjects = plan.gone if plan.step == "delete" else [change.subject for change in changes]
    changed = sorted({base(subject) for subject in subjects if subject in plan.wanted})
    former = {base(a): (_version(a), count) for a, count in plan.running.items()}
    new = {base(a): (_version(a), s.instances) for a, s in plan.slices.items() if s.instances}
    rows = [["SLICE", "FROM", "TO", "INSTANCES"]]
    for name in changed:
        (old_version, had), (version, has) = former.get(name, ("-", 0)), new.get(name, ("-", 0))
        count = str(has) if had in (0, has) else "%d -> %d" % (had, has)
        rows.append([name.removeprefix(group + ":"), old_version, version, count])
    others = [f"{change}." for change in changes if change.subject not in plan.wanted]
    return [*(columns(rows) if changed else ()), *others]


def _version(artifact: str) -> str:
    return artifact.rpartition(":")[2]
