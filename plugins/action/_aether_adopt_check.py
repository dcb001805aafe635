# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares nodes that were installed by hand with the inventory, and prints their variables."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.basics.errors import Data, with_code
from ..plugin_utils.adopt.adoption import Adoption
from ..plugin_utils.inventory.cluster import Inventory


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars or {}, self._templar.template)
        hosts = [host for host in inventory.nodes if host.host in inventory.play_hosts()]
        adoption = Adoption(hosts)
        refusals, text = adoption.refusals(), adoption.as_yaml(inventory.group)
        if text and (refusals or self._task.check_mode):
            # As it is, for pasting. On stderr, because some callbacks print JSON on stdout.
            Display().display("\n" + text, stderr=True)
        result = {"changed": False, "inventory": text, "members": adoption.members()}
        if not refusals:
            return result
        sentences = [with_code(refusal.sentence, refusal.code) for refusal in refusals]
        return {"failed": True, "msg": "\n".join(["No changes were made.", *sentences])}
