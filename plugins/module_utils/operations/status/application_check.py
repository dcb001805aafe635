# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the application once on each member, for ``status``.

Aether counts an HTTP 500 as a success, so none of its numbers shows that an application fails.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Union

from ...api.application import ask_each_once, checked_headers
from ...api.endpoints import at_port
from ...api.redaction import without_query
from ...basics.causes import by_cause, in_words
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import LABEL, Finding, about
from ...basics.option_names import named
from ...cluster.applications.answers import Answered
from ...cluster.model import Trouble
from ..applications.configured import member_settings
from ..session import Session
from .attention import ITEM, flagged

Reason = Union[str, Trouble]


@dataclass(frozen=True)
class ApplicationCheck:
    """The members by their answers. ``not_checked`` has the reason for each."""

    path: str = ""  # empty if nothing was asked
    working: Sequence[str] = ()
    failing: Sequence[Answered] = ()
    not_checked: Mapping[str, Reason] = field(default_factory=dict)

    def as_data(self) -> Data:
        return {
            "working": list(self.working),
            "failing": {answer.member: answer.problem for answer in self.failing},
            "not_checked": {member: str(reason) for member, reason in self.not_checked.items()},
        }

    def lines(self) -> list[str]:
        """Say where it works, and where that is unknown."""
        lines = []
        if self.working:
            lines.append(f"The application answers {self.path} on {', '.join(self.working)}.")
        if self.not_checked:
            lines.append("The application was not checked on:")
            for cause in by_cause(_findings(self.not_checked)):
                lines += ITEM.wrap(cause.sentence)
        return lines

    def findings(self) -> list[Finding]:
        if not self.failing:
            return []
        reasons = in_words(_findings({one.member: _reason(one) for one in self.failing}))
        hints = sorted({_hint(answer.status) for answer in self.failing})
        sentences = [f"The application fails GET {self.path}.", reasons, *hints]
        return [flagged("application_fails", " ".join(sentences))]


def _hint(status: int) -> str:
    if status in (401, 403):
        return f"Give {named('aether_check_headers')} that the application accepts."
    if status == 404:
        path = named("aether_check_path")
        return f"Check that it is deployed, and that {path} is one of its GET routes."
    return "Check its database, the services that it calls, and the node's journal."


def _reason(answer: Answered) -> Reason:
    return answer.trouble or answer.problem


def _findings(reasons: Mapping[str, Reason]) -> Iterator[Finding]:
    for member, reason in sorted(reasons.items()):
        if isinstance(reason, Trouble):
            yield reason.of(member)
        else:
            yield about(member, "", f"{reason.rstrip('.')}.", LABEL)


def refuse_wrong_request(params: Options) -> None:
    """Raise AetherError (``bad_input``) if no request can be made of the task's arguments."""
    if params["check_path"] and not _why_unusable(params):
        checked_headers(params["check_path"], params["check_headers"] or {})


def _why_unusable(params: Options) -> str:
    return str(params["unusable"].get("check_path") or params["unusable"].get("check_headers", ""))


def check_application(session: Session, params: Options) -> ApplicationCheck:
    """Ask the members that were in sync at the last poll. Without a path, nothing is sent."""
    path = params["check_path"] or ""
    if not path and "check_path" not in params["unusable"]:
        return ApplicationCheck()
    if reason := _why_unusable(params):
        return ApplicationCheck(not_checked=dict.fromkeys(session.last.ids, reason))
    headers = checked_headers(path, params["check_headers"] or {})
    ports, not_checked = _application_ports(session)
    endpoints = [at_port(session.endpoint_of(member), port) for member, port in ports.items()]
    working = []
    failing = []
    for member, answer in zip(ports, ask_each_once(session.client, endpoints, path, headers)):
        if not answer.problem:
            working.append(member)
        elif answer.is_conclusive:
            failing.append(answer)
        else:
            not_checked[member] = _reason(answer)
    return ApplicationCheck(without_query(path), sorted(working), failing, not_checked)


def _application_ports(session: Session) -> tuple[dict[str, int], dict[str, Reason]]:
    """Return the port of each member that can be asked, and the reason for each other one."""
    look = session.last
    out_of_sync = [member for member in look.ids if member not in look.reliable_ids]
    reasons: dict[str, Reason] = dict.fromkeys(out_of_sync, "not in sync")
    try:
        settings = member_settings(session)
    except AetherError as error:
        return {}, {**reasons, **dict.fromkeys(look.reliable_ids, error.message)}
    ports = {}
    for own in settings:
        if own.is_known:
            ports[own.member] = own.port
        else:  # the default port may be that of another cluster on this host
            reasons[own.member] = "the port is in aether.toml, which this task cannot read"
    return ports, reasons
