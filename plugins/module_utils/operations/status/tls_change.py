# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says if the inventory turns TLS on or off, and no member has restarted."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.members.setting_changes import setting_changes
from .attention import flagged

EFFECTS = ("tls", "silent")
CHANGED = (
    "The members run {running} TLS, and aether_tls says otherwise, so their health is unknown. If"
    " that is a mistake, correct aether_tls. Otherwise all members must restart at once, which"
    " stops every slice."
)


def with_tls_change(others: Sequence[Finding], look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Put one finding in the place of each member's error.

    The files tell it, because a handshake with a plain port may only time out.
    """
    running = [host for host in hosts if host.state.active]
    if look.answering or not (running and all(map(_has_other_tls, running))):
        return list(others)
    turns_on = "=https:" in running[0].endpoint
    sentence = CHANGED.format(running="without" if turns_on else "with")
    change = flagged("tls_changed", sentence, before="false" if turns_on else "true")
    return [*(entry for entry in others if entry.code not in EFFECTS), change]


def _has_other_tls(host: Host) -> bool:
    changes = setting_changes(host, host.wanted.setting_digests)
    return "cluster.tls" in (*changes.added, *changes.changed, *changes.removed)
