# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets one host of a serial play do the work of another, with that host's variables."""

from __future__ import annotations

from typing import Any

from ..ansible_compat.variables import delegated_host, rendered_in_task
from ..run_state import HostResults
from .cluster import Inventory


def inventory_of(task: Any, templar: Any, task_vars: Any) -> Inventory:
    """Return the inventory as the task sees it, or as its delegate would if it stands in for that.

    With ``delegate_to`` alone, a task keeps the variables of its own host.
    """
    if not HostResults(task_vars).stands_in:
        return Inventory(task_vars, templar.template)
    variables = rendered_in_task(task_vars["hostvars"], delegated_host(task_vars), task)
    return Inventory(variables.data, variables.templar.template)
