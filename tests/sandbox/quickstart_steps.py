# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs and shows the steps of the quickstart, on either kind of hosts."""

from __future__ import annotations

import subprocess
import sys
import tempfile
import time
from pathlib import Path

from client import Requests

ROOT = Path(__file__).resolve().parents[2]
THREE = ["app-1", "app-2", "app-3"]
FIVE = [*THREE, "app-4", "app-5"]


class Progress:
    """Lines with the seconds since the start."""

    def __init__(self) -> None:
        self.start = time.monotonic()

    def step(self, text: str) -> None:
        print("[%3.0f s] %s" % (time.monotonic() - self.start, text), flush=True)


def outcome(requests: Requests, nodes: str) -> str:
    """Say what the client has seen. ``nodes``: real or simulated."""
    count = f"{len(requests.failures)} of {requests.sent} requests failed, on {nodes} nodes."
    if requests.failures:
        return f"The first failed request: {requests.failures[0]}\n{count}"
    return count


def play(inventory: Path, playbook: str, *arguments: str, brief: bool = False) -> None:
    """Run a playbook as a user would. With ``brief``, show only its steps unless it fails."""
    command = ["ansible-playbook", "-i", str(inventory.relative_to(ROOT)), playbook, *arguments]
    print("$ " + " ".join(command), flush=True)
    hidden = []
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        # The finished steps are on stderr, among the lines about what a play waits for.
        with subprocess.Popen(
            command,
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=output if brief else None,
            stderr=subprocess.PIPE,
            text=True,
        ) as process:
            for line in process.stderr:
                if line.lstrip().startswith("Step " if brief else ("Step ", "Starting step ")):
                    print("  " + line.strip(), flush=True)
                else:
                    hidden.append(line)
        if process.returncode:
            output.seek(0)
            print(output.read() + "".join(hidden))
            sys.exit(
                f"quickstart: {playbook} ended with {process.returncode}; the reason is above."
                " Run bin/quickstart again, or first bin/quickstart --down to start over."
            )
