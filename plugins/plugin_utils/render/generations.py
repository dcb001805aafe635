# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which generation of Aether a node starts with: that of the inventory's JAR, or of the hosts."""

from __future__ import annotations

from ..hosts.installed_ids import installed_id, listed_members, with_names
from ..hosts.inventory_jar import release_of_inventory as of_inventory

__all__ = ["installed_id", "listed_members", "of_inventory", "with_names"]
