# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_blueprint: scales a slice, or applies or deletes a blueprint."""

from __future__ import annotations

from dataclasses import replace

from ...basics.errors import AetherError, Data, Options
from ...basics.names import as_node_writes
from ...basics.option_names import named
from ...basics.text_files import read_text
from ...cluster.applications.blueprints import (
    FEWEST_INSTANCES,
    Blueprint,
    coordinate_findings,
    count_findings,
    from_data,
    read_user_blueprint,
)
from ...cluster.applications.slice_plan import ALLOWABLE, Outcome, Policy, SlicePlan, progress
from ..routes import checking_routes
from ..session import Session, common_result
from ..via_leader import bad_input
from .count_plan import count_members, plan_counts, rule_of, with_ruled_counts
from .counts import apply_exactly
from .executor import Executor
from .held_counts import hold_counts
from .jars import Jars, provide_jars, unlisted_members
from .messages import refused, summary
from .planning import (
    as_successor,
    past_limits,
    plan_blueprint,
    plan_deletion,
    plan_scaling,
    validate,
)
from .predictions import ALLOW_SPEC, predict, read_manifests, refusals_and_warnings
from .released import read_documents
from .results import blueprint_result
from .rollback import carry_out_or_roll_back

ARGUMENT_SPEC: Data = {
    "artifact": {"type": "str"},
    "instances": {"type": "int"},
    "slice_instances": {"type": "raw"},
    "id": {"type": "str"},
    "slices": {
        "type": "list",
        "elements": "dict",
        "options": {
            "artifact": {"type": "str", "required": True},
            "instances": {"type": "int", "default": FEWEST_INSTANCES},
            "min_available": {"type": "int", "aliases": ["minAvailable"]},
        },
    },
    "src": {"type": "path"},
    "content": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "validate_only": {"type": "bool", "default": False},
    "prune": {"type": "bool", "default": False},
    "allow": ALLOW_SPEC,
    "allow_downtime": {"type": "bool", "default": False},
    "allow_swap": {"type": "bool", "default": False},
    "allow_unplaceable": {"type": "bool", "default": False},
    "allow_starting": {"type": "bool", "default": False},
    "rollback_on_failure": {"type": "bool", "default": False},
    "timeout": {"type": "float", "default": 60.0},
    "stable_for": {"type": "float", "default": 1.0},
}
OPTION_RULES = {
    "mutually_exclusive": [("artifact", "id", "src", "content")],
    "required_together": [("artifact", "instances")],
    "required_by": {"slices": "id"},
    "required_if": [
        ("state", "present", ("artifact", "slices", "src", "content", "slice_instances"), True),
        ("state", "absent", ("id", "src", "content"), True),
    ],
}
FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
VARIABLES = {"src": "aether_blueprint", "allow": "aether_deploy_allow"}
DONE = {
    "scale": "scaled",
    "apply": "applied",
    "replace": "deleted and applied again",
    "delete": "deleted",
}


