# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A session that finds out which generation of Aether its members are."""

from __future__ import annotations

from ..api.management.rc4_api import rc4
from ..basics.release import RC4
from ..operations import session
from ..operations.applications import rc4_slices
from ..operations.applications import slice_rules as rc4_rules
from ..operations.generation import Generation
from ..operations.state.backup import Backup
from ..operations.status import member_advice as rc4_advice
from .nodes import NODES
from .rc4 import members as rc4_members

GENERATION: Generation = Generation(
    name=RC4,
    api=rc4,
    members=rc4_members.Members(),
    slices=rc4_slices.Slices,
    slice_rules=rc4_rules.SliceRules,
    advice=rc4_advice.Advice(),
    node=NODES[rc4.NAME],
    backup=Backup(),
)
Session = session.Session
