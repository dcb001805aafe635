# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-rc4 change (docs/product-rc4.md 3 to 6)."""

from __future__ import annotations

from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.plan import Plan, Want
from ...operations.session import Session

CANNOT = "Members of 1.0.0-rc4 cannot be changed."


class Members:
    """See operations/generation.py. What is wrong with slices is reported, and not repaired."""

    def plan(self, look: Look, want: Want) -> Plan:
        return Plan(want.change, refusals=(Finding("cannot", CANNOT),))

    def change(self, params: Options, session: Session) -> Data:
        raise AetherError("cannot", CANNOT)

    def drain(self, params: Options, session: Session) -> Data:
        raise AetherError("cannot", CANNOT)

    def stuck(self, look: Look) -> str | None:
        return None

    def start_missing(self, session: Session, look: Look) -> list[str]:
        return []

    def downgraded(self, session: Session) -> dict[str, str]:
        return {}
