# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a change of slices, or refuses it, and compares it with what the members show.

The product answers "applied" also to changes that it cannot make: too many instances, versions that
it does not run, and slices of other blueprints (docs/product.md 6). So every change is checked here
first, and is done only when every reliable member shows it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field

from ..basics.causes import with_members
from ..basics.findings import Finding
from ..basics.names import base
from .blueprints import Blueprint, Document, Slice
from .look import NO_VIEW, Layout, Look
from .model import ACTIVE, ON_DUTY, View
from .report import short, some

# Code of a refusal -> the option that overrides it.
ALLOWABLE = {
    "unplaceable": "allow_unplaceable",
    "swap": "allow_swap",
    "dropped": "prune",
    "downtime": "allow_downtime",
    "starting": "allow_starting",
    "lost_routes": "allow_lost_routes",
}
SWAP = "%s would replace all instances of %s at once, not one after the other."


@dataclass
class SlicePlan:
    """A change of slices, and what the members must show in the end.

    ``step``: ``scale``, ``apply``, ``replace`` (delete and apply again), ``delete`` or ``none``.
    ``changes``: sentences, empty without a difference. ``allowed``: codes that refuse nothing.
    ``wanted``: artifact -> active instances, 0 for a slice that must go.
    ``slices``: artifact -> what the members must show as wanted, which is more than ``wanted`` if
    not all instances have room. ``before``: artifact -> the former number.
    ``left``: slices that run on without a blueprint.
    """

    allowed: Collection[str] = ()
    step: str = "none"
    changes: list[str] = field(default_factory=list)
    refusals: list[Finding] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)
    wanted: dict[str, int] = field(default_factory=dict)
    slices: dict[str, Slice] = field(default_factory=dict)
    before: dict[str, int] = field(default_factory=dict)
    left: Sequence[str] = ()

    @property
    def applies(self) -> bool:
        return self.step in ("apply", "replace")

    @property
    def gone(self) -> list[str]:
        return [artifact for artifact, count in self.wanted.items() if not count]

    def refuse(self, code: str, sentence: str) -> None:
        if code not in self.allowed:
            option = "%s: true" % ALLOWABLE[code] if code in ALLOWABLE else None
            self.refusals.append(Finding(code, sentence, option))

    def place(self, seen: Layout, wanted: Slice) -> None:
        """Each node on duty has room for one instance. Refuse more."""
        room, artifact, count = len(seen.on_duty), wanted.artifact, wanted.instances
        self.before[artifact] = as_shown(seen, artifact).instances
        self.slices[artifact], self.wanted[artifact] = wanted, min(count, room)
        if count > room:
            off = [i for i, state in seen.states.items() if state != ON_DUTY]
            text = (
                "%s needs a node on duty for each of %d instances, and there are %d. You need to"
                " increase slice capacity by %d (playbook add_node)%s."
            )
            back = ", or put %s back on duty" % ", ".join(sorted(off)) if off else ""
            text = text % (artifact, count, room, count - room, back)
            self.refuse("unplaceable", text)
            self.remarks += [text] if "unplaceable" in self.allowed else []

    def remove(self, seen: Layout, artifacts: Collection[str]) -> None:
        for artifact in artifacts:
            self.place(seen, Slice(artifact, 0, 0))


def as_shown(seen: Layout, artifact: str) -> Slice:
    """The wanted number and the minimum. The runbook's API shows only the instances."""
    number = seen.targets.get(artifact, 0 if seen.states else len(seen.hosts.get(artifact, ())))
    return Slice(artifact, number, seen.minimums.get(artifact, 0))


