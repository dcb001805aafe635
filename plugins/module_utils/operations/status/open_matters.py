# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the cluster itself has on record for a person: warnings, and missing secrets."""

from __future__ import annotations

from ...api.untrusted import printable
from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.operator_warnings import open_warnings
from ..session import Session
from ..state.unset_overrides import NOTE, read_unset
from .attention import flagged

UNSET = (
    "The secret configuration override {key} was not restored, because no backup has its value. Set"
    " it with the module aether_settings. If you no longer need it, remove the override {note}."
)


def of_warnings(session: Session, look: Look) -> list[Finding]:
    """Quote Aether's open critical warnings, once for each code and subject."""
    events = session.ask_witness(session.dialect.operator_warnings) or ()
    warnings = {(each.code, each.subject): each for each in open_warnings(events, look.witness)}
    return [
        flagged("operator_warning", f"Aether warns of {each.code} on {each.member}: {each.summary}")
        for each in warnings.values()
    ]


def of_unset_overrides(session: Session) -> list[Finding]:
    return [
        flagged("unset_override", UNSET.format(key=key, note=NOTE + key))
        for key in map(printable, read_unset(session))
    ]
