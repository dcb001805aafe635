# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_drain: drains a member, which ends its process, or starts it again."""

from __future__ import annotations

from collections.abc import Collection

from ....basics.errors import AetherError, Data, Options
from ....basics.findings import Finding
from ....cluster.applications.placement import active_counts, only_host_of
from ....cluster.members.refusals import found, refusal
from ....cluster.members.seats import Seats
from ...session import Session, common_result
from ...via_leader import refused
from ..quorum_check import refuse_empty_name, refuse_strangers
from . import settling
from .balancer import PlaceInBalancer
from .member_process import MemberProcess

# Only ``only_instance`` and ``unhealthy`` override a refusal. The others stay accepted.
ALLOWABLE = [
    "majority",
    "only_instance",
    "deployment",
    "unhealthy",
    "unsettled",
    "no_room",
    "lost_routes",
]
ARGUMENT_SPEC: Data = {
    "name": {"type": "str"},
    "state": {"type": "str", "choices": ["drained", "active", "settled"], "default": "drained"},
    "make_room": {"type": "bool", "default": False},
    "allow": {"type": "list", "elements": "str", "choices": ALLOWABLE, "default": []},
    "hold": {"type": "bool", "default": True},
    "timeout": {"type": "float"},
}
OPTION_RULES = {"required_if": [("state", "drained", ["name"]), ("state", "active", ["name"])]}
NEEDS_HOST = (
    "This task also changes the service of {name}, so it needs that member's host in the inventory."
    " Run it on the controller, without async."
)


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``refused``, ``bad_input``, ``not_changed``, ``not_present``."""
    name = params["name"] or ""
    if params["state"] == "settled":
        return _result(session, name, "There is no interrupted drain.", changed=False)
    refuse_empty_name(name)
    refuse_strangers(session, name)
    session.sought = name
    seats = Seats(session.look())
    if not (seats.look.holds("majority") and seats.voters):
        reason = seats.look.why_not("majority") or "no leader answers"
        raise refused(found(no_majority=reason), result=common_result(session, seats.look))
    if params["state"] == "active" and name in seats.seated:
        return _result(session, name, f"{name} is on duty.", changed=False)
    with settling.on_host_of(session, name) as balancer:
        if session.on_host is None:
            raise AetherError("bad_input", NEEDS_HOST.format(name=name))
        if params["state"] == "active":
            return _activate(session, name, balancer)
        return _drain(params, session, name, balancer)


def _drain(params: Options, session: Session, name: str, balancer: PlaceInBalancer | None) -> Data:
    """``make_room`` needs nothing: Aether starts the instances elsewhere after the node's end."""
    process = MemberProcess(session, name)
    seats = Seats(session.last)
    was_running = process.answers
    if not was_running and name in seats.heard:
        raise refused(found(silent=[name]), node=name)
    if was_running and (refusals := _overridable_refusals(seats, name, params["allow"])):
        raise refused(refusals, node=name, result=common_result(session, seats.look))
    process.wait_until_it_may_stop()
    if session.check_mode:
        return _result(session, name, f"{name} would be drained.", changed=was_running)
    if not params["hold"]:
        return _drain_for_restart(process, balancer)
    try:
        if balancer and was_running:
            balancer.leave()
        done = process.end_and({"state": "stopped"})
    finally:
        if balancer:
            balancer.remove_mark()
    settling.wait_until_dead(session, name)
    text = f"{name} is drained, and its process has ended. state=active starts it again."
    return _result(session, name, text, changed=was_running or done["changed"])


def _drain_for_restart(process: MemberProcess, balancer: PlaceInBalancer | None) -> Data:
    """The caller's next task restarts the service. Otherwise the launcher does so by itself."""
    was_running = process.answers
    if was_running:
        try:
            if balancer:
                balancer.leave()
            process.pass_gate()
            process.drain()
        finally:
            if balancer:
                balancer.remove_mark()
    text = f"{process.name} may restart now."
    return _result(process.session, process.name, text, changed=was_running)


def _activate(session: Session, name: str, balancer: PlaceInBalancer | None) -> Data:
    if session.check_mode:
        return _result(session, name, f"{name} would start again.", changed=True)
    process = MemberProcess(session, name)
    slices = list(active_counts(session.last))
    if not process.answers:
        process.change_service({"launcher": "armed", "state": "restarted", "report": False})
    settling.wait_for_seats(session, [name])
    settling.wait_after_start(session, name, slices)
    if balancer:
        balancer.wait_for_traffic()
    text = f"{name} is on duty again, as {Seats(session.last).ids.get(name)}."
    return _result(session, name, text, changed=True)


def _overridable_refusals(seats: Seats, name: str, allow: Collection[str]) -> list[Finding]:
    refusals = []
    only_here = ", ".join(only_host_of(seats.look, name))
    if only_here and "only_instance" not in allow:
        text = f"{name} runs the only active instance of {only_here}."
        refusals.append(Finding("only_instance", text, "allow: [only_instance]"))
    vacant = ", ".join(voter for voter in seats.vacant if voter != seats.ids[name])
    if vacant and "unhealthy" not in allow:
        text = refusal("vacant_seat", vacant).sentence
        refusals.append(Finding("unhealthy", text, "allow: [unhealthy]"))
    return refusals


def _result(session: Session, name: str, text: str, changed: bool) -> Data:
    look = session.last if session.last.views else None
    state = look.members[name].state if look and name in look.members else None
    drain: Data = {"node": name, "state": state, "left": [], "made_room": {}, "restore": {}}
    drain["started_again"] = 0
    return common_result(session, look, msg=text, changed=changed, drain=drain, abandoned=[])
