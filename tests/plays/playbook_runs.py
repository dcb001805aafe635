# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts and stops ansible-playbook, and reads what it has printed."""

from __future__ import annotations

import contextlib
import os
import re
import signal
import subprocess
from dataclasses import dataclass

# status wraps a finding into several items of a list, and indents all but the first by two blanks.
CONTINUED_FINDING = re.compile(r'",\n +"  (?! )')
# Ansible only warns of a deprecation, and of an exception in a callback.
WARNING = re.compile(r".*(?:\[DEPRECATION WARNING\]|Callback dispatch|Failure using method).*")
ADVICE = re.compile(r"ansible-playbook -i \S+ pragmatica\.aether\.(\w+(?: -e [\w=/,.-]+)*)")


@dataclass(frozen=True)
class Result:
    """The exit code of a run, and all that it has printed."""

    code: int
    output: str

    @property
    def changes(self) -> list[str]:
        """List "TASK: host" for everything that was changed."""
        changes = []
        task = ""
        for line in self.output.splitlines():
            if line.startswith("TASK ["):
                task = line[len("TASK [") : line.rindex("]")]
            elif line.startswith("changed: ["):
                changes.append(f"{task}: {line[len('changed: [') : line.index(']')]}")
        return changes

    @property
    def warnings(self) -> list[str]:
        """List the warnings that show a fault of the collection."""
        return WARNING.findall(self.output)

    @property
    def text(self) -> str:
        """Return the output without line breaks that only wrap it."""
        return " ".join(CONTINUED_FINDING.sub(" ", self.output).split())

    @property
    def commands(self) -> list[list[str]]:
        """List each playbook that the output advises, with its options."""
        return [command.split() for command in dict.fromkeys(ADVICE.findall(self.output))]

    def tail(self, lines: int = 60) -> str:
        return "\n".join(self.output.splitlines()[-lines:])


def start(words: list[str], **options) -> subprocess.Popen:
    """Start a run in a process group of its own."""
    return subprocess.Popen(
        ["env", "--default-signal=INT", *words],  # a background job ignores Ctrl-C
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
        **options,
    )


def kill(process: subprocess.Popen) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
