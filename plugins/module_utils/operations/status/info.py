# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_info: reports the state of the cluster.

It fails only if a condition of ``wait_for`` is not met in time.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ...api.node_release import OF_APRIL, of_node
from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...basics.query import Query
from ...basics.waiting import Polled, Waited, wait_until
from ...cluster.count_rule import VARIABLE, describe_changes
from ...cluster.failures import not_started, removed_by_product
from ...cluster.host import Host, read_hosts
from ...cluster.look import Look
from ...cluster.migrations import holding
from ...cluster.placement import SETTLING, not_activated, unsettled, unsettled_line
from ...cluster.report import VERSION_LINE, certificate_line, node_id, slices_per_node, status_table
from ...cluster.slice_plan import has_shown_minimum
from ...cluster.slice_table import imbalance, slice_table
from ...cluster.stale_entries import blocking
from ...cluster.standby import prevailing, standby_of
from ...saving.keepers import ask_keepers, sentence
from ...saving.versions import Report
from ..applications.count_plan import RULE_SPEC, count_members, plan_counts, rule_of
from ..applications.own_counts import doubtful_subscribers
from ..applications.released import read_held_slices, unfinished_deployments
from ..heap import estimate_heap
from ..members.comparison import Comparison, compare
from ..members.hung_nodes import with_causes
from ..members.quorum_check import holds
from ..route_security import CONSENT_SPEC, read_open_routes, read_stored_overrides
from ..routes import confirmed_routing
from ..session import SECOND_LOOK, Session, common_result
from ..via_leader import failing_with
from .application_check import ApplicationCheck, check_application, refuse_wrong_request
from .attention import (
    ToFix,
    attention_lines,
    needs_attention,
    of_nodes,
    of_routes,
    of_slices,
    route_lines,
    with_remedies,
)
from .compared_hosts import not_compared, stale_locks, with_hosts
from .document import SUBSETS, gather
from .drains import with_ends_of_drains
from .host_history import of_crashes, of_saved_states, of_strangers, with_identities
from .lost_members import outdated_line, without_effects
from .lost_states import with_lost_states
from .peer_lists import with_peer_lists
from .tls_change import with_tls_change