def usage() -> str:
    return (
        f"Give {named('artifact')} and {named('instances')} to scale one slice; a blueprint as"
        f" {named('src')}, 'content', or 'id' and 'slices'; {named('slice_instances')} alone; or"
        " the 'id' of a blueprint with state: absent."
    )


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``refused``, ``rejected``, ``failed``, ``not_settled``,
    ``overruled``, ``write_failed``, ``no_member_answers``, ``cannot``, ``lost_routes``.
    """
    params = {**params, **{n: as_node_writes(params[n]) for n in ("artifact", "id") if params[n]}}
    rule = rule_of(params)
    blueprint, remarks = read_options(params)
    if params["validate_only"]:
        look = session.observe()
        errors, warnings = validate(session, blueprint) if blueprint else ([], [])
        if errors:
            raise bad_input([finding.sentence for finding in errors])
        remarks += warnings
        text = " ".join(["The options are valid.", *remarks])
        return common_result(session, look, msg=text, remarks=remarks)
    session.look()
    if not (blueprint or params["artifact"] or params["id"]):
        return apply_exactly(session, rule, policy_of(params), params["rollback_on_failure"])
    return change_slices(params, session, blueprint, remarks)


def change_slices(
    params: Options, session: Session, blueprint: Blueprint | None, remarks: list[str]
) -> Data:
    """Plan, copy, carry out, and roll back if needed. An error gets the result so far."""
    plan = SlicePlan()
    executor = None
    try:
        plan = plan_change(params, session, blueprint)
        if plan.refusals:
            raise refused(plan.refusals)
        if plan.applies:
            plan = provide_jars(session, plan)
        executor = Executor(session, plan)
        with checking_routes(session):
            carry_out_or_roll_back(executor, always=params["rollback_on_failure"])
        if plan.artifact:
            remarks = [*remarks, *hold_count(params, session)]
    except AetherError as error:
        outcome = executor.outcome if executor else Outcome(plan)
        remarks = [*remarks, *plan.remarks, *outcome.remarks]
        rolled_back = error.data.get("rolled_back")
        error.data["result"] = blueprint_result(session, outcome, remarks, "", rolled_back)
        raise
    outcome = executor.outcome
    remarks = [*remarks, *plan.remarks, *outcome.remarks]
    head = verdict(params, session, outcome.plan, blueprint)
    return blueprint_result(session, outcome, remarks, head)


def hold_count(params: Options, session: Session) -> list[str]:
    """Keep the autoscaler from a scaled slice, if the rule names it. Returns remarks."""
    artifact = params["artifact"]
    if artifact not in plan_counts(session, rule_of(params), count_members(session.last)).counts:
        return []
    remarks, warnings = hold_counts(session, [artifact])
    return [*remarks, *warnings]


def policy_of(params: Options) -> Policy:
    return Policy(
        allowed=frozenset(code for code, option in ALLOWABLE.items() if params[option]),
        timeout=params["timeout"],
        stable_for=params["stable_for"],
    )


def plan_change(params: Options, session: Session, blueprint: Blueprint | None) -> SlicePlan:
    policy = policy_of(params)
    if params["artifact"]:
        return plan_scaling(session, params["artifact"], params["instances"], policy)
    if blueprint is None or params["state"] == "absent":
        return plan_deletion(session, blueprint.id if blueprint else params["id"], policy)
    documents = read_documents(session)
    rule = rule_of(params)
    blueprint, policy, of_counts = with_ruled_counts(session, rule, blueprint, policy)
    plan = plan_blueprint(session, blueprint, policy, documents)
    if any(refusal.code == "owned" for refusal in plan.refusals):  # perhaps by an earlier version
        _running, successor = as_successor(session, blueprint, documents)
        plan = plan_blueprint(session, successor, policy, documents)
    if rule:  # else lower counts are just what the task asks for
        plan = replace(plan, remarks=(*plan.remarks, *of_counts))
    plan = replace(plan, refusals=(*plan.refusals, *past_limits(session, plan)))
    if plan.refusals or not plan.applies:
        return plan
    return with_predictions(session, plan, params["allow"])


def with_predictions(session: Session, plan: SlicePlan, allowed: list[str]) -> SlicePlan:
    """Add what the JARs say about slices that start or go."""
    seen = session.last.layout
    starting = [a for a, count in plan.wanted.items() if count and not seen.active(a)]
    if not (starting or plan.gone):  # only counts change, so no JAR is fetched
        return plan
    jars = Jars(session, session.last)
    findings, remarks = predict(plan, jars, read_manifests(jars, starting))
    refusals, warnings = refusals_and_warnings(findings, allowed)
    if not refusals and set(starting).difference(seen.targets):
        refusals = unlisted_members(session)
    if not (refusals or session.check_mode):
        for line in [*remarks, *warnings]:
            session.say(line)
    return replace(plan, refusals=tuple(refusals), remarks=(*plan.remarks, *remarks, *warnings))


def verdict(params: Options, session: Session, plan: SlicePlan, given: Blueprint | None) -> str:
    """Say what has happened. The plan may have the id of an earlier version than ``given``."""
    if plan.changes:
        name = plan.artifact or params["id"] or (given.id if given else plan.id)
        verb = "would be" if session.check_mode else "is"
        return summary(name, f"{verb} {DONE[plan.step]}", plan)
    if plan.artifact and session.actions and not session.check_mode:  # its count is held now
        return f"{plan.artifact} is scaled to {params['instances']}."
    current = progress(session.last, plan) or f"{plan.id} is not there."
    return f"Nothing differs: {current}"


def read_options(params: Options) -> tuple[Blueprint | None, list[str]]:
    """(the blueprint, remarks). Raises AetherError (``bad_input``) with all that is wrong."""
    names = ("artifact", "instances", "id", "slices", "src", "content")
    given = {name for name in names if params[name] is not None}
    blueprint, remarks = None, list[str]()
    if "artifact" in given:
        found = coordinate_findings(params["artifact"], "artifact")
        found += count_findings(params["instances"], "instances")
    elif "slices" in given:
        entries = [{**e, "minAvailable": e.get("min_available")} for e in params["slices"]]
        blueprint, found = from_data(params["id"], entries)
    elif not given:
        found = [] if rule_of(params) else [usage()]
    elif "id" in given and params["state"] == "present":
        found = [usage()]
    elif "id" in given:  # of any version, if it has none
        version = ":1.0.0" if params["id"].count(":") == 1 else ""
        found = coordinate_findings(params["id"] + version, "id")
    else:
        text = read_text(params["src"]) if "src" in given else params["content"]
        blueprint, found, remarks = read_user_blueprint(text)
    if found:
        raise bad_input(found)
    return blueprint, remarks