def plan_scale(
    seen: Layout, artifact: str, instances: int, allowed: Collection[str] = ()
) -> SlicePlan:
    """Plan to scale one slice."""
    plan, now = SlicePlan(allowed), as_shown(seen, artifact)
    versions = sorted(a for a in {*seen.targets, *seen.hosts} if base(a) == base(artifact))
    others = ", ".join(versions)
    if artifact not in versions and seen.states:
        text = "%s is not deployed (%s). Scale what is, or apply a blueprint with this slice."
        text = text % (artifact, others or "nor is another version")
        plan.refuse("unknown_version" if versions else "unknown_slice", text)
        return plan
    if artifact not in versions and versions:  # the runbook's API replaces them
        plan.refuse("swap", SWAP % (artifact, others))
        plan.remove(seen, versions)
    if instances < now.minimum:
        text = (
            "%s cannot have %d instances: its minimum is %d, from its blueprint or the autoscaler."
            " First apply the blueprint, with a lower minAvailable."
        )
        plan.refuse("below_minimum", text % (artifact, instances, now.minimum))
    plan.place(seen, Slice(artifact, instances, 0))
    if now.instances != instances:
        plan.step, plan.changes = "scale", ["%s: %d -> %d" % (artifact, now.instances, instances)]
    return plan


def plan_apply(
    seen: Layout,
    documents: Sequence[Document],
    blueprint: Blueprint,
    allowed: Collection[str] = (),
) -> SlicePlan:
    """Plan to apply a whole blueprint. Slices that it does not have must go."""
    plan = SlicePlan(allowed)
    own = next((d for d in documents if d.id == blueprint.id), Document(blueprint.id, {}))
    owner = {base(a): d.id for d in documents if d.id != blueprint.id for a in d.slices}
    mine = {base(a): a for a in own.slices}
    for entry in blueprint.slices:
        artifact, name, now = entry.artifact, base(entry.artifact), as_shown(seen, entry.artifact)
        former = mine.pop(name, artifact)
        if name in owner:
            text = (
                "%s belongs to the blueprint %s already. Remove it from one of the two, or deploy"
                " a version with a new id with the playbook deploy."
            )
            plan.refuse("owned", text % (artifact, owner[name]))
        if former != artifact:
            plan.refuse("swap", SWAP % (artifact, former))
            plan.remove(seen, [former])
            plan.changes.append("%s -> %s" % (former, artifact.rpartition(":")[2]))
        elif now.instances != entry.instances:
            plan.changes.append("%s: %d -> %d" % (artifact, now.instances, entry.instances))
        elif artifact in own.rolled_back.values():
            plan.changes.append("%s: stays after the cluster's rollback" % artifact)
        elif now != entry or own.slices.get(artifact) != now.instances or not seen.hosts[artifact]:
            # A slice that the product has given up starts only with its blueprint, applied again.
            text = "%s: %d, with the minimum %d of the blueprint"
            plan.changes.append(text % (artifact, entry.instances, entry.minimum))
        plan.place(seen, entry)
    dropped = sorted(mine.values())
    plan.changes += ["%s: removed" % artifact for artifact in dropped]
    plan.step = "apply" if plan.changes else "none"
    if "stay" in plan.allowed:
        plan.left = dropped
    elif dropped:
        plan.step = "replace"
        plan.remove(seen, dropped)
        what = ", ".join(dropped)
        text = "%s is not in the new version of %s, and would run on without a blueprint."
        plan.refuse("dropped", text % (what, own.id))
        if "dropped" in plan.allowed:
            text = (
                "To remove %s, the blueprint %s is deleted and applied again. All its slices (%s)"
                " are down for about 5 s and the time of their start."
            )
            plan.refuse("downtime", text % (what, own.id, ", ".join(sorted(own.slices))))
    return plan


def plan_delete(seen: Layout, documents: Sequence[Document], identity: str) -> SlicePlan:
    """Plan to delete a blueprint with its slices."""
    plan = SlicePlan()
    own = next((d for d in documents if d.id == identity), None)
    others = [d for d in documents if d != own]
    if own is not None:
        plan.remove(seen, sorted(set(own.slices).difference(*(d.slices for d in others))))
        what = ", ".join(plan.gone) or "no slices"
        plan.step, plan.changes = "delete", ["%s: removed, with %s" % (identity, what)]
        text = "%s of this blueprint is needed by %s. Delete that first."
        for other in others:
            for artifact in sorted(other.dependencies & set(own.slices)):
                plan.refuse("bound", text % (artifact, other.id))
    return plan


