# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out whether the cluster still decides writes (docs/product.md 2)."""

from __future__ import annotations

from contextlib import suppress

from ...api.client import EndpointTrouble
from ..session import Session
from ..via_leader import accepts_writes


def writes_hang(session: Session) -> bool:
    """Try a write that changes nothing. Every other trouble shows in a status poll."""
    if session.check_mode or not session.dialect.CAN_APPLY:
        return False
    look = session.last if session.last.views else session.observe()
    if look.out_of_sync or not look.leader:  # a write would spoil the start of a node
        return False
    with suppress(EndpointTrouble):
        return accepts_writes(session, look.oldest) is False
    return False
