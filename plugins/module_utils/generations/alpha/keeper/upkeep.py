# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper of the April builds also restarts its node, and puts back what the cluster has lost."""

from __future__ import annotations

from ....basics.errors import AetherError
from ....cluster.look import Look
from ....cluster.membership import unseen_by
from ....cluster.routes import Routing
from ....cluster.symptoms import wrong_identity
from ....operations.routes import confirmed_routing
from ....operations.session import Session
from ....operations.state.upkeep import KeeperHost
from .left_override import LeftOverride
from .lost_parts import LostParts
from .lost_routes import RouteRepairs
from .own_debt import OwnDebt
from .own_node import OwnNode

# Seconds to wait for the remaining members after a cluster has formed.
PATIENCE = 30.0


class Upkeep:
    """See operations/state/upkeep.py."""

    def __init__(self, host: KeeperHost):
        self.node, self.lost_parts = OwnNode(host), LostParts(host)
        self.routes = RouteRepairs(host)
        self.left_override = LeftOverride(host)
        self.own_debt = OwnDebt(host)

    def before_saving(self, session: Session, look: Look) -> bool:
        if why := _other_ids(look):
            self.node.due = self.node.behind_since = None
            if not look.holds("majority"):
                raise AetherError("wrong_id", f"Nothing is saved. {why}")
            return True
        if self.node.restart_if_hung(session, look):
            return False
        if self.node.restart_if_writes_hang(session, look):
            return False
        if not look.holds("majority"):
            self.node.behind_since = None
            self.node.regain_majority(session, look)
            return False
        self.node.due = None
        if not self.still_forming(look):
            self.left_override.remove(session, look)
        return not self.node.restart_if_out_of_sync(look)

    def after_saving(self, session: Session, look: Look) -> None:
        if why := _other_ids(look):
            self.node.host.say(why)
            return
        routing = confirmed_routing(session) if self.node.host.may_change(look) else Routing()
        if self.routes.repair(session, look, routing):
            return  # a restart, or a blueprint that is applied again, would undo that
        if self.own_debt.pay(look):
            return  # the look is from before that
        self.lost_parts.upload_artifacts(look)
        if not self.node.restart_if_it_misdirects(session, look, routing.delivery):
            self.node.restart_if_slices_are_lost(session, look)
        if self.node.host.restarts:
            return  # the look is from before its drain
        self.lost_parts.try_again(session, look)

    @staticmethod
    def still_forming(look: Look) -> str:
        """A write would leave a node that is starting out of sync (docs/product.md 2).

        A slice may hang on a node that lacks a connection (docs/product.md 5).
        """
        missing = [i for i in look.ids if not look.members[i].in_sync or unseen_by(look, i)]
        youngest = min(look.uptimes.values(), default=0)
        if missing and youngest < PATIENCE:  # later, they only get in sync by a restart
            return "%s may still get in sync." % ", ".join(missing)
        return ""


def _other_ids(look: Look) -> str:
    """Say which members answer under other ids. Then the keeper cannot judge the cluster."""
    findings = filter(None, (wrong_identity(look, view) for view in look.views))
    sentences = " ".join(finding.sentence for finding in findings)
    advice = "The keeper restarts and repairs nothing. Correct the inventory, and run keeper."
    return f"{sentences} {advice}" if sentences else ""
