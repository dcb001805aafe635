# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connection to a host of local_hosts.py. Modules do not pass through it."""

from __future__ import annotations

import os

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.connection import local
from host_folder import FOLDER_VARIABLE, ask_test

DOCUMENTATION = local.DOCUMENTATION


class Connection(local.Connection):
    transport = "host_folder"

    def reached_host(self):
        """Return the host's name in the inventory."""
        host = self._play_context.remote_addr
        if not ask_test("is_reachable", host):
            raise AnsibleConnectionFailure(f"{host} does not answer")
        return host

    def set_become_plugin(self, plugin):
        """Modules take their user for root already."""

    def fetch_file(self, in_path, out_path):
        if in_path.startswith("/opt/"):  # a release; temporary files are those of this machine
            in_path = os.path.join(os.environ[FOLDER_VARIABLE], self.reached_host(), in_path[1:])
        super().fetch_file(in_path, out_path)

    def exec_command(self, cmd, in_data=None, sudoable=True):
        self.reached_host()
        if "touch -c" in cmd:  # a heartbeat, whose path is not one of this machine
            return 0, b"", b""
        return super().exec_command(cmd, in_data, sudoable=False)
