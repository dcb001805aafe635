# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets hooks find the user's roles.

Ansible looks beside the playbook, which is in the collection. It loads roles in its main process,
where only a callback runs.
"""

from __future__ import annotations

from typing import Any

from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.roles import (
    search_roles_in,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.task_results import (
    TaskResults,
    module_of,
)


class CallbackModule(TaskResults):
    CALLBACK_NAME = "own_roles"

    def ended(self, task: Any, host: Any, said: Any, has_failed: bool) -> None:
        if module_of(task) == "_aether_inventory_check":
            search_roles_in(said.get("role_folders", ()))
