# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a change takes over from an earlier run that has not come to its end."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress

from ....basics.errors import AetherError
from ....basics.times import seconds_of
from ....cluster.look import Look
from ....cluster.members.host import Host

# Seconds. The window opens every day, so a restart that is older has been given up.
NOTE_LASTS = 7 * 24 * 3600.0


def seconds_since(text: str) -> float:
    """Seconds from a time such as 2026-01-31T12:00:00Z until now; 0 for an empty text."""
    try:
        return max(0.0, time.time() - seconds_of(text)) if text else 0.0
    except ValueError:
        sentence = "aether_since is '%s'. Write a time in UTC such as 2026-01-31T12:00:00Z."
        raise AetherError("bad_input", sentence % text) from None


def restart_began(since: str, hosts: Sequence[Host], look: Look) -> str:
    """Members that have started since then do not restart again. Empty for a new restart.

    ``since``: from the user. When ``aether_window`` ends a restart, the host of the next member
    gets a note. It counts for a run with that host, until that member has started again.
    """
    notes = []
    for host in hosts:
        noted = host.state.restart_since if host.in_play else ""
        with suppress(ValueError):  # a damaged note: every member restarts
            uptime = look.uptimes.get(host.id, 0.0)
            if noted and 0 <= time.time() - seconds_of(noted) <= min(uptime, NOTE_LASTS):
                notes.append(noted)
    return since or max(notes, default="")


def restarted_since(began: str, hosts: Sequence[Host], look: Look) -> list[str]:
    """List the members that have started since ``began``, and have had their maintenance.

    A recent start proves nothing of that: a member also starts after failed patches, or a crash.
    """
    within = seconds_since(began)
    unmaintained = [h.id for h in hosts if h.settings.maintenance and not _is_maintained(h, began)]
    started = [v.id for v in look.answering if v.uptime is not None and v.uptime < within]
    return [name for name in started if name not in unmaintained]


def _is_maintained(host: Host, began: str) -> bool:
    try:
        return seconds_of(host.state.maintained_at) >= seconds_of(began)
    except ValueError:  # a new restart, or no usable note
        return False
