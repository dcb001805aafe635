# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks and writes through the leader, or another reliable member.

A write that ended with an error may have been applied (docs/product.md 7). So it is sent again
only if the members do not show it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import Any, Callable

from ..api.client import Answer, EndpointTrouble, ReceiverVanished, Write
from ..basics.causes import as_lines, explain
from ..basics.errors import AetherError, Data
from ..basics.findings import Finding
from ..cluster.look import Look
from ..cluster.members.refusals import causes_first
from ..cluster.model import Trouble
from ..host.config.config_rules import KEY_ROLES
from .session import Question, Session

# The product's words for errors in the request itself. Other members would answer the same.
NO_ARTIFACT = "Artifact not found"
FINAL = (NO_ARTIFACT, "not part of any active blueprint", "Invalid ", "TOML")
REFUSED = "Refused, no changes were made."


class WriteFailed(AetherError):
    """A write has not taken effect. ``said``: the product's own words about it."""

    said = ""

    @property
    def lacks_artifact(self) -> bool:
        return NO_ARTIFACT in self.said


def refused(refusals: Sequence[Finding], **data: Any) -> AetherError:
    """One error with all refusals, before anything is sent."""
    refusals = causes_first(refusals)
    if len(refusals) == 1 and not refusals[0].commands:
        text = f"{REFUSED} {explain(refusals)}"
    else:
        text = "\n".join([REFUSED, *as_lines(refusals)])
    as_data = [{**refusal.as_data(), "commands": list(refusal.commands)} for refusal in refusals]
    return AetherError("refused", text, refusals=as_data, **data)


def bad_input(findings: Sequence[str]) -> AetherError:
    """One error with everything that is wrong with the options, before any member is asked."""
    text = "Refused, nothing was sent. %s" % " ".join(findings)
    return AetherError("bad_input", text, findings=list(findings))


def ask(session: Session, question: Question, *more: Any, members: Sequence[str] = ()) -> Any:
    """The answer of the first of ``members`` that can be read; by default the reliable ones.

    Raises AetherError (``no_member_answers``).
    """
    for member in sorted(members or able(session), key=session.hanging.count):
        try:
            return session.ask(member, question, *more)
        except EndpointTrouble as error:
            last = error
            session.hanging += [member] if error.trouble.kind == "hanging" else []
    raise AetherError("no_member_answers", str(last), trouble=last.trouble.kind) from last


def ask_members(
    session: Session, members: Sequence[str], question: Question, *more: Any
) -> tuple[Data, dict[str, Trouble]]:
    """(answers, troubles), by member. All are asked at the same time."""

    def ask_one(member: str) -> Any:
        try:
            return session.ask(member, question, *more)
        except EndpointTrouble as error:
            return error

    told = dict(zip(members, session.client.ask_all(ask_one, members)))
    troubles = {m: told.pop(m).trouble for m in members if isinstance(told[m], EndpointTrouble)}
    return told, troubles


def ask_each(
    session: Session, members: Sequence[str], questions: Mapping[str, Question]
) -> tuple[Data, dict[str, str]]:
    """(answers, troubles), by the names of the questions.

    All questions together take no longer than reading a view of each member.
    """
    answers: Data = {}
    troubles: dict[str, str] = {}
    with session.client.within(requests=2 * len(members)):
        for name, question in questions.items():
            try:
                answers[name] = ask(session, question, members=members)
            except AetherError as error:
                troubles[name] = error.message
    return answers, troubles


def key_refusals(role: str, session: Session) -> list[Finding]:
    """Refuse an API key without ``role`` (one of KEY_ROLES) before the first change.

    A task asks once for each role, because Aether writes each denial into its audit log.
    """
    if role == KEY_ROLES[0] or not session.params.get("api_key"):
        return []
    if role not in session.key_objections:
        _ask_for_role(session, role)
    objection = session.key_objections.get(role)
    if not objection:
        return []
    lack = f"The API key does not have the role {role}: {objection}."
    return [Finding("key", f"{lack} Set aether_api_key to another.")]


def _ask_for_role(session: Session, role: str) -> None:
    """Note the first answer. If no member answers, the checks before each step report that."""
    for member in (view.id for view in session.last.answering if view.ready):
        with suppress(EndpointTrouble):
            said = session.ask(member, session.dialect.may, role)
            session.key_objections[role] = f"{member} answers '{said}'" if said else ""
            return


def able(session: Session, without: Sequence[str] = ()) -> list[str]:
    """The reliable members, the leader first. Raises AetherError if there is none."""
    found = [i for i in session.last.reliable_ids if i not in without]
    if not found:
        raise nobody_answers(session.last)
    return found


def nobody_answers(look: Look) -> AetherError:
    reasons = look.why_not("majority")
    text = "No member in sync with a quorum answers. %s" % reasons
    return AetherError("no_member_answers", text)


@contextmanager
def failing_with(result: Callable[[], Data]) -> Iterator[None]:
    """An error of the block gets this result of the task, not that of an operation inside it."""
    try:
        yield
    except AetherError as error:
        error.data["result"] = result()
        raise


def write_through(
    session: Session,
    request: Write,
    why: str,
    took_effect: Callable[[], bool],
    believe: bool = True,
) -> Answer:
    """Send ``request``. In check mode only list it. Raises AetherError (``write_failed``).

    ``took_effect`` looks again, so the second try goes to a member that still answers.
    ``believe``: False if a member may accept the request without an effect.
    """
    method, path, body = request
    tried: list[str] = []
    while True:
        through = able(session, tried)[0]
        action = {"method": method, "path": path, "node": through, "why": why}
        session.actions.append({**action, "sent": not session.check_mode})
        if session.check_mode:
            return Answer(200, {}, "not sent in check mode")
        tried.append(through)
        is_final = len(tried) > 1
        said = trouble = ""
        try:
            endpoint = session.endpoint_of(through)
            answer = session.client.write(endpoint, method, path, body, took_effect)
            if believe or took_effect():
                return answer
        except EndpointTrouble as error:
            trouble = error.trouble.text
            said = error.said
            is_final |= _is_final(error)
        if is_final or not set(session.last.reliable_ids) - set(tried):
            reason = trouble or "it was accepted, and not every member shows it"
            text = f"{method} {path} on {through} did not take effect: {reason}"
            failure = WriteFailed("write_failed" if trouble else "not_stored", text, **action)
            failure.said = said
            raise failure


def _is_final(error: EndpointTrouble) -> bool:
    if isinstance(error, ReceiverVanished):
        return True
    is_refused = error.trouble.kind in ("unauthorized", "not_aether") or 400 <= error.status < 500
    return is_refused or any(words in error.said for words in FINAL)
