# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the last lines of an upgrade the command that rolls it back."""

from __future__ import annotations

from ..inventory.cluster import Inventory
from ..run_state import RegisteredPlan


def rollback_lines(plan: RegisteredPlan, inventory: Inventory) -> list[str]:
    """Name the command. Empty if the run has not changed the Aether build."""
    release = plan.before.previous_release
    if not release or inventory.variable("ansible_check_mode"):
        return []
    playbook = f"pragmatica.aether.{'full_restart' if plan.anew else 'upgrade'}"
    return [
        "To roll this upgrade back, run this with your other options:",
        f"  {inventory.command()} {playbook} -e aether_release={release}",
    ]
