# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the file with the data of a saved state, and fetches it if it is on a host."""

from __future__ import annotations

import tempfile
from contextlib import suppress
from pathlib import Path

from ansible import constants as C
from ansible.errors import AnsibleActionFail

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.saving import saved
from ..module_utils.saving.layout import DATA, MANIFEST
from ..plugin_utils.ansible_compat.connections import variables_to_connect
from ..plugin_utils.ansible_compat.remote_host import other_host
from ..plugin_utils.hosts.disks import fetch_file
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        if arguments.get("state") != "compared":
            return arguments
        state = Path(arguments["path"])
        if arguments.get("host"):
            state = self._fetched(state, arguments["host"], inventory)
        state = state.expanduser()
        return {**arguments, "path": str(state / DATA) if saved.has_data(state) else ""}

    def _fetched(self, state: Path, host: str, inventory: Inventory) -> Path:
        remote = other_host(self, variables_to_connect(self, inventory, host))
        folder = Path(tempfile.mkdtemp(dir=C.DEFAULT_LOCAL_TMP))
        with suppress(OSError):  # the restore of the state names a wrong path
            fetch_file(remote, str(state / MANIFEST), folder / MANIFEST)
        try:
            if saved.has_data(folder):
                fetch_file(remote, str(state / DATA), folder / DATA)
        except OSError as error:
            text = f"No changes were made: {state / DATA} cannot be read on {host} ({error})."
            raise AnsibleActionFail(with_code(text, "archive")) from None
        return folder
