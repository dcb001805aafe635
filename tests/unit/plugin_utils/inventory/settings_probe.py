# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An action plugin that writes down what a task makes of its variables. See test_sources.py."""

from __future__ import annotations

import json
from pathlib import Path

from ansible.plugins.action import ActionBase
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.plain import plain
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        inventory = Inventory(task_vars, self._templar.template)
        views = [inventory.here, *inventory.nodes]
        seen = plain(self._task.args)
        names, path = seen.pop("names"), seen.pop("path")
        seen["settings"] = [{name: view.get(name) for name in names} for view in views]
        seen["files"] = [NodeFiles(view).files() for view in views]
        Path(path).write_text(json.dumps(seen), encoding="utf-8")
        return {}
