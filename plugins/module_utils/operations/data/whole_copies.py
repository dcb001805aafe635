# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits until each partition of entities, streams and durable topics has all its copies."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...basics.waiting import Polled
from ...cluster.look import Look
from ...cluster.members.judgement import findings_of_data
from ...cluster.members.verdict import Damage
from ..session import Session
from .copy_watch import watch_of

LAG_PASSES_WITHIN = 30.0  # seconds until good copies confirm their offsets to a new owner
DECIDED_WITHIN = 45.0  # seconds in which a copy that lags catches up, or counts as damaged
PURPOSE = "Waiting for the copies of entities, streams and topics."


def data_findings(
    session: Session, look: Look, stopping: Sequence[str] = (), told: Damage | None = None
) -> list[Finding]:
    """Find faulty members and missing copies. With ``stopping``, what forbids that stop.

    A finding has a ``play`` if the restart of its member cures it.
    """
    copies = watch_of(session).poll(look, told)
    return copies.blocking_stop_of(*stopping) if stopping else findings_of_data(look, copies)


def wait_for_copies(
    session: Session,
    look: Look,
    timeout: float,
    stopping: Sequence[str] = (),
    told: Damage | None = None,
) -> list[Finding]:
    """Return what is still wrong with the copies. The wait ends early if only a restart helps."""
    polls = [data_findings(session, look, stopping, told)]

    def poll() -> Polled:
        polls.append(data_findings(session, session.observe(), stopping, told))
        return _is_final(polls[-1]), " ".join(finding.problem for finding in polls[-1][:1])

    if timeout > 0 and not _is_final(polls[0]):
        session.wait(poll, timeout, purpose=PURPOSE)
    # A poll at the end of the time may get no answers. The one before it says more.
    is_cut_short = len(polls) > 1 and polls[-2] and not _is_final(polls[-1])
    return polls[-2] if is_cut_short else polls[-1]


def faulty_members(session: Session, look: Look) -> list[str]:
    """Return the members that a plan restarts. While one is down, copies lack for that reason."""
    is_complete = len(look.healthy) == len(look.ids)
    return members_to_cure(wait_for_copies(session, look, DECIDED_WITHIN)) if is_complete else []


def members_to_cure(findings: Sequence[Finding]) -> list[str]:
    """Return the members whose restart replaces a faulty copy."""
    return sorted({finding.node for finding in findings if finding.play and finding.node})


def _is_final(findings: Sequence[Finding]) -> bool:
    return not findings or bool(members_to_cure(findings))