NOT_STOPPED = (
    "%s runs, although a switchover has stopped this cluster. Stop and disable its service."
)
UNFINISHED = (
    "The deployment of %s has not finished, so the new version is unchecked, and two versions may"
    " serve. Unless deploy is still running, run the same deploy command again. It finishes the"
    " deployment, or rolls a bad version back."
)
KEEPERS_CONFIRM = 6.0  # seconds
DEFAULT = ["members", "lifecycle", "slices"]
ARGUMENT_SPEC = {
    **options(settle_timeout=0.0, wait_for=[], timeout=60.0, keeper_port=0),
    **options(command="ansible-playbook", compare=False, moved=[]),
    **options("dict", hosts=[]),
    **CONSENT_SPEC,
    "gather": {
        "type": "list",
        "elements": "str",
        "choices": [*SUBSETS, "all"],
        "default": DEFAULT,
    },
    "query": {},
    "check_path": {},
    "check_headers": {"type": "dict", "no_log": True},
    "unusable": {"type": "dict", "default": {}},
    **RULE_SPEC,
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input`` for a wrong argument, ``not_met`` at the deadline."""
    refuse_wrong_request(params)
    conditions = [Query(condition, "wait_for") for condition in params["wait_for"]]
    query = None if params["query"] is None else Query(params["query"], "query")
    # Also the parts that the expressions name.
    named = " ".join([*params["gather"], params["query"] or "", *params["wait_for"]])
    subsets = [subset for subset in SUBSETS if subset in named or "all" in params["gather"]]
    hosts = read_hosts(params["hosts"])
    looks: list[Any] = []
    session.watches = True
    session.presumes = not conditions  # what follows a wait may depend on a member that has died

    def settled() -> Polled:
        moving = unsettled_line(session.observe())
        return not moving, moving

    def poll() -> Polled:
        # A wait looks again anyway, and its end leaves no time for a second look.
        look = session.observe() if conditions else session.look()
        if session.entries.contradicted and not conditions:
            time.sleep(SECOND_LOOK)
            look = session.look()
        compared = compare(session, look, hosts) if params["compare"] else Comparison()
        look = replace(look, moved=(*params["moved"], *compared.moved))
        # A healthy cluster is not asked for nodes that the product made workers.
        is_asked = look.reliable and not look.holds("complete")
        more = {"workers"}.intersection(session.dialect.TELLS if is_asked else ())
        document, troubles = gather(session, look, [*subsets, *more])
        partly = bool(troubles) or not look.holds("majority")  # as also without a leader
        untrue = ["%s is false" % c.expression for c in conditions if not c.holds(document, partly)]
        looks.append((look, compared, document, troubles, untrue))
        return not untrue, "; ".join(untrue)

    if params["settle_timeout"]:
        session.wait(settled, params["settle_timeout"], stable_for=0.4, purpose=SETTLING)
    waited = session.wait(poll, params["timeout"] if conditions else 0.0)
    look, compared, document, troubles, untrue = looks[-1]
    application = check_application(session, params)
    result = _result(params, session, look, hosts, compared, application, document, waited)
    result["troubles"] = troubles
    with failing_with(lambda: result):
        if untrue:
            causes = [look.why_not("majority")] if look.is_locked_out else troubles
            why = "; ".join([waited.last, *(cause.rstrip(".") for cause in causes)])
            text = "Not met after %.0f s: %s." % (waited.seconds, why)
            raise AetherError("not_met", text, conditions=params["wait_for"], last=untrue)
        return {**result, "answer": query.ask(document)} if query else result


def _release(session: Session, look: Look, hosts: Sequence[Host]) -> str:
    """What the members that answer run. Empty if they do not show it.

    The JAR on a host tells releases apart whose nodes give the same answers.
    """
    ids = [view.id for view in look.answering]
    shown = session.client.ask_all(lambda i: of_node(session.client, session.endpoint_of(i)), ids)
    jars = {host.id: host.state.current_jar for host in hosts}
    names = set()
    for node, release in zip(ids, shown):
        if release:
            jar = jars.get(node, {})
            is_same = release == OF_APRIL and jar.get("generation") == release.generation
            names.add(jar["name"] if is_same else release.name)
    return "; ".join(sorted(names))


def _keepers(params: Options, session: Session) -> dict[str, Report]:
    """After an outage, keepers need a moment to confirm the state. That is no failure to save."""
    reports: dict[str, Report] = {}

    def confirmed() -> Polled:
        reports.update(ask_keepers(session.endpoints, params["keeper_port"]))
        return all(r.trouble or not r.is_behind for r in reports.values()), ""

    wait_until(confirmed, min(params["settle_timeout"], KEEPERS_CONFIRM))
    return reports


def _held(session: Session) -> list[ToFix]:
    """Failed migrations, where they keep slices from starting."""
    told = session.ask_witness(session.dialect.holding_schemas)
    return [
        ToFix("failed_migration", finding.sentence, {"database": section})
        for section, schema in sorted((told or {}).items())
        for finding in holding({section: schema})
    ]


def _lowered(session: Session, hosts: Sequence[Host]) -> list[ToFix]:
    """What drains have lowered, and not restored. Only the notes on the hosts show it."""
    if not any(host.state.has_drains for host in hosts):
        return []
    try:
        sentences = session.generation.members.lowered_counts(session)
    except AetherError as error:
        return [ToFix("unreadable_drain", error.message)]
    return [ToFix("lowered", sentence) for sentence in sentences]


def _count_drift(session: Session, params: Options) -> list[ToFix]:
    """More instances than the inventory asks for are no drift: the autoscaler adds some."""
    if reason := params["unusable"].get("slice_instances"):
        return [ToFix("slice_instances", f"The instance counts are not compared: {reason}")]
    rule = rule_of(params)
    if not session.last.holds("majority"):
        return []
    try:
        plan = plan_counts(session, rule, count_members(session.last))
    except AetherError as error:
        sentence = f"{VARIABLE} is not compared: {error.message}"
        return [ToFix("slice_instances", sentence)] if rule else []
    mistakes = [*(refusal.sentence for refusal in plan.ruled.refusals), *plan.ruled.warnings]
    to_fix = [ToFix("slice_instances", sentence) for sentence in mistakes]
    higher = plan.to_raise(len(session.last.layout.on_duty))
    for source, counts in ((VARIABLE, plan.ruled.counts), ("The blueprint", plan.own)):
        changes = describe_changes(plan.running, {a: n for a, n in higher.items() if a in counts})
        if changes:
            to_fix.append(ToFix("fewer_instances", f"{source} asks for more instances: {changes}."))
    with suppress(AetherError):  # the blueprints could be read a moment ago
        unheld = session.slices.unheld_counts({**doubtful_subscribers(session), **plan.counts})
        to_fix += [ToFix(finding.code, finding.sentence) for finding in unheld]
    return to_fix


def _small_heap(session: Session, look: Look) -> list[ToFix]:
    """Without a majority, no member may restart."""
    history = estimate_heap(session) if look.holds("majority") else None
    return [ToFix(f.code, f.sentence) for f in history.findings()] if history else []


def _result(
    params: Options,
    session: Session,
    look: Look,
    hosts: Sequence[Host],
    compared: Comparison,
    application: ApplicationCheck,
    document: Data,
    waited: Waited,
) -> Data:
    known = [*(document.get("certificate") or []), *document.get("own_certificates", [])]
    certificates = [
        {**entry, "is_authority": entry.get("file", False) == params.get("ca_path")}
        for entry in known
        if entry.get("seconds_left") is not None
    ]
    with_keepers = params["keeper_port"] and session.dialect.SHOWS_STATE
    keepers = _keepers(params, session) if with_keepers else None
    saved = {
        member: {**r.version._asdict(), "current": r.current}
        for member, r in (keepers or {}).items()
        if r.version
    }
    jars = [host.state.current_jar.get("generation", "") for host in hosts]
    jars += [report.generation for report in (keepers or {}).values()]
    generation = session.generation_also_if_down(look, jars)
    advice = generation.advice
    hosts_up = {*(keepers or ()), *(host.id for host in hosts if host.state.current_jar)}
    events = session.events() if look.reliable else []
    removed = removed_by_product(events, look.witness.blueprints)
    notes, failed = session.entries.notes, not_started(events)
    blocked = blocking(session.entries.unloaded, look)
    slices = _held(session) or of_slices(look, notes, removed, failed, bool(saved), advice, blocked)
    with suppress(AetherError):  # the table shows a member that does not answer
        slices += [
            ToFix("downgraded", sentence)
            for sentence in session.generation.members.downgraded(session).values()
        ]
    workers = set(document.pop("workers", None) or ()).intersection(look.ids)
    members = advice.of_members(with_causes(look, hosts, keepers or {}), sorted(workers), hosts_up)
    to_fix = needs_attention(look, members, slices, certificates, keepers)
    routing = confirmed_routing(session)
    extras = session.slices.extra_instances()
    to_fix += of_routes(routing, session.slice_rules.can_share_routes())
    to_fix = with_hosts([*to_fix, *advice.of_changes(look)], compared, look)
    open_routes = read_open_routes(session)
    to_fix += [ToFix("open_route", sentence) for sentence in open_routes]
    to_fix += [ToFix("security_overrides", text) for text in read_stored_overrides(session)]
    to_fix = [*of_crashes(hosts), *to_fix]  # a start does not help such a member for long
    if params["compare"]:  # first, because the lock refuses the other remedies
        to_fix = [*stale_locks(hosts), *to_fix]
    to_fix += _lowered(session, hosts) or _count_drift(session, params)
    to_fix = with_ends_of_drains(to_fix, hosts, params["command"])
    to_fix += _small_heap(session, look) if params["compare"] else []
    to_fix += [*of_strangers(look), *of_saved_states(hosts)] if params["compare"] else []
    unfinished = [UNFINISHED % version for version in unfinished_deployments(session)]
    # Last, because each other finding may be the cause of failed requests.
    to_fix += [ToFix("unfinished_deploy", text) for text in unfinished] or application.findings()
    to_fix = with_peer_lists(with_identities(to_fix, look, hosts), look, hosts)
    to_fix = sorted(without_effects(to_fix), key=lambda entry: entry.code != "not_in_inventory")
    to_fix = with_lost_states(with_tls_change(to_fix, look, hosts), look, hosts)
    standby = prevailing(r.standby for r in keepers.values()) if keepers else standby_of(hosts)
    is_stopped = standby.is_stopped and not look.answering
    if standby.is_stopped:  # every play leaves it so
        to_fix = of_nodes("not_stopped", [view.id for view in look.answering], NOT_STOPPED)
    advised = with_remedies(to_fix, generation.name, in_standby=not standby.gets_traffic)
    left_out = not_compared(hosts, bool(session.disks)) if params["compare"] else []
    release = _release(session, look, hosts)
    return common_result(
        session,
        look,
        waited,
        msg=look.why_not("majority")
        or holds(look, "complete" if document["complete"] else "majority"),
        table=[
            *outdated_line(look),
            *([] if is_stopped else status_table(look)),
            *filter(None, [standby.sentence()]),
            *([VERSION_LINE % release] if release else []),
            *filter(None, [sentence(keepers or {}), certificate_line(certificates)]),
            *([] if is_stopped else application.lines()),
            *route_lines(routing, extras),
            *left_out,
            *attention_lines(advised, params["command"], look.ids),
        ],
        attention=[{"sentence": entry.sentence, "play": entry.play} for entry in advised],
        application=application.as_data(),
        release=release,
        node_ids={view.id: node_id(view) for view in look.answering},
        keepers=saved,
        slices=slices_per_node(look),
        slice_table=slice_table(look),
        imbalance=imbalance(look)[1],
        lists=look.lists,
        settled=document["settled"],
        unsettled=unsettled(look),
        unfinished_deployments=unfinished,
        routes={**routing.as_data(), "extra_instances": sorted(extras), "open": open_routes},
        has_minimum=document["settled"]
        or has_shown_minimum(look, look.layout.targets, read_held_slices(session)),
        not_activated=not_activated(look),
        removed_blueprints=[{**e._asdict(), "id": i} for i, e in sorted(removed.items())],
        majority=document["majority"],
        complete=document["complete"],
        document=document,
    )
