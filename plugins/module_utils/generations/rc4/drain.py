# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drains a member of 1.0.0-rc4. That ends its process for good (docs/product-rc4.md 6)."""

from __future__ import annotations

from collections.abc import Collection

from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.waiting import SOON, Polled, Waited
from ...cluster.look import Look
from ...cluster.model import DRAINING
from ...cluster.placement import only_host_of
from ...cluster.refusals import found
from ...operations.session import Session, common_result
from ...operations.via_leader import refused, write_through
from .api import rc4
from .refusals import NO_REQUEST, never_ends, refusal, replacing
from .seats import KEPT_BOTH, Seats

TIMEOUT = 60.0  # seconds; the node finishes its requests for up to 30 s
FOR_GOOD = "A drain cannot be undone: the playbook site starts %s again, under a fresh id."


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``refused``, ``write_failed``, ``not_drained``."""
    name = params["name"] or ""
    if params["state"] == "settled":
        return _result(session, None, name, "There is no interrupted drain.")
    session.sought = name
    wrong = _without_meaning(params)
    if wrong:
        raise refused(wrong)
    seats = Seats(session.look())
    if _has_ended(seats, name):
        return _result(session, seats.look, name, "%s does not run. %s" % (name, FOR_GOOD % name))
    if seats.look.members[name].state != DRAINING:
        refusals = _refusals(seats, name, params["allow"])
        if refusals:
            raise refused(refusals, node=name, result=common_result(session, seats.look))
        send_drain(session, name, seats.ids[name])
    if session.check_mode:
        return _result(session, seats.look, name, "%s would end. %s" % (name, FOR_GOOD % name))

    def poll() -> Polled:
        has_ended = _has_ended(Seats(session.observe()), name)
        return has_ended, "%s %s." % (name, "is drained" if has_ended else "has not ended yet")

    timeout = TIMEOUT if params["timeout"] is None else params["timeout"]
    waited = session.wait(poll, timeout, longest_pause=SOON)
    result = _result(session, session.last, name, "%s %s" % (waited.last, FOR_GOOD % name), waited)
    if not waited.met:
        raise AetherError("not_drained", result["msg"], node=name, undone=False, result=result)
    return result


def _without_meaning(params: Options) -> list[Finding]:
    cases = {
        "state=active": (params["state"] == "active", FOR_GOOD % params["name"]),
        "A drain before a restart (hold=false)": (
            not params["hold"],
            "It ends the process before a successor is reserved. rolling_restart drains by itself.",
        ),
        "make_room": (params["make_room"], "A drain does not wait for slices. Leave it out."),
    }
    return [refusal("no_meaning", what, why) for what, (is_so, why) in cases.items() if is_so]


def _has_ended(seats: Seats, name: str) -> bool:
    """Only a leader can tell."""
    heard = {seats.name(node_id) for node_id in seats.leaders.live}
    return bool(seats.voters) and name not in heard and name not in seats.ids


def _refusals(seats: Seats, name: str, allow: Collection[str]) -> list[Finding]:
    look, record = seats.look, seats.open
    if not look.holds("majority"):
        return found(no_majority=look.why_not("majority"))
    if name not in seats.ids:
        return found(silent=[name])
    # The product refuses it, too, so nothing overrides it.
    refusals = found(no_margin=not look.survives({name}))
    if seats.leaders.replacements is None:  # then it could not come back
        refusals.append(refusal("cannot_replace", NO_REQUEST))
    elif record:
        is_stuck = record.phase == KEPT_BOTH or seats.may_never_end(record)
        refusals.append(never_ends(record) if is_stuck else replacing(record))
    refusals += seats.idle()
    last = only_host_of(look, name)
    if last and "only_instance" not in allow:
        text = "%s runs the only active instance of %s." % (name, ", ".join(last))
        refusals.append(Finding("only_instance", text, "allow: [only_instance]"))
    if set(seats.vacant) - {seats.ids[name]} and "unhealthy" not in allow:
        text = "The member %s is not healthy. Run site first." % ", ".join(seats.vacant)
        refusals.append(Finding("unhealthy", text, "allow: [unhealthy]"))
    return refusals


def send_drain(session: Session, name: str, node_id: str) -> None:
    leads = session.last.leader == name

    def has_begun() -> bool:
        seats = Seats(session.observe())
        return seats.look.members[name].state == DRAINING or _has_ended(seats, name)

    try:
        write_through(session, rc4.drain(node_id), "drain %s" % name, has_begun)
    except AetherError as error:
        if leads:  # docs/product-rc4.md 11
            error.message += " Aether may drain no leader, which can only be stopped."
        raise


def _result(
    session: Session, look: Look | None, name: str, text: str, waited: Waited | None = None
) -> Data:
    state = look.members[name].state if look else None
    drain: Data = {"node": name, "state": state, "left": [], "made_room": {}, "restore": {}}
    drain["started_again"] = 0
    return common_result(session, look, waited, msg=text, drain=drain, abandoned=[], intent=None)
