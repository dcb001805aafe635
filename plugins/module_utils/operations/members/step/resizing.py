# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sets the number of a cluster's seats, and what else only its leader can change."""

from __future__ import annotations

from ....api.management.api import API
from ....basics.errors import AetherError
from ....basics.waiting import SOON, Polled
from ....cluster.members.seats import Seats
from ...session import Session
from ...via_leader import ask, write_through

LEADER_TIMEOUT = 60.0  # seconds; the leader may just have stopped
SHOWN_WITHIN = 3.0  # seconds


def wait_for_leader(session: Session) -> Seats:
    """Return the seats once a leader shows their number. Raises AetherError (``no_majority``)."""

    def poll() -> Polled:
        return Seats(session.observe()).wanted > 0, "Waiting for a leader."

    if not session.wait(poll, LEADER_TIMEOUT, longest_pause=SOON).met:
        raise AetherError("no_majority", "No leader shows the number of seats. Run status.")
    return Seats(session.last)


def resize(session: Session, count: int) -> None:
    """Ask for so many seats. Aether changes its voters once enough nodes are ready."""
    if wait_for_leader(session).wanted == count:
        return
    request = API.resize(count, ask(session, API.config_version))

    def is_wanted() -> bool:
        return Seats(session.observe()).wanted == count

    try:
        write_through(session, request, f"the cluster is to have {count} members", is_wanted)
    except AetherError:
        if not session.wait(lambda: (is_wanted(), ""), SHOWN_WITHIN).met:  # by the partner's step
            raise


def disable_auto_heal(session: Session) -> None:
    """Keep the leader from asking for machines, which the admission adapter cannot give."""
    wait_for_leader(session)

    def is_disabled() -> bool:
        return not ask(session, API.heals_itself)

    if not is_disabled():
        write_through(session, API.disable_auto_heal(), "the hosts start the nodes", is_disabled)
