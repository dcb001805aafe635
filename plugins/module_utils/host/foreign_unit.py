# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a unit that others have written: what of it would be lost with the collection's own?

The command and the environment are read from the process, where systemd has put in its variables.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ..api.redaction import split_unit, without_credentials
from .running import SETTING, VARIABLE, WORD

# These become variables of the inventory. A drop-in with one would overrule the inventory.
OF_VARIABLES = {"Environment", "EnvironmentFile", "ExecStart", "Group", "User", "WorkingDirectory"}
OF_THE_START = {"Restart", "RestartSec", "Type"}  # the collection's unit needs its own
TARGETS = r"(\s*(basic|default|local-fs|multi-user|network|network-online|syslog)\.target)*"
# Settings that the collection's unit replaces without a loss, and the values for which that holds.
REPLACED = {
    "ExecStart": r"|-?(\S*/)?(env\s+(\w+=\S*\s+)*(\S*/)?)?java\s.*",
    "Environment(File)?|User|Group|WorkingDirectory": ".*",
    "Description|Documentation|SyslogIdentifier|SuccessExitStatus|KillMode": ".*",
    r"Restart(Sec)?|Timeout\w*|StartLimit(Burst|Interval\w*)": ".*",
    r"NoNewPrivileges|Private(Tmp|Devices)|Protect\w+": ".*",
    "After|Wants|Requires|WantedBy": TARGETS,
    "Type": "simple|exec",
    "KillSignal": "SIGTERM",
    "ExecStop": r"(\S*/)?kill( -(15|TERM|SIGTERM|s TERM))? \$\{?MAINPID\}?",
    "Standard(Output|Error)": "journal|syslog|inherit",
    "LimitNOFILE": r"\d{1,4}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-6]",
}


class Line(NamedTuple):
    """A setting with its continued lines. ``key`` is empty if the line is no setting."""

    path: str
    number: int
    key: str
    value: str

    @property
    def is_replaced(self) -> bool:
        return any(
            re.fullmatch(keys, self.key) and re.fullmatch(values, self.value)
            for keys, values in REPLACED.items()
        )

    def __str__(self) -> str:
        """Without secrets."""
        text = "%s=%s" % (self.key, self.value) if self.key else self.value
        return "%s, line %d: %s" % (
            self.path,
            self.number,
            without_credentials(split_unit(text)[0]),
        )


def lines_of(path: str, text: str) -> Iterator[Line]:
    """As systemd reads them (systemd.syntax)."""
    begun, first = "", 0
    for number, line in enumerate([*map(str.strip, text.splitlines()), ""], 1):
        if line[:1] in ("#", ";"):
            continue
        first = first or number
        if line.endswith("\\"):
            begun += line[:-1].rstrip() + " "
            continue
        whole = (begun + line).strip()
        setting = SETTING.match(whole)
        if setting:
            yield Line(path, first, setting[1], setting[2])
        elif whole and not whole.startswith("["):
            yield Line(path, first, "", whole)
        begun, first = "", 0


class ForeignUnit:
    """``texts``: of the unit and its drop-ins by path, in the order in which systemd reads them.

    ``leaving``: drop-ins that would overrule the collection's unit. The others stay.
    """

    def __init__(self, service: str, texts: Mapping[str, str]):
        self.service = service
        self.lines = [line for path, text in texts.items() for line in lines_of(path, text)]
        overruling = [line.path for line in self.lines if line.key in OF_VARIABLES | OF_THE_START]
        self.leaving = [path for path in texts if path in overruling and self._is_own_drop_in(path)]

    def _is_own_drop_in(self, path: str) -> bool:
        """Others, such as those in service.d, are for further services, too."""
        return os.path.basename(os.path.dirname(path)) == self.service + ".service.d"

    def stays(self, line: Line) -> bool:
        return line.path.endswith(".conf") and line.path not in self.leaving

    def lost(self) -> list[Line]:
        """Lines that the collection's unit has nothing for."""
        commands = [line for line in self.lines if line.key == "ExecStart"]
        lines = [line for line in self.lines if line not in commands[:-1]]
        return [line for line in lines if not (line.is_replaced or self.stays(line))]

    def overruling(self) -> list[Line]:
        """Lines that stay, and with which the collection's command would not run."""
        return [line for line in self.lines if self.stays(line) and line.key == "ExecStart"]

    def variables(self) -> list[str]:
        """The names in its lines ``Environment``."""
        values = " ".join(line.value for line in self.lines if line.key == "Environment")
        return [found[1] for found in map(VARIABLE.match, WORD.findall(values)) if found]

    def environment_files(self) -> list[str]:
        return [line.value.lstrip("-") for line in self.lines if line.key == "EnvironmentFile"]

    def opens_folders(self) -> bool:
        """Whether a drop-in that stays lets the service write outside of its own folder."""
        keys = ("ProtectSystem", "ReadWritePaths", "LogsDirectory")
        return any(self.stays(line) and line.key in keys for line in self.lines)
