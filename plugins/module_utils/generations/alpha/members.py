# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-alpha and the April candidate change: by restarts with peer lists."""

from __future__ import annotations

from ...basics.errors import Data, Options
from ...cluster.look import Look
from ...cluster.plan import Plan, Want
from ...operations.session import Session
from . import drain, missing_instances
from .changes import plan_changes
from .lost_majority import oldest_without_leader
from .node_change import NodeChange


class Members:
    """See operations/generation.py."""

    def plan(self, look: Look, want: Want) -> Plan:
        return plan_changes(look, want)

    def change(self, params: Options, session: Session) -> Data:
        return NodeChange(params, session).run()

    def drain(self, params: Options, session: Session) -> Data:
        return drain.run(params, session)

    def stuck(self, look: Look) -> str | None:
        return oldest_without_leader(look)

    def start_missing(self, session: Session, look: Look) -> list[str]:
        return missing_instances.start_missing(session, look)

    def downgraded(self, session: Session) -> dict[str, str]:
        return missing_instances.downgraded(session)
