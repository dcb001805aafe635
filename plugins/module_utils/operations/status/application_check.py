# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the application once on each member, for ``status``.

Aether counts an HTTP 500 as a success, so none of its numbers shows that an application fails.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ...api.application import ask_each_once, checked_headers
from ...api.endpoints import at_port
from ...api.redaction import without_query
from ...basics.causes import once_each
from ...basics.errors import AetherError, Data, Options
from ..session import Session
from .attention import ITEM, ToFix

CHECK_ACCESS = "Give aether_check_headers that the application accepts."
HINTS_BY_STATUS = {
    "401": CHECK_ACCESS,
    "403": CHECK_ACCESS,
    "404": "Check that it is deployed, and that aether_check_path is one of its GET routes.",
}
USUAL_HINT = "Check its database, the services that it calls, and the node's journal."


@dataclass(frozen=True)
class ApplicationCheck:
    """The members by their answers. ``failing`` and ``not_checked`` have the reason for each."""

    path: str = ""  # empty if nothing was asked
    working: Sequence[str] = ()
    failing: Mapping[str, str] = field(default_factory=dict)
    not_checked: Mapping[str, str] = field(default_factory=dict)

    def as_data(self) -> Data:
        return {
            "working": list(self.working),
            "failing": dict(self.failing),
            "not_checked": dict(self.not_checked),
        }

    def lines(self) -> list[str]:
        """Say where it works, and where that is unknown."""
        lines = []
        if self.working:
            lines.append(f"The application answers {self.path} on {', '.join(self.working)}.")
        if self.not_checked:
            lines.append("The application was not checked on:")
            for reason in _grouped(self.not_checked):
                lines += ITEM.wrap(reason)
        return lines

    def findings(self) -> list[ToFix]:
        if not self.failing:
            return []
        hints = {HINTS_BY_STATUS.get(problem[:3], USUAL_HINT) for problem in self.failing.values()}
        sentences = [f"The application fails GET {self.path}.", *_grouped(self.failing)]
        return [ToFix("application_fails", " ".join([*sentences, *sorted(hints)]))]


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
    failing = {}
    for member, answer in zip(ports, ask_each_once(session.client, endpoints, path, headers)):
        if not answer.problem:
            working.append(member)
        elif answer.is_conclusive:
            failing[member] = answer.problem
        else:
            not_checked[member] = answer.problem
    return ApplicationCheck(without_query(path), sorted(working), failing, not_checked)


def _application_ports(session: Session) -> tuple[dict[str, int], dict[str, str]]:
    """Return the port of each member that can be asked, and the reason for each other one."""
    look = session.last
    reasons = {member: "not in sync" for member in look.ids if member not in look.reliable_ids}
    try:
        settings, troubles = session.slice_rules.member_settings()
    except AetherError as error:
        return {}, {**reasons, **dict.fromkeys(look.reliable_ids, error.message)}
    ports = {}
    for own in settings:
        if own.is_known:
            ports[own.member] = own.port
        else:  # the default port may be that of another cluster on this host
            reasons[own.member] = "the port is in aether.toml, which this task cannot read"
    return ports, {**reasons, **troubles}


def _grouped(reasons: Mapping[str, str]) -> list[str]:
    """Return one sentence for each reason, which begins with its members."""
    sentences = [f"{member}: {reason.rstrip('.')}." for member, reason in sorted(reasons.items())]
    return once_each(sentences, reasons)
