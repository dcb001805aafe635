# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the bash scripts that the plays are compared with, on the hosts of a lab."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

import hosts as sandbox
from balancer import program
from lab import Lab

HERE = Path(__file__).resolve().parent
# Inventory variables of the plays that are compared with byhand.sh: both sides log in as root.
LOGIN = {"ansible_become": False}


def script_seconds(lab: Lab, script: str, *arguments: str, user: str = "root") -> float:
    """Run a script of this folder, and return its seconds. Raises SystemExit if it fails."""
    program("jq")
    environment = dict(os.environ, LOGIN=user, KEY=str(sandbox.ssh_key()), JAR=str(lab.jar))
    environment.update({f"IP_{host}": address for host, address in lab.ips.items()})
    started = time.monotonic()
    done = subprocess.run(
        ["bash", str(HERE / script), *arguments], env=environment, stdin=subprocess.DEVNULL
    )
    if done.returncode:
        raise SystemExit(f"bench: {script} has failed with {done.returncode}; see above.")
    return time.monotonic() - started


def seconds(lab: Lab, members: Sequence[str], *steps: str) -> float:
    """Return the seconds that byhand.sh needs for these steps."""
    return script_seconds(lab, "byhand.sh", ",".join(members), *steps)
