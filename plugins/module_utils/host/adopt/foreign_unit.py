# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a unit that others have written: what of it would be lost with the collection's own?

The command and the environment are read from the process, where systemd has put in its variables.
"""

from __future__ import annotations

import os
import re
from collections.abc import Mapping

from ...api.redaction import split_unit, without_credentials
from ..system.unit import Line, UnitFiles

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
WRITABLE_BELOW = {
    "ReadWritePaths": "/",
    "LogsDirectory": "/var/log",
    "StateDirectory": "/var/lib",
    "CacheDirectory": "/var/cache",
    "RuntimeDirectory": "/run",
}
WORD = re.compile(r'"[^"]*"|\S+')


def is_replaced(line: Line) -> bool:
    return any(
        re.fullmatch(keys, line.key) and re.fullmatch(values, line.value)
        for keys, values in REPLACED.items()
    )


def quoted(line: Line) -> str:
    """Without secrets."""
    text = "%s=%s" % (line.key, line.value) if line.key else line.value
    return "%s, line %d: %s" % (line.path, line.number, without_credentials(split_unit(text)[0]))


class ForeignUnit(UnitFiles):
    """``leaving``: drop-ins that would overrule the collection's unit. The others stay."""

    def __init__(self, service: str, texts: Mapping[str, str]):
        super().__init__(texts)
        self.service = service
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
        return [line for line in lines if not (is_replaced(line) or self.stays(line))]

    def overruling(self) -> list[Line]:
        """Lines that stay, and with which the collection's command would not run."""
        return [line for line in self.lines if self.stays(line) and line.key == "ExecStart"]

    def opened_folders(self) -> list[str]:
        """The folders that drop-ins which stay make writable for the service."""
        folders = []
        for line in filter(self.stays, self.lines):
            if line.key == "ProtectSystem" and line.value != "strict":
                folders.append("/")
            elif line.key in WRITABLE_BELOW:
                names = (word.strip('"').lstrip("-+") for word in WORD.findall(line.value))
                folders += [os.path.join(WRITABLE_BELOW[line.key], name) for name in names]
        return folders
