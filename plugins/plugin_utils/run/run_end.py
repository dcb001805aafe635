# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the play verify ends a run: whom it asks, what it waits for, and what it says."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ansible import constants as C

from ...module_utils.basics.errors import with_code
from ...module_utils.cluster.applications.placement import vanished
from ...module_utils.cluster.members.refusals import ASK_STATUS, found
from ...module_utils.cluster.report import short
from ...module_utils.operations.step_log import StepLog
from ...module_utils.saving.layout import OF_ARCHIVE, folder_name
from ..inventory.cluster import cluster_name
from ..inventory.variables import Variables, value_of
from ..report.closing_notes import closing_notes, closing_table
from ..run_state import HostResults, RunState
from .state_choice import NO_LOSS, LostStates

SETTLE_TIMEOUT = 30  # seconds
WATCH = (
    "Prometheus follows this change by itself. Once the inventory lists the present members, run"
    " pragmatica.aether.monitoring, so that the exporter also finds them after a restart."
)
WITHHELD = "Warning: each slice has its minimum, but not every instance is active."


@dataclass(frozen=True)
class RunEnd:
    """The play reads it as ``aether__run_end``, and builds it again when it knows more."""

    # From the plan. A member that was removed is still in the inventory.
    is_planned: bool  # then the run has the lock, and may restart members
    members: Sequence[str]  # empty: those of the inventory
    awaits_members: bool  # not if a dry run has left out the steps
    require: str
    settle_timeout: int
    may_restart: bool  # else a member that only a restart helps fails the run
    sets_counts: bool  # and makes them minimums
    keeper_port: int  # 0: no keeper is asked
    saved_patterns: Sequence[str]  # match this cluster's saved states, and the archive of its data

    # Once the quorum is checked
    stuck: Sequence[str]  # members that only a restart helps
    status_timeout: int

    # Once the status is read
    awaits_routes: bool
    msg: str  # about what is lost or unfinished, with its code. Then the run fails
    has_enough_instances: bool
    unsettled: Sequence[str]
    closing_lines: Sequence[str]
    left_states: Mapping[str, bool] = field(default_factory=dict)  # host -> they can be deleted


def build_run_end(run: RunState, variables: Variables, lost: LostStates = NO_LOSS) -> RunEnd:
    # Without a plan, a dry run has left nothing out.
    is_dry_run = bool(variables.get("ansible_check_mode")) and run.is_planned
    health = run.own.health
    status = run.own.status
    stuck = (health.get("failure") or {}).get("restart") or []
    routes = status.get("routes") or {}
    lost_routes = [] if is_dry_run else routes.get("problems") or []
    is_settled = is_dry_run or bool(status.get("settled"))
    asks_keepers = value_of("aether_keeper", variables) and not is_dry_run
    table = closing_table(run, variables, is_paused=bool(run.steps_left))
    warning = [] if is_settled else ["", WITHHELD]
    # A change is done although the product withholds an instance. The table names it.
    has_minimum = is_settled or (run.is_planned and bool(status.get("has_minimum")))
    gone = [] if is_dry_run else vanished_slices(run)
    # The instances of a member that stays down may have no other place.
    patience = 0 if left_down(run) and not run.plan.steps else SETTLE_TIMEOUT
    incomplete = _incomplete(run) if is_dry_run else ""
    return RunEnd(
        is_planned=run.is_planned,
        members=members_at_end(run),
        awaits_members=not is_dry_run,
        require=requirement(run),
        settle_timeout=patience if run.is_planned else 0,
        may_restart=run.is_planned and not HostResults(variables).is_last_restart,
        sets_counts=sets_counts(run, is_dry_run),
        keeper_port=value_of("aether_keeper_port", variables) if asks_keepers else 0,
        saved_patterns=[folder_name(cluster_name(variables)) + "-????????T??????Z-*", *OF_ARCHIVE],
        stuck=stuck if run.is_planned else [],
        status_timeout=0 if is_dry_run or health.get("settled") else patience,
        awaits_routes=run.is_planned and bool(lost_routes),
        msg=incomplete or _loss(run, lost, lost_routes),
        has_enough_instances=has_minimum and not gone,
        unsettled=[*gone, *status.get("unsettled", ()), *step_warnings(run)],
        closing_lines=[*table, *last_notes(run, variables), *lost.lines, *warning],
    )


def _incomplete(run: RunState) -> str:
    """Predict that the real run would wait in vain for members. Empty if it would not."""
    if not run.plan.before.stays_down:
        return ""
    names = ", ".join(run.plan.before.stays_down)
    sentence = f"The cluster would not be complete, because no step starts {names}. {ASK_STATUS}"
    return with_code(sentence, "quorum")


