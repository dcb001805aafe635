# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a change of slices, or refuses it, and compares it with what the members show.

The product answers "applied" also to changes that it cannot make: too many instances, versions that
it does not run, and slices of other blueprints (docs/product.md 9). So every change is checked
here first, and is done only when the leader shows it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal, NamedTuple

from ...basics.causes import by_cause
from ...basics.errors import AetherError
from ...basics.findings import Finding, about
from ...basics.names import base
from ...basics.waiting import Waited
from ..look import NO_VIEW, Layout, Look
from ..members.ids import name_of
from ..members.refusals import ASK_STATUS
from ..model import ACTIVE, View
from ..report import short, some
from .blueprints import Blueprint, Document, Slice

# Code of a refusal -> the option that overrides it.
ALLOWABLE = {
    "unplaceable": "allow_unplaceable",
    "swap": "allow_swap",
    "dropped": "prune",
    "downtime": "allow_downtime",
    "starting": "allow_starting",
}
STAY = "stay"  # allows that slices which a blueprint has dropped run on without it


@dataclass(frozen=True)
class Policy:
    """What a change of slices may do, and when it is done."""

    allowed: frozenset[str] = frozenset(ALLOWABLE)  # codes of refusals that do not count
    timeout: float = 60.0
    stable_for: float = 0.0
    # The minimum of each slice is enough, if the other instances do not come.
    accepts_minimum: bool = False
    # Also store a file that has nothing but slices, so a saved state knows that nothing is missing.
    keep_file: bool = False


class Change(NamedTuple):
    """What becomes of a slice or a blueprint."""

    subject: str
    what: str
    is_replaced: bool = False  # ``what`` is then the new version

    def __str__(self) -> str:
        separator = " -> " if self.is_replaced else ": "
        return f"{self.subject}{separator}{self.what}"


@dataclass(frozen=True)
class SlicePlan:
    """A change of slices, and what the members must show in the end."""

    # To replace a blueprint is to delete it, and apply it again.
    step: Literal["none", "scale", "apply", "replace", "delete"] = "none"
    policy: Policy = Policy()
    artifact: str = ""  # the slice to scale
    id: str = ""  # the blueprint to apply or delete
    blueprint: Blueprint | None = None
    documents: Sequence[Document] = ()  # the blueprints in the cluster
    differences: Sequence[Change] = ()

    # By artifact. A slice that must go has no instances.
    before: Mapping[str, Slice] = field(default_factory=dict)
    slices: Mapping[str, Slice] = field(default_factory=dict)
    wanted: Mapping[str, int] = field(default_factory=dict)  # active instances that have room
    left: Sequence[str] = ()  # slices that run on without a blueprint

    refusals: Sequence[Finding] = ()
    remarks: Sequence[str] = ()

    @property
    def changes(self) -> list[str]:
        return list(map(str, self.differences))

    @property
    def applies(self) -> bool:
        return self.step in ("apply", "replace")

    @property
    def current(self) -> Document | None:
        """The blueprint as the cluster has it."""
        return next((document for document in self.documents if document.id == self.id), None)

    @property
    def counts(self) -> dict[str, int]:
        """The requested instances, also those without room."""
        return {artifact: entry.instances for artifact, entry in self.slices.items()}

    @property
    def running(self) -> dict[str, int]:
        """The previous counts of the slices that had any."""
        return {a: entry.instances for a, entry in self.before.items() if entry.instances}

    @property
    def gone(self) -> list[str]:
        return [artifact for artifact, count in self.wanted.items() if not count]

    @property
    def leaving(self) -> list[str]:
        """The slices whose instances all unload, also those that start again."""
        return list(self.wanted) if self.step == "replace" else self.gone

    def with_slice(self, entry: Slice, room: int) -> SlicePlan:
        """Return the plan with other numbers for one slice."""
        slices = {**self.slices, entry.artifact: entry}
        wanted = {**self.wanted, entry.artifact: min(entry.instances, room)}
        return replace(self, slices=slices, wanted=wanted)

    def is_enough(self, look: Look) -> bool:
        """Whether the change may end, although instances may be missing."""
        return self.policy.accepts_minimum and has_minimum(look, self)


