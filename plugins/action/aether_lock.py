# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds the name of this run to the arguments of aether_lock.

Takes over the lock of a dead run on the same controller.

A play asks each host for the lock three times, and a module needs half a second to start. So a
small program does the work where it can, in a tenth of that time.
"""

from __future__ import annotations

import json
import os
import socket
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..module_utils.host.written_files import pack
from ..modules.aether_lock import ALWAYS, ARGUMENT_SPEC
from ..plugin_utils.plain import plain
from ..plugin_utils.program_files import program_files
from ..plugin_utils.runs import belong_to_run, dead, name_of
from ..plugin_utils.variables import ROOT

PROGRAM = pack(program_files(ROOT / "roles" / "aether_lock" / "files" / "aether_lock.py"))
# It writes nothing to the disk, which may be full.
SCRIPT = """\
import binascii, os, sys
archive = os.memfd_create("aether_lock")
os.write(archive, binascii.a2b_base64(%r))
sys.path.insert(0, "/proc/self/fd/" + str(archive))
import aether_lock
aether_lock.main(%r, %r)
"""


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        belong_to_run()
        lock = {
            **self._task.args,
            # Tasks run in child processes of ansible-playbook. The run is named after that parent.
            "run": name_of(os.getppid()),
            "owner": "%s@%s" % (os.environ.get("USER", os.getuid()), socket.gethostname()),
            "instead_of": [*(self._task.args.get("instead_of") or [])],
        }
        while True:
            answer = self._by_program(lock) or self._by_module(lock, task_vars)
            other = answer.get("holder", {}).get("run", "")
            if answer.get("held") or other in lock["instead_of"] or not dead(other):
                return answer
            lock["instead_of"].append(other)

    def _by_program(self, lock: Data) -> Data:
        """The result of the module. Empty if anything fails, or without pipelining."""
        checked = ArgumentSpecValidator(ARGUMENT_SPEC).validate(plain(lock))
        options = checked.validated_parameters
        # Only the host knows what ~ stands for.
        is_expanded = options["path"] != lock.get("path", options["path"])
        if checked.error_messages or is_expanded or not self._is_pipelining_enabled("new"):
            return {}
        script = SCRIPT % (PROGRAM, json.dumps(options), bool(self._task.check_mode))
        done = self._low_level_execute_command("python3 -I -S", in_data=script.encode())
        try:
            return {**ALWAYS, **json.loads(done["stdout"])}
        except (TypeError, ValueError):
            return {}

    def _by_module(self, lock: Data, task_vars: Any) -> Data:
        return dict(self._execute_module(None, lock, task_vars=task_vars))
