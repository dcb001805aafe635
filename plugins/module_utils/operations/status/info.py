# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_info: reports the state of the cluster.

It fails only if a condition of ``wait_for`` is not met in time.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ...api.node_release import of_node
from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...basics.query import Query
from ...basics.waiting import Polled, Waited
from ...cluster.applications.placement import SETTLING, not_activated, unsettled, unsettled_line
from ...cluster.applications.slice_plan import has_shown_minimum
from ...cluster.applications.slice_table import imbalance, slice_table
from ...cluster.look import Look
from ...cluster.members.host import read_hosts
from ...cluster.report import VERSION_LINE, certificate_line, node_id, slices_per_node, status_table
from ...saving.keepers import sentence
from ..applications.count_plan import RULE_SPEC
from ..members.plan.comparison import Comparison, compare
from ..members.quorum_check import holds
from ..session import Session, common_result
from ..via_leader import failing_with
from .application_check import check_application, refuse_wrong_request
from .archives import archive_lines, archives_in
from .attention import attention_lines, route_lines
from .compared_hosts import guest_lines, not_compared
from .document import SUBSETS, gather
from .examination import Examination
from .forecast import forecast_lines, of_forecasts
from .member_advice import outdated_line

DEFAULT = ["members", "lifecycle", "slices"]
ARGUMENT_SPEC = {
    **options(settle_timeout=0.0, wait_for=[], timeout=60.0, keeper_port=0),
    **options(command="ansible-playbook", compare=False),
    **options("dict", hosts=[]),
    "gather": {"type": "list", "elements": "str", "choices": [*SUBSETS, "all"], "default": DEFAULT},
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
        compared = compare(session, look, hosts) if params["compare"] else Comparison()
        document, troubles = gather(session, look, subsets)
        partly = bool(troubles) or not look.holds("majority")  # as also without a leader
        untrue = ["%s is false" % c.expression for c in conditions if not c.holds(document, partly)]
        looks.append((look, compared, document, troubles, untrue))
        return not untrue, "; ".join(untrue)

    if params["settle_timeout"]:
        session.wait(settled, params["settle_timeout"], stable_for=0.4, purpose=SETTLING)
    waited = session.wait(poll, params["timeout"] if conditions else 0.0)
    look, compared, document, troubles, untrue = looks[-1]
    application = check_application(session, params)
    certificates = _certificates(params, document)
    examined = Examination(params, session, look, hosts, compared, application, certificates)
    result = _result(examined, document, waited)
    result["troubles"] = troubles
    with failing_with(lambda: result):
        if untrue:
            causes = [look.why_not("majority")] if look.is_locked_out else troubles
            why = "; ".join([waited.last, *(cause.rstrip(".") for cause in causes)])
            text = "Not met after %.0f s: %s." % (waited.seconds, why)
            raise AetherError("not_met", text, conditions=params["wait_for"], last=untrue)
        return {**result, "answer": query.ask(document)} if query else result


def _release(session: Session, look: Look) -> str:
    """Name the Aether versions of the members that answer. Empty if they do not show one."""
    ids = [view.id for view in look.answering]
    shown = session.client.ask_all(lambda i: of_node(session.client, session.endpoint_of(i)), ids)
    return "; ".join(sorted({release.name for release in shown if release}))


def _certificates(params: Options, document: Data) -> list[Data]:
    known = [*(document.get("certificate") or []), *document.get("own_certificates", [])]
    return [
        {**entry, "is_authority": entry.get("file", False) == params.get("ca_path")}
        for entry in known
        if entry.get("seconds_left") is not None
    ]


def _result(examined: Examination, document: Data, waited: Waited) -> Data:
    params, session, look = examined.params, examined.session, examined.look
    advised = examined.advise()
    keepers = examined.keepers or {}
    is_stopped = examined.standby.is_stopped and not look.answering
    release = _release(session, look)
    table = [
        *outdated_line(look),
        *([] if is_stopped else status_table(look, examined.faulty)),
        *filter(None, [examined.standby.sentence()]),
        *([VERSION_LINE % release] if release else []),
        *filter(None, [sentence(keepers)]),
        *archive_lines(keepers),
        *([] if of_forecasts(keepers) else forecast_lines(keepers)),
        *filter(None, [certificate_line(examined.certificates)]),
        *([] if is_stopped else examined.application.lines()),
        *route_lines(examined.routing),
        *(not_compared(examined.hosts, bool(session.disks)) if params["compare"] else []),
        *guest_lines(examined.hosts),
        *attention_lines(advised, params["command"]),
    ]
    saved = {
        member: {**report.version._asdict(), "current": report.current}
        for member, report in keepers.items()
        if report.version
    }
    return common_result(
        session,
        look,
        waited,
        msg=look.why_not("majority")
        or holds(look, "complete" if document["complete"] else "majority"),
        table=table,
        attention=[
            {"sentence": "\n".join([entry.sentence, *entry.commands]), "play": entry.play}
            for entry in advised
        ],
        application=examined.application.as_data(),
        release=release,
        node_ids={view.id: node_id(view) for view in look.answering},
        keepers=saved,
        archives={member: asdict(archive) for member, archive in archives_in(keepers).items()},
        slices=slices_per_node(look),
        slice_table=slice_table(look),
        imbalance=imbalance(look)[1],
        lists=look.lists,
        settled=document["settled"],
        unsettled=unsettled(look),
        unfinished_deployments=examined.unfinished,
        routes=examined.routing.as_data(),
        has_minimum=document["settled"] or has_shown_minimum(look, look.layout.targets),
        not_activated=not_activated(look),
        removed_blueprints=[{**e._asdict(), "id": i} for i, e in sorted(examined.removed.items())],
        majority=document["majority"],
        complete=document["complete"],
        document=document,
    )
