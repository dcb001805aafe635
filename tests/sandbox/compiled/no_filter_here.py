# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the collection from running nft in a test's own process, and in those that it starts here.

The collection calls nft by its whole path, and the sandbox by its name. Programs on a sandbox host
do not import this file, because they do not get this machine's environment.
"""

import os
import subprocess

_start = subprocess.Popen._execute_child


def _start_unless_nft(self, args, *more, **options):
    program = os.fsdecode(args[0]) if isinstance(args, (list, tuple)) and args else ""
    if program.endswith("/nft"):
        raise RuntimeError("A test must not filter this machine. Set aether_firewall: false.")
    _start(self, args, *more, **options)


subprocess.Popen._execute_child = _start_unless_nft