@dataclass(frozen=True)
class Outcome:
    """What has come of a plan."""

    plan: SlicePlan  # with the counts that the cluster ends with
    failure: AetherError | None = None  # the change was sent, and has not come about
    waited: Waited = field(default_factory=Waited)
    missing: Mapping[str, int] = field(default_factory=dict)  # instances above the minimums
    enough_for: float = 0.0  # seconds for which each slice has had its minimum
    remarks: Sequence[str] = ()


def as_shown(seen: Layout, artifact: str) -> Slice:
    """Return the count and the minimum that the cluster wants for a slice."""
    return Slice(artifact, seen.targets.get(artifact, 0), seen.minimums.get(artifact, 0))


def plan_scale(
    seen: Layout,
    artifact: str,
    instances: int,
    allowed: Collection[str] = (),
    away: Sequence[str] = (),
) -> SlicePlan:
    """Plan to scale one slice. ``away``: of ``members_away``."""
    versions = sorted(a for a in {*seen.targets, *seen.hosts} if base(a) == base(artifact))
    if artifact not in versions:
        others = ", ".join(versions) or "nor is another version"
        sentence = (
            f"{artifact} is not deployed ({others}). Scale what is, or apply a blueprint with this"
            " slice."
        )
        unknown = Finding("unknown_version" if versions else "unknown_slice", sentence)
        return SlicePlan(artifact=artifact, refusals=(unknown,))
    now = as_shown(seen, artifact)
    findings = []
    if instances < now.minimum:
        sentence = (
            f"{artifact} cannot have {instances} instances: the minimum of its blueprint is"
            f" {now.minimum}. First apply the blueprint, with a lower minAvailable."
        )
        findings.append(Finding("below_minimum", sentence))
    plan = _placed(seen, [Slice(artifact, instances, 0)], (), findings, allowed, away)
    if now.instances == instances:
        return replace(plan, artifact=artifact)
    what = f"{now.instances} -> {instances}"
    return replace(plan, step="scale", artifact=artifact, differences=[Change(artifact, what)])


def plan_apply(
    seen: Layout,
    documents: Sequence[Document],
    blueprint: Blueprint,
    allowed: Collection[str] = (),
    away: Sequence[str] = (),
) -> SlicePlan:
    """Plan to apply a whole blueprint. Slices that it does not have must go."""
    own = next((d for d in documents if d.id == blueprint.id), Document(blueprint.id, {}))
    findings = list(_owned_by_others(blueprint, documents))
    unmatched = {base(artifact): artifact for artifact in own.slices}
    differences = []
    removed = []
    for entry in blueprint.slices:
        previous = unmatched.pop(base(entry.artifact), entry.artifact)
        if previous != entry.artifact:
            findings.append(_swap(entry.artifact, previous))
            removed.append(previous)
            version = entry.artifact.rpartition(":")[2]
            differences.append(Change(previous, version, is_replaced=True))
        elif difference := _difference(seen, own, entry):
            differences.append(Change(entry.artifact, difference))
    dropped = sorted(unmatched.values())
    differences += [Change(artifact, "removed") for artifact in dropped]
    must_delete = dropped and STAY not in allowed  # only a deleted blueprint loses slices
    step: Literal["none", "apply", "replace"] = "apply" if differences else "none"
    if must_delete:
        removed += dropped
        findings.append(_dropping(own, dropped, allowed))
        step = "replace"
    return replace(
        _placed(seen, blueprint.slices, removed, findings, allowed, away),
        step=step,
        id=blueprint.id,
        blueprint=blueprint,
        differences=differences,
        left=() if must_delete else tuple(dropped),
    )