def lacking(look: Look, plan: SlicePlan) -> list[str]:
    """What the members do not show yet, in words. Empty when the plan is done.

    Each must show exactly the wanted instances, all active, with the wanted number and minimum. An
    instance on a member that does not answer does not count, whatever the others still show
    (docs/product.md 3).
    """
    reports = []
    silent = {view.id for view in look.views if not view.answers}
    for view in look.reliable:
        for artifact, count in sorted(plan.wanted.items()):
            here, text = view.placed.get(artifact, []), ""
            bad = {i.node: "does not answer" for i in here if i.node in silent}
            bad.update(
                {i.node: "is %s %s" % (i.state, i.reason) for i in here if i.state != ACTIVE}
            )
            if bad or len(here) != count:
                why = ", ".join("%s %s" % (node, what.strip()) for node, what in bad.items())
                counts = len(here) - len(bad), count
                text = "%s has %d of %d active" % (artifact, *counts)
                text = text if count else "%s is not removed yet" % artifact
                text += why and " (%s)" % why
            elif not shows(view, artifact, plan):
                text = "%s does not have its new number and minimum yet" % artifact
            if text:
                reports.append((text, view.id))
    found = with_members("%s in the view of %s", reports)
    return found if look.reliable else [NO_VIEW]


def shows(view: View, artifact: str, plan: SlicePlan) -> bool:
    """Whether a member shows the planned number and minimum. The runbook's API has neither."""
    wanted, least = plan.slices.get(artifact), view.minimums.get(artifact, 0)
    if wanted is None or not view.has_lifecycle:
        return True
    return wanted.instances == view.targets.get(artifact, 0) and (wanted.minimum or least) == least


def running_on(look: Look, artifact: str) -> list[str]:
    """The members that have loaded a slice by their own word, and that a member shows as active."""
    entries = [entry for view in look.reliable for entry in view.placed.get(artifact, ())]
    active = {entry.node for entry in entries if entry.state == ACTIVE}
    loaded = [v.id for v in look.answering if v.loaded is None or artifact in v.loaded]
    return sorted(active.intersection(loaded))


def minimums(plan: SlicePlan) -> dict[str, int]:
    """Artifact -> the instances that a slice needs at least, for those that stay."""
    stay = {artifact: count for artifact, count in plan.wanted.items() if count}
    return {a: min(count, plan.slices[a].minimum or count) for a, count in stay.items()}


def has_minimum(look: Look, plan: SlicePlan) -> bool:
    """Whether the cluster has taken the change, and the members run the minimum of each slice."""
    least = minimums(plan)
    return bool(look.reliable and least) and all(
        shows(look.witness, artifact, plan) and len(running_on(look, artifact)) >= count
        for artifact, count in least.items()
    )


def has_shown_minimum(look: Look, artifacts: Iterable[str]) -> bool:
    """The same without a change: by the numbers that the cluster has for these slices."""
    plan, seen = SlicePlan(), look.layout
    for artifact in artifacts:
        plan.place(seen, as_shown(seen, artifact))
    return not plan.gone and has_minimum(look, plan)


def too_few(look: Look, plan: SlicePlan) -> dict[str, int]:
    """Slices of which the members run fewer instances than wanted -> how many they lack."""
    counts = {a: count - len(running_on(look, a)) for a, count in sorted(plan.wanted.items())}
    return {artifact: count for artifact, count in counts.items() if count > 0}


def progress(look: Look, plan: SlicePlan) -> str:
    """One short line for all slices. Empty for a plan without any."""
    if not look.reliable:
        return NO_VIEW
    wanted, late = sum(plan.wanted.values()), too_few(look, plan)
    shown = {(entry.artifact, entry.node) for view in look.reliable for entry in view.instances}
    leaving = sum(artifact in plan.gone for artifact, _node in shown)
    words = ["%d of %d instances run" % (wanted - sum(late.values()), wanted)] if wanted else []
    words += ["waiting for %s" % some([short(artifact) for artifact in late])] if late else []
    words += ["%d still to remove" % leaving] if leaving else []
    return "; ".join(words)
