# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides from the notes on both sides what is left to do of a switchover.

The notes change in this order, so one side always serves, and any run can resume:

    target: standby -> promoted ----------> active
    source: active --------------> kept ------------> stopped
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ...basics.findings import Finding
from ...basics.standby import ACTIVE, KEPT, PROMOTED, STANDBY, STOPPED
from .sides import Request, Side, changes
from .stages import (
    BUILD,
    CLEAR,
    CLOSE,
    COMMIT,
    COMPARE,
    COPY,
    DEPLOY,
    FORM,
    MATCH,
    OBSERVE,
    OPEN,
    PROVE,
    REOPEN,
    STOP,
    WITHDRAW,
)


@dataclass(frozen=True)
class Plan:
    stages: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    refusals: tuple[Finding, ...] = ()


def plan_switchover(source: Side, target: Side, request: Request) -> Plan:
    refusal = next(_wrong_direction(source, target, request), "")
    if refusal:
        return Plan(refusals=(Finding("wrong_side", refusal),))
    stop = () if request.keep_source else (STOP,)
    if _has_moved(source, target):
        return Plan(_after_the_switch(source, request))
    if request.rollback:
        # If no host of the source gets a note, a later run must find the rollback unfinished.
        end = () if len(source.unreachable) == len(source.hosts) else (COMMIT, *stop)
        return Plan((PROVE, OPEN, CLOSE, *end), _left_behind(source, target))
    switch = (OPEN, CLOSE, OBSERVE, COMMIT, *stop)
    if PROMOTED in target.phases:
        compare = (COMPARE,) if source.phases == {ACTIVE} else ()
        return Plan((PROVE, *compare, *switch), ("This resumes an interrupted switchover.",))
    outdated = _why_outdated(source, target, request)
    stages: tuple[str, ...] = (PROVE,)
    if outdated or not target.proof:
        deploy = (DEPLOY,) if request.blueprint else ()
        stages = (BUILD, FORM, CLEAR, COPY, MATCH, *deploy, PROVE)
    if not request.stop_before_switch:
        stages += (COMPARE, *switch)
    return Plan(stages, outdated)


def phase_after(source: Side, request: Request) -> dict[str, str]:
    """Return, by stage, the phase that it notes on its hosts."""
    closed = STANDBY if request.rollback else KEPT
    return {
        BUILD: STANDBY,
        OPEN: PROMOTED,
        CLOSE: STOPPED if STOPPED in source.phases else closed,
        COMMIT: ACTIVE,
        STOP: STOPPED,
        REOPEN: ACTIVE,
        WITHDRAW: STANDBY,
    }


def data_left_behind(source: Side, plan: Plan) -> Sequence[str]:
    """Name the data that clients lose with this plan. A side in standby has had no clients."""
    leaves_source = OPEN in plan.stages or STOP in plan.stages
    return source.survey.data if leaves_source and source.phases != {STANDBY} else ()


def begun_earlier(source: Side, target: Side) -> list[str]:
    """List the stages of an interrupted run that a failure of this one has to undo."""
    opened = [OPEN] if PROMOTED in target.phases else []
    closed = [CLOSE] if source.notes else []
    return opened + closed


def _after_the_switch(source: Side, request: Request) -> tuple[str, ...]:
    stages = []
    if ACTIVE in source.phases:
        stages.append(CLOSE)
    is_kept = request.keep_source and STOPPED not in source.phases
    if not is_kept and (source.runs or source.phases != {STOPPED}):
        stages.append(STOP)
    return (PROVE, *stages) if stages else ()


def _has_moved(source: Side, target: Side) -> bool:
    """A source host that was unreachable during the switch may lack its note."""
    return target.phases == {ACTIVE} and bool(source.notes) and PROMOTED not in source.phases


def _wrong_direction(source: Side, target: Side, request: Request) -> Iterator[str]:
    """Say why the traffic cannot move this way. The first reason is the best one."""
    old, new = source.group, target.group
    swap = "Are aether_from and aether_to swapped?"
    for side, other in ((source, new), (target, old)):
        for note in side.notes:
            if note.other not in ("", other) and not (side is target and note.is_stopped):
                yield f"{side.group} is in a switchover with {note.other}, not with {other}."
    if request.rollback:
        is_unfinished = PROMOTED in source.phases and ACTIVE in target.phases
        is_kept = bool(target.phases & {KEPT, PROMOTED}) and STOPPED not in target.phases
        if not (is_kept or is_unfinished or _has_moved(source, target)):
            yield (
                f"{new} was not kept running after a switchover, so there is nothing to roll back"
                f" to. Without aether_rollback, {new} is built from the state of {old}."
            )
    elif _has_moved(source, target):
        is_same_command = request.blueprint in ("", source.notes[0].blueprint)
        if STANDBY in source.phases or request.stop_before_switch or not is_same_command:
            yield f"{new} has the traffic, and {old} has none. {swap}"
    elif PROMOTED in target.phases:
        if request.stop_before_switch or request.blueprint not in ("", target.notes[0].blueprint):
            yield (
                f"An interrupted switchover with other options has given traffic to {new}. Run"
                " that command again first."
            )
    elif PROMOTED in source.phases:
        yield (
            f"The switchover from {new} to {old} has not finished. Run it again, or undo it by"
            " adding -e aether_rollback=true to this command."
        )
    elif source.notes or not (source.runs or source.unreachable):
        yield f"{old} serves no clients. {swap}"
    elif KEPT in target.phases:
        yield (
            f"{new} still runs with its previous state. To return to that, add"
            f" -e aether_rollback=true. To rebuild {new}, stop it first: run switchover with"
            f" -e aether_from={new} -e aether_to={old} -e aether_keep_source=false."
        )


def _why_outdated(source: Side, target: Side, request: Request) -> tuple[str, ...]:
    """Say why a target that an earlier run has proven is built again."""
    proof = target.proof
    if proof is None:
        return ()
    if not target.survey.is_complete:
        return (f"{target.group} is built again, because not all of its members are healthy.",)
    changed_in = {
        source.group: changes(proof.source, source.survey.state),
        target.group: changes(proof.target, target.survey.state, with_counts=False),
        "the inventory or the command": changes(proof.settings, request.settings),
    }
    return tuple(
        f"{target.group} is built again, because {place} has changed: {', '.join(names)}."
        for place, names in changed_in.items()
        if names
    )


def _left_behind(source: Side, target: Side) -> tuple[str, ...]:
    note = f"{target.group} serves with its own state. Nothing is copied from {source.group}."
    names = changes(source.survey.state, target.survey.state, with_counts=False)
    if source.survey.no_majority or not names:
        return (note,)
    return (note, f"They differ in: {', '.join(names)}.")
