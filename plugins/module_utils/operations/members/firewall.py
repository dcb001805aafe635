# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_firewall: asks the members before and after a host gets its packet filter."""

from __future__ import annotations

from ...basics.errors import Data, Options
from ...basics.options import options
from ...basics.waiting import Polled
from ..session import Session

PHASES = ("before_steps", "before_probes", "at_end", "for_own_node", "for_exporter")
ARGUMENT_SPEC: Data = options(phase=PHASES, groups=[], healthy=[], stable_for=0.0)
TIMEOUT = 30.0  # seconds; an election takes up to 18 s


def run(params: Options, session: Session) -> Data:
    """Return the ``healthy`` members, or ``why`` those of that option are not any more."""
    if not params["healthy"]:
        look = session.look()
        return {"changed": False, "healthy": list(look.healthy) if look.holds("majority") else []}

    def poll() -> Polled:
        lost = sorted(set(params["healthy"]) - set(session.look().healthy))
        return not lost, f"{', '.join(lost)} is not healthy, or cannot be asked." if lost else ""

    waited = session.wait(poll, TIMEOUT, params["stable_for"])
    return {"changed": False, "why": "" if waited.met else waited.last or "It is not stable."}
