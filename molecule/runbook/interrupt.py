# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a play, and presses Ctrl-C when it prints a text: interrupt.py TEXT COMMAND..."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys

INTERRUPTED = 99  # Ansible's exit code


def interrupt(text: str, command: list[str]) -> int:
    """Returns the command's exit code."""
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job would ignore it
    play = subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True
    )
    for line in play.stdout:
        print(line, end="")
        if text in line:
            break
    else:
        sys.exit(f"The play has ended without printing '{text}'.")
    while play.returncode is None:  # Ansible misses a Ctrl-C now and then
        os.killpg(play.pid, signal.SIGINT)
        with contextlib.suppress(subprocess.TimeoutExpired):
            print(play.communicate(timeout=20)[0])
    return play.returncode


if __name__ == "__main__":
    exit_code = interrupt(sys.argv[1], sys.argv[2:])
    if exit_code != INTERRUPTED:
        sys.exit(f"The play has ended with {exit_code}, not as an interrupted one.")
