# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of aether_blueprint and aether_deploy, for people and for pipelines."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import reduce

from ...basics.errors import Data
from ...basics.option_names import named
from ...cluster.applications.blueprints import Slice
from ...cluster.applications.slice_plan import Outcome, SlicePlan, as_shown
from ...cluster.report import short
from ..session import Session, common_result
from .deployment import Deployment
from .messages import change_lines, continued


def blueprint_result(
    session: Session,
    outcome: Outcome,
    remarks: Sequence[str],
    head: str,
    rolled_back: bool | None = None,
) -> Data:
    """``head``: the first sentence. A failure has none."""
    plan = outcome.plan
    message = reduce(continued, remarks, head).strip()
    result = _result(session, outcome, remarks, message, is_predicted=bool(head))
    if not session.last.reliable:
        return result
    after = result["diff"]["after"]
    state = "present" if after["slices"] else "absent"
    hosts = session.last.layout.hosts
    true_after = max(0.0, round(outcome.waited.seconds - plan.policy.stable_for, 2))
    return {
        **result,
        "blueprint": {**after, "changes": plan.changes, "state": state},
        "instances": {
            artifact: {node: entry.state for node, entry in hosts.get(artifact, {}).items()}
            for artifact in sorted(plan.wanted)
        },
        "true_after": true_after if plan.changes and outcome.waited.met else None,
        "rolled_back": rolled_back,
    }


def deployment_result(
    session: Session, deployment: Deployment, outcome: Outcome, requests: Data | None, head: str
) -> Data:
    """``requests``: how the application answered, if it was asked."""
    remarks = [*deployment.warnings, *outcome.remarks]
    lines = [head, *_report(session, deployment, outcome, requests), *dict.fromkeys(remarks)]
    result = _result(session, outcome, remarks, "\n".join(lines).strip(), is_predicted=True)
    release = {
        "version": deployment.name,
        "id": deployment.plan.id,
        "slices": {entry.artifact: entry.instances for entry in deployment.blueprint.slices},
        "former": dict(deployment.running.slices) if deployment.running else {},
        "uploaded": list(deployment.copies),
        "migrated": deployment.migrations,
        "changes": deployment.plan.changes,
        "missing": dict(outcome.missing),
    }
    return {**result, "release": release, "requests": requests}


def _result(
    session: Session, outcome: Outcome, remarks: Sequence[str], message: str, is_predicted: bool
) -> Data:
    """``is_predicted``: whether the diff of check mode shows the plan as done."""
    look = session.last
    result = common_result(session, look, outcome.waited, msg=message, remarks=list(remarks))
    if not look.reliable:
        return result
    plan = outcome.plan
    after = {artifact: as_shown(look.layout, artifact) for artifact in plan.wanted}
    if session.check_mode and is_predicted:
        after = {
            artifact: Slice(artifact, entry.instances, entry.minimum or after[artifact].minimum)
            for artifact, entry in plan.slices.items()
        }
    diff = {"before": _as_data(plan, plan.before), "after": _as_data(plan, after)}
    return {**result, "diff": diff}


def _as_data(plan: SlicePlan, slices: Mapping[str, Slice]) -> Data:
    entries = []
    for artifact, entry in sorted(slices.items()):
        minimum = {"minAvailable": entry.minimum} if entry.minimum else {}
        if entry.instances:
            entries.append({"artifact": artifact, "instances": entry.instances, **minimum})
    return {"id": plan.id, "slices": entries} if plan.id and entries else {"slices": entries}


def _report(
    session: Session, deployment: Deployment, outcome: Outcome, requests: Data | None
) -> Iterator[str]:
    """Say what people read below the verdict."""
    yield from change_lines(outcome.plan, deployment.name.partition(":")[0])
    if session.check_mode:
        yield from deployment.outage
    if deployment.copies:
        yield f"JARs for the hosts: {len(deployment.copies)}."
    for section, files in deployment.migrations.items():
        yield f"Migrations of {section}: {', '.join(files)}."
    if requests and deployment.has_clients:
        if deployment.running:
            yield f"During the change, {_failed(requests['meanwhile'])}."
        yield f"After it, {_failed(requests['after'])}."
    elif not (requests or session.check_mode):
        yield f"The application itself was not checked. Set {named('check_path')} for that."
    for artifact, count in outcome.missing.items():
        wanted = outcome.plan.wanted[artifact]
        yield f"Warning: {short(artifact)} runs {wanted - count} of {wanted} instances."
    if outcome.missing:
        yield "Each slice has its minimum. The keepers continue; status shows what is left."


def _failed(phase: Data) -> str:
    return f"{phase['failed']} of {phase['requests']} requests failed"