def _loss(run: RunState, lost: LostStates, lost_routes: Sequence[str]) -> str:
    """Say what is lost or unfinished. Empty if that does not fail the run."""
    lines = []
    if lost.fail_the_run:
        lines = [
            "The members are healthy, but a saved state was not restored.",
            *lost.lines,
            with_code("The hosts keep that state until you run either command.", "lost_state"),
        ]
    elif lost_routes:
        lines = [
            "Requests or messages do not reach every slice:",
            *(f"- {sentence}" for sentence in (*lost_routes, *step_warnings(run))),
            with_code(ASK_STATUS, "lost_routes"),
        ]
    elif not run.is_planned and (unfinished := run.own.status.get("unfinished_deployments")):
        lines = [with_code("\n".join(unfinished), "unfinished_deploy")]
    return "\n".join(lines)


def members_at_end(run: RunState) -> list[str]:
    """List the members with which the run ends.

    If aether_window has left steps for later, new nodes may be no members yet.
    """
    return list(run.steps_left["members"] if run.steps_left else run.plan.members)


def sets_counts(run: RunState, is_dry_run: bool) -> bool:
    """Tell whether counts are due. Not before all steps are done."""
    has_counts = run.plan.counts.slice_instances or run.plan.counts.counts_last
    # The autoscaler may raise a count beyond the remaining members after the plan.
    may_be_too_high = run.plan.change == "remove"
    has_steps_left = run.steps_left or (is_dry_run and run.plan.steps)
    return bool(has_counts or may_be_too_high) and not (has_steps_left or run.has_ended)


def scaled_slices(run: RunState) -> list[str]:
    scaling = run.own.scaling
    if not scaling.get("changed"):
        return []
    # After a removal the counts have fallen earlier. Only minimums change here, without a verdict.
    return list(filter(None, [scaling["verdict"], *scaling["remarks"]]))


def requirement(run: RunState) -> str:
    """Choose what the last quorum check requires. A cluster with steps left is not complete."""
    return "majority" if run.steps_left or left_down(run) else "complete"


def left_down(run: RunState) -> list[str]:
    """Name the members that were down in the plan, and that the user has left out of the run."""
    return [node for node in run.plan.before.left_down if node in run.plan.members]


def vanished_slices(run: RunState) -> list[str]:
    """Say which slices ran before the change, and have no active instance now."""
    gone = vanished(run.ran_before, _active_instances(run))
    is_unknown = (run.own.status.get("document") or {}).get("slices", ()) is None
    if gone and is_unknown:
        return [f"No member shows whether {', '.join(gone)} still runs."]
    return [refusal.sentence for refusal in found(vanished=gone)]


def smaller_slices(run: RunState) -> list[str]:
    """Say which slices run less often than they did. The autoscaler may have lowered them."""
    active = _active_instances(run)
    return [
        f"{short(artifact)} wanted {count} instances before, and runs {active[artifact]}."
        for artifact, count in run.ran_before.items()
        if 0 < active[artifact] < count
    ]


def _active_instances(run: RunState) -> Counter[str]:
    by_member = run.own.status.get("slices") or {}
    return Counter(artifact for artifacts in by_member.values() for artifact in artifacts)


def left_to_do(run: RunState) -> list[str]:
    """Sentences about what the user has to run next."""
    sentences = [run.steps_left["msg"]] if run.steps_left else []
    if left_down(run):
        names = ", ".join(left_down(run))
        sentences.append(f"Warning: this run has left out {names}, so the cluster is not complete.")
    return sentences


def monitoring_notes(run: RunState, variables: Variables) -> list[str]:
    is_watched = (variables.get("groups") or {}).get("aether_monitoring")
    changes_members = run.plan.change in ("add", "remove", "replace") and bool(run.plan.steps)
    is_done = changes_members and not variables.get("ansible_check_mode")
    return [WATCH] if is_watched and is_done else []


def step_warnings(run: RunState) -> list[str]:
    """Repeat what the steps have warned of."""
    return StepLog(C.DEFAULT_LOCAL_TMP).warnings(run.plan.at) if run.is_planned else []


def last_notes(run: RunState, variables: Variables) -> list[str]:
    """Write the lines below the last table."""
    return [
        *scaled_slices(run),
        *run.plan.messages.remaining,
        *left_to_do(run),
        *closing_notes(run, variables),
        *smaller_slices(run),
        *step_warnings(run),
        *monitoring_notes(run, variables),
    ]
