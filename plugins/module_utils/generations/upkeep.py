# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which generation a keeper takes care of."""

from __future__ import annotations

from ..api.management.api import Api
from ..basics.release import Release
from ..operations.state import rc4_upkeep
from ..operations.state.upkeep import KeeperHost, Upkeep


class Upkeeps:
    """One for each generation, because an upgrade changes it while the keeper runs."""

    def __init__(self, host: KeeperHost):
        self._rc4 = rc4_upkeep.Upkeep(host)

    def of(self, api: Api, own: Release | None) -> Upkeep:
        """``own``: the JAR on the host. Only that tells a halted cluster of rc4 from April's."""
        return self._rc4
