# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits for the product's own backup (docs/product.md 3)."""

from __future__ import annotations

from ...api.client import EndpointTrouble
from ...basics.errors import AetherError
from ...basics.waiting import Polled
from ..session import Session
from ..via_leader import able


def wait_until_restored(session: Session, timeout: float) -> None:
    """Wait until a new cluster has restored its backup, and takes writes. Raises AetherError."""

    def takes_writes() -> Polled:
        leader = session.endpoint_of(able(session)[0])
        try:
            session.client.write(leader, *session.dialect.change_nothing(), lambda: False)
        except EndpointTrouble as error:
            if error.trouble.kind != "unauthorized":  # the next write reports such a key
                return False, f"Aether restores its backup ({error})"
        return True, "Aether has restored its backup"

    waited = session.wait(takes_writes, timeout)
    if not waited.met:
        message = (
            f"Nothing is restored yet: after {waited.seconds:.0f} s, {waited.last}. Run this"
            " again, and it continues."
        )
        raise AetherError("not_settled", message, left=[])
