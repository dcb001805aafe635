# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a unit: what systemd says of it, what its files set, and who has written them."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from ...basics.errors import Data, with_code
from .machine import read_text
from .process import Process

Unit = Mapping[str, str]
# Every release has begun its units and configurations with these words.
MARK = "# Managed by the collection pragmatica.aether."
UNIT = "/etc/systemd/system/%s.service"
# Of two drop-ins with one name, that in the earlier folder counts (systemd.unit).
UNIT_FOLDERS = (
    "/etc/systemd/system.control",
    "/run/systemd/system.control",
    "/etc/systemd/system",
    "/run/systemd/system",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
)
UNMASK = "If it may run again, run this on the host: systemctl unmask %s"
FENCE = "replaced.conf"  # the collection's only drop-in
SETTING = re.compile(r"^[ \t]*(\w+)[ \t]*=[ \t]*(.*?)[ \t]*$", re.M)
WORD = re.compile(r"""(?:"(?:\\.|[^"\\])*"|'[^']*'|\S)+""")
VARIABLE = re.compile(r"""["']?([A-Za-z_]\w*)=""")
PROPERTIES = (
    "Id,LoadState,ActiveState,SubState,MainPID,ExecMainCode,ExecMainStatus,InvocationID,ExecStart,"
    "ControlGroup,WorkingDirectory,Result,NRestarts,UnitFileState,NeedDaemonReload,"
    "ExecMainStartTimestamp,InactiveEnterTimestamp,FragmentPath"
)
# Where the units of all releases name their folders and their user.
IN_UNIT = {
    "data_dir": r"^WorkingDirectory=(\S+)",
    "config_dir": r"^EnvironmentFile=-(\S+)/secrets\.env$",
    "install_dir": r"^ExecStart=.* (\S+)/(?:current/aether-node\.jar|aether_\w+\.py)[ :]",
    "user": r"^User=(\S+)",
    "group": r"^Group=(\S+)",
}


def properties(module: Any, service: str = "") -> dict[str, str]:
    """The service's properties in systemd, as text by name. systemctl leaves out empty ones."""
    service = service or module.params["service"]
    code, out, err = module.run_command(["systemctl", "show", service, "--property", PROPERTIES])
    if code != 0:
        text = "systemctl show %s failed: %s. Check that the host runs systemd."
        text %= (service, err.strip() or "no reason given")
        module.fail_json(msg=with_code(text, "systemctl"))
    found = dict(line.split("=", 1) for line in out.splitlines() if "=" in line)
    return {name: found.get(name, "") for name in PROPERTIES.split(",")}


def property_of(module: Any, unit: str, name: str) -> str:
    """Of any unit. Empty if systemd does not tell."""
    command = ["systemctl", "show", "--value", "--property", name, "--", unit]
    return str(module.run_command(command)[1]).strip()


def main_process(unit: Unit) -> Process:
    return Process(int(unit.get("MainPID") or 0))


class Line(NamedTuple):
    """A setting with its continued lines. ``key`` is empty if the line is no setting."""

    path: str
    number: int
    key: str
    value: str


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


class UnitFiles:
    """``texts``: of a unit and its drop-ins by path, in the order in which systemd reads them."""

    def __init__(self, texts: Mapping[str, str]):
        self.lines = [line for path, text in texts.items() for line in lines_of(path, text)]

    def values(self, *keys: str) -> list[str]:
        return [line.value for line in self.lines if line.key in keys]

    def environment_files(self) -> list[str]:
        return [value.lstrip("-") for value in self.values("EnvironmentFile") if value]

    def variables(self) -> list[str]:
        """The names in its lines ``Environment``, and in its environment files."""
        words = [word for value in self.values("Environment") for word in WORD.findall(value)]
        in_files = SETTING.findall("\n".join(map(read_text, self.environment_files())))
        return [found[1] for found in map(VARIABLE.match, words) if found] + list(dict(in_files))


def drop_ins(service: str, folders: Sequence[str] = UNIT_FOLDERS) -> list[Data]:
    """The drop-ins of the service, as they are on the disk: they count from the next start."""
    parts = service.split("-")
    beginnings = ["-".join(parts[:count]) + "-" for count in range(len(parts) - 1, 0, -1)]
    own = [name + ".service.d" for name in (service, *beginnings)]
    places = [Path(folder, name) for folder in folders for name in own]
    places += [Path(folder, "service.d") for folder in folders]
    by_name: dict[str, Path] = {}
    for place in places:
        for path in place.glob("*.conf"):
            by_name.setdefault(path.name, path)
    return [_drop_in(str(path)) for name, path in sorted(by_name.items()) if name != FENCE]


def _drop_in(path: str) -> Data:
    """What it sets. Values may be secrets, so only those of User and Group are told."""
    file = UnitFiles({path: read_text(path)})
    last = {line.key: line.value for line in file.lines if line.key}
    return {
        "path": path,
        "sets": sorted(last),
        "environment": sorted(set(file.variables())),
        "user": last.get("User", ""),
        "group": last.get("Group", ""),
    }


def named_in(unit: str) -> dict[str, str]:
    """The keys of IN_UNIT that the text of a unit has."""
    found = {name: re.search(pattern, unit, re.M) for name, pattern in IN_UNIT.items()}
    return {name: os.path.normpath(match[1]) for name, match in found.items() if match}


def is_masked(service: str) -> bool:
    """Tell whether the unit is a link to /dev/null or an empty file, as systemd does."""
    unit = os.path.realpath(UNIT % service)
    return unit == os.devnull or (os.path.isfile(unit) and os.path.getsize(unit) == 0)


def starts_at_boot(service: str) -> bool:
    return os.path.exists(f"/etc/systemd/system/multi-user.target.wants/{service}.service")


def is_own(path: str) -> bool:
    return any(line.startswith(MARK) for line in read_text(path).splitlines())


def is_foreign(path: str) -> bool:
    """Whether there is a file that the collection has not written.

    An empty file has nothing to lose. A file that cannot be read may be anybody's.
    """
    return os.path.isfile(path) and os.path.getsize(path) > 0 and not is_own(path)


def foreign(own_unit: str, loaded_unit: str, toml: str) -> list[str]:
    """The unit and the configuration, if others have written them.

    ``loaded_unit``: where systemd has found the service, such as in /usr/lib. A unit of the
    collection would hide that one.
    """
    units = [path for path in [own_unit if os.path.exists(own_unit) else loaded_unit] if path]
    found = [path for path in units if is_foreign(path)]
    return found + ([toml] if is_foreign(toml) else [])
