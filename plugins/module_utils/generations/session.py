# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Leads the remaining callers to the code of 1.0.0-rc4."""

from __future__ import annotations

from typing import Any

from ..api.management.api import API
from ..basics.release import RC4
from ..operations import session


class Generation:
    name = RC4
    api = API

    @property
    def members(self) -> Any:
        from .rc4.members import Members

        return Members()

    @property
    def slices(self) -> Any:
        from ..operations.applications.rc4_slices import Slices

        return Slices

    @property
    def slice_rules(self) -> Any:
        from ..operations.applications.slice_rules import SliceRules

        return SliceRules

    @property
    def advice(self) -> Any:
        from ..operations.status.member_advice import Advice

        return Advice()

    @property
    def node(self) -> Any:
        from .nodes import NODES

        return NODES["rc4"]

    @property
    def backup(self) -> Any:
        from ..operations.state.backup import Backup

        return Backup()


GENERATION = Generation()
Session = session.Session