def plan_delete(seen: Layout, documents: Sequence[Document], identity: str) -> SlicePlan:
    """Plan to delete a blueprint with its slices."""
    own = next((d for d in documents if d.id == identity), None)
    if own is None:
        return SlicePlan(id=identity)
    others = [d for d in documents if d != own]
    removed = sorted(set(own.slices).difference(*(d.slices for d in others)))
    findings = [
        about(artifact, "bound", f"of this blueprint is needed by {d.id}. Delete that first.")
        for d in others
        for artifact in sorted(d.dependencies & set(own.slices))
    ]
    differences = [Change(identity, f"removed, with {', '.join(removed) or 'no slices'}")]
    plan = _placed(seen, (), removed, findings)
    return replace(plan, step="delete", id=identity, differences=differences)


def _placed(
    seen: Layout,
    staying: Sequence[Slice],
    removed: Sequence[str] = (),
    findings: Sequence[Finding] = (),
    allowed: Collection[str] = (),
    away: Sequence[str] = (),
) -> SlicePlan:
    """Begin a plan with its counts and refusals. A node on duty has room for one instance."""
    room = len(seen.on_duty)
    slices = [*(Slice(artifact, 0, 0) for artifact in removed), *staying]
    crowded = [_unplaceable(seen, entry, away) for entry in staying if entry.instances > room]
    return SlicePlan(
        before={entry.artifact: as_shown(seen, entry.artifact) for entry in slices},
        slices={entry.artifact: entry for entry in slices},
        wanted={entry.artifact: min(entry.instances, room) for entry in slices},
        refusals=tuple(_with_option(f) for f in (*findings, *crowded) if f.code not in allowed),
        remarks=tuple(cause.sentence for cause in by_cause(crowded) if cause.code in allowed),
    )


def _difference(seen: Layout, own: Document, entry: Slice) -> str:
    """Say how a slice differs that keeps its version. Empty if it does not."""
    now = as_shown(seen, entry.artifact)
    if now.instances != entry.instances:
        return f"{now.instances} -> {entry.instances}"
    if entry.artifact in own.rolled_back.values():
        return "stays after the cluster's rollback"
    # A slice that the product has given up starts only with its blueprint, applied again.
    is_given_up = not seen.hosts[entry.artifact]
    in_text = entry.own_instances if entry.is_scaled else entry.instances
    if now != entry or own.slices.get(entry.artifact) != in_text or is_given_up:
        return f"{entry.instances}, with the minimum {entry.minimum} of the blueprint"
    return ""


def _with_option(finding: Finding) -> Finding:
    option = ALLOWABLE.get(finding.code)
    return replace(finding, option=f"{option}: true") if option else finding


def _swap(artifact: str, previous: str) -> Finding:
    problem = f"would replace all instances of {previous} at once, not one after the other."
    return about(artifact, "swap", problem)


def _owned_by_others(blueprint: Blueprint, documents: Sequence[Document]) -> Iterator[Finding]:
    owners = {base(a): d.id for d in documents if d.id != blueprint.id for a in d.slices}
    for entry in blueprint.slices:
        if owner := owners.get(base(entry.artifact)):
            problem = f"belongs to the blueprint {owner} already. Remove it from one of the two."
            yield about(entry.artifact, "owned", problem)


def _dropping(own: Document, dropped: Sequence[str], allowed: Collection[str]) -> Finding:
    """Ask for the consent to drop slices, and after that for the downtime that it costs."""
    names = ", ".join(dropped)
    if "dropped" not in allowed:
        return Finding(
            "dropped",
            f"{names} is not in the new version of {own.id}, and would run on without a blueprint.",
        )
    return Finding(
        "downtime",
        f"To remove {names}, the blueprint {own.id} is deleted and applied again. All its slices"
        f" ({', '.join(sorted(own.slices))}) are down for about 5 s and the time of their start.",
    )


def members_away(look: Look) -> list[str]:
    """Say for each member that can take no instance why that is so."""
    in_lists = frozenset[str]().union(*(look.peer_lists[view.id] for view in look.reliable))
    reasons = []
    for member in sorted(in_lists.difference(look.layout.on_duty)):
        view = look.view(member)
        if member in look.absent:
            reasons.append(f"{member} is not in the inventory")
        elif view and view.answers:
            reasons.append(f"{member} is not on duty")
        else:
            reasons.append(f"{member} does not answer")
    return reasons


