# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_quorum_check: fails unless the cluster has a majority, or is complete."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from ...basics.causes import explain
from ...basics.errors import AetherError, Data, Options, with_code
from ...basics.findings import Finding
from ...basics.waiting import Polled
from ...cluster.applications.placement import SETTLING, unsettled, unsettled_line
from ...cluster.look import Look, reasons_as_data
from ...cluster.report import status_table
from ..data.whole_copies import LAG_PASSES_WITHIN, members_to_cure, wait_for_copies
from ..session import Session, common_result

ARGUMENT_SPEC: Data = {
    "require": {"type": "str", "choices": ["majority", "complete"], "default": "majority"},
    "without": {"type": "list", "elements": "str", "default": []},
    "baseline": {"type": "list", "elements": "str", "default": []},
    "timeout": {"type": "float", "default": 0.0},
    "stable_for": {"type": "float", "default": 0.0},
    "settle_timeout": {"type": "float", "default": 0.0},
}
NO_ENDPOINT = (
    "The cluster also lists %s, for which this task has no endpoint. Add each to the inventory, or"
    " to 'endpoints' as ID=http://HOST:PORT."
)


def run(params: Options, session: Session) -> Data:
    """Ask until the requirement holds for ``stable_for`` seconds or ``timeout`` seconds are over.

    Raises AetherError (``quorum``) with every reason as data and as sentences.
    """
    requirement, without, baseline = params["require"], params["without"], params["baseline"]
    refuse_strangers(session, *without, *baseline)
    looks: list[Look] = []

    def poll() -> Polled:
        look = session.look(baseline, without)
        looks.append(look)
        if look.holds(requirement):
            return True, holds(look, requirement, without)
        return False, look.why_not(requirement)

    def purpose() -> str:
        look = session.last
        if not look.answering:  # then the reason says more
            return ""
        if not look.leader:
            return "Waiting for the members to elect a leader."
        awaited = [node for node in look.ids if node not in look.healthy]
        names = ", ".join(awaited) or "all members"
        return f"Waiting for {names} to be healthy." if requirement == "complete" else ""

    waited = session.wait(poll, params["timeout"], params["stable_for"], purpose=purpose)
    # On a busy machine, the last look may have come too late for all answers.
    look = looks[-1] if looks[-1].answering else looks[-2:][0]
    text = waited.last
    settled = False
    if waited.met and params["settle_timeout"]:
        text += " " + wait_for_instances(session, params["settle_timeout"])
        fail_if_removed(look, session.last)
        settled = not unsettled_line(session.last)
    result = common_result(session, look, waited, msg=text, lists=look.lists, restart=[])
    if waited.met:
        seconds_left = max(0.0, params["timeout"] - waited.seconds) + params["settle_timeout"]
        fail_without_copies(params, session, look, seconds_left, result)
        return {**result, "settled": settled}
    reasons = look.explaining(requirement)
    what = "has no majority" if requirement == "majority" else "is not complete"
    if without:
        what = "does not survive losing %s" % ", ".join(without)
    if look.is_locked_out:
        what = "cannot be checked"
    if waited.polls > 1:
        what += " (asked for %.0f s)" % waited.seconds
    unstable = "The requirement was met, but not for %g s without interruption."
    why = explain(reasons) or with_code(unstable % params["stable_for"], "not_stable")
    raise _not_met(params, f"The cluster {what}: {why}", reasons, result, restart=[])


def fail_without_copies(
    params: Options, session: Session, look: Look, timeout: float, result: Data
) -> None:
    """Raise AetherError (``quorum``) if a partition still lacks a good copy after ``timeout``.

    A mere majority needs no copies: that check also precedes the start or restart that brings
    them back.
    """
    without = params["without"]
    if params["require"] != "complete" and not without:
        return
    findings = wait_for_copies(session, look, max(timeout, LAG_PASSES_WITHIN), without)
    if not findings:
        return
    what = f"does not survive losing {', '.join(without)}" if without else "is not complete"
    reasons = [replace(finding, blocks=(params["require"],)) for finding in findings]
    message = f"The cluster {what}: {explain(reasons)}"
    raise _not_met(params, message, reasons, result, restart=members_to_cure(findings))


def _not_met(
    params: Options, message: str, reasons: Sequence[Finding], result: Data, restart: list[str]
) -> AetherError:
    return AetherError(
        "quorum",
        message,
        result=result,
        requirement=params["require"],
        without=params["without"],
        codes=sorted({reason.code for reason in reasons}),
        reasons=reasons_as_data(reasons),
        restart=restart,
    )


def wait_for_instances(session: Session, timeout: float) -> str:
    """Wait until every slice has all its instances. Return what is still missing."""

    def poll() -> Polled:
        look = session.observe()
        moving = unsettled_line(look)
        return not moving or _has_no_room_left(look), moving or "All slices are active."

    seconds = 0.0 if session.check_mode else timeout
    return session.wait(poll, seconds, stable_for=0.4, purpose=SETTLING).last


def _has_no_room_left(look: Look) -> bool:
    """Tell whether each slice that lacks an instance already has an active one on every member."""
    layout = look.layout
    lacking = [artifact for artifact in layout.targets if unsettled(look, [artifact])]
    members = set(look.ids)
    return bool(lacking) and all(
        layout.targets[artifact] > len(members) and set(layout.active(artifact)) == members
        for artifact in lacking
    )


def fail_if_removed(before: Look, now: Look) -> None:
    """Raise AetherError (``not_settled``) if a blueprint has gone.

    Its slices have gone with it, so the wait for instances does not notice that.
    """
    gone = sorted(set(before.witness.blueprints) - set(now.witness.blueprints))
    if gone and now.reliable:
        text = (
            "The cluster has removed %s while it started instances. The keepers apply it again;"
            " without keepers, run deploy."
        )
        raise AetherError("not_settled", text % ", ".join(gone), left=gone)


def refuse_empty_name(name: str) -> None:
    """Raise AetherError (``bad_input``) for an empty text, which Ansible's validation accepts."""
    if not name:
        raise AetherError("bad_input", "Option 'name' is empty. Give the id of a member.")


def refuse_strangers(session: Session, *nodes: str) -> None:
    """Raise AetherError (``bad_input``) if an option of the task names a node that is no member."""
    strangers = [node for node in nodes if node not in session.members]
    if strangers and session.members:
        with suppress(AetherError):
            session.observe()
        unasked = {peer for view in session.last.answering for peer in view.peers}
        unasked -= session.last.listed
        if unasked.issuperset(strangers):
            raise AetherError("bad_input", NO_ENDPOINT % ", ".join(sorted(unasked)))
        text = "'%s' is not a member of the cluster (%s)."
        members = ", ".join(session.members)
        raise AetherError("bad_input", text % (", ".join(strangers), members))


def holds(look: Look, requirement: str, without: Sequence[str] = ()) -> str:
    """The message if the requirement is met."""
    text = status_table(look)[-1]
    if without:
        text += "; survives losing %s" % ", ".join(without)
    return text + ("; complete." if requirement == "complete" else ".")
