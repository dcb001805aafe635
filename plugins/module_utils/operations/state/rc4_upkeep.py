# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper of 1.0.0-rc4 only saves and restores: the node's launcher starts it again."""

from __future__ import annotations

from ...cluster.look import Look
from ..session import Session
from .upkeep import KeeperHost


class Upkeep:
    """See operations/state/upkeep.py."""

    def __init__(self, host: KeeperHost):
        self.host = host

    def before_saving(self, session: Session, look: Look) -> bool:
        if not look.holds("majority"):
            self.host.say("Nothing is saved while the cluster has no majority. Run status.")
        return look.holds("majority")

    def after_saving(self, session: Session, look: Look) -> None:
        """What is wrong with slices is reported by status, and not repaired."""

    def still_forming(self, look: Look) -> str:
        """It forms only with all members (docs/product-rc4.md 3)."""
        return ""