def _unplaceable(seen: Layout, entry: Slice, away: Sequence[str]) -> Finding:
    """New nodes are only advised for the instances that all members together cannot run."""
    room = len(seen.on_duty)
    lack = f"needs a node on duty for each of {entry.instances} instances"
    sentences = [f"{lack}, and there are {room}."]
    if away:
        sentences.append(f"{', and '.join(away)}. {ASK_STATUS}")
    if (too_many := entry.instances - room - len(away)) > 0:
        sentences.append(f"You need to increase slice capacity by {too_many} (playbook add_node).")
    return about(entry.artifact, "unplaceable", " ".join(sentences))


def lacking(look: Look, plan: SlicePlan) -> list[str]:
    """What the cluster does not show yet, in words. Empty when the plan is done."""
    if not look.reliable:
        return [NO_VIEW]
    return [lack for artifact in sorted(plan.wanted) if (lack := _lack(look, plan, artifact))]


def _lack(look: Look, plan: SlicePlan, artifact: str) -> str:
    """A slice needs exactly the wanted instances, all active, with the wanted number and minimum.

    An instance on a member that does not answer does not count, whatever the leader still shows.
    It has the id of its process (docs/product.md 3).
    """
    count = plan.wanted[artifact]
    instances = look.witness.placed.get(artifact, [])
    silent = {view.id for view in look.views if not view.answers}
    faults = []
    for instance in instances:
        if instance.state != ACTIVE:
            faults.append(f"{instance.node} is {instance.state} {instance.reason}".strip())
        elif name_of(instance.node, silent) in silent:
            faults.append(f"{instance.node} does not answer")
    if faults or len(instances) != count:
        active = len(instances) - len(faults)
        lack = f"has {active} of {count} active" if count else "is not removed yet"
        return f"{artifact} {lack} ({', '.join(faults)})" if faults else f"{artifact} {lack}"
    if not shows(look.witness, artifact, plan):
        return f"{artifact} does not have its new number and minimum yet"
    return ""


def shows(view: View, artifact: str, plan: SlicePlan) -> bool:
    """Whether a member shows the planned number and minimum."""
    wanted, least = plan.slices.get(artifact), view.minimums.get(artifact, 0)
    if wanted is None:
        return True
    return wanted.instances == view.targets.get(artifact, 0) and (wanted.minimum or least) == least


def running_on(look: Look, artifact: str) -> list[str]:
    """The members that answer, and have an active instance of a slice."""
    return sorted({view.id for view in look.answering}.intersection(look.layout.active(artifact)))


def minimums(plan: SlicePlan) -> dict[str, int]:
    """Artifact -> the instances that a slice needs at least, for those that stay."""
    stay = {artifact: count for artifact, count in plan.wanted.items() if count}
    return {a: min(count, plan.slices[a].own_minimum or count) for a, count in stay.items()}


def has_minimum(look: Look, plan: SlicePlan) -> bool:
    """Whether the cluster has taken the change, and the members run the minimum of each slice."""
    least = minimums(plan)
    return bool(look.reliable and least) and all(
        shows(look.witness, artifact, plan) and len(running_on(look, artifact)) >= count
        for artifact, count in least.items()
    )


def has_shown_minimum(look: Look, artifacts: Iterable[str]) -> bool:
    """The same without a change, by the cluster's numbers."""
    plan = _placed(look.layout, [as_shown(look.layout, artifact) for artifact in artifacts])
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
    leaving = sum(entry.artifact in plan.gone for entry in look.witness.instances)
    sentences = []
    if wanted:
        sentences.append(f"{wanted - sum(late.values())} of {wanted} instances run.")
    if late:
        sentences.append(f"Waiting for {some([short(artifact) for artifact in late])} to start.")
    if leaving:
        sentences.append(f"Waiting for old instances to stop: {leaving} left.")
    return " ".join(sentences)
