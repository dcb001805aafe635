# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drains one member at a time."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.turn_action import TurnAction


class ActionModule(TurnAction):
    def must_outlast_job(self, arguments: Data) -> bool:
        return arguments.get("state", "drained") == "drained" and self._starts_several_jobs()

    def _starts_several_jobs(self) -> bool:
        """Tell whether the task may start a job while its last one runs, also in a later batch."""
        inventory = self.inventory
        if inventory.variable("ansible_loop_var"):
            return True
        own_groups = ("", inventory.group)
        hosts = {h for h in inventory.play_hosts() if inventory.cluster_of(h) in own_groups}
        if self._task.run_once:
            return not hosts <= set(inventory.variable("ansible_play_batch"))
        return len(hosts) > 1
