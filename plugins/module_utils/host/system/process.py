# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the processes of this host, and finds those of nodes."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from .machine import read_text

DELETED = " (deleted)"


@dataclass(frozen=True)
class Process:
    pid: int

    def read(self, name: str) -> str:
        return read_text("/proc/%d/%s" % (self.pid, name))

    def field(self, name: str, file: str = "status") -> str:
        """The first word after ``name:``. Empty if the process has ended."""
        return "".join(re.findall(r"^%s:\s+(\S+)" % name, self.read(file), re.M))

    @property
    def status(self) -> list[str]:
        """The fields of /proc/PID/stat after the name. Empty if the process has ended."""
        fields = self.read("stat").rpartition(")")[2].split()
        return [] if fields[:1] == ["Z"] else fields

    @property
    def started(self) -> float:
        """When it began, in seconds since 1970."""
        since_boot = int(self.status[19]) / os.sysconf("SC_CLK_TCK")
        return time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + since_boot

    @property
    def name(self) -> str:
        return self.read("comm").strip()

    @property
    def command(self) -> list[str]:
        line = self.read("cmdline")
        return line.removesuffix("\0").split("\0") if line else []

    @property
    def environment(self) -> dict[str, str]:
        entries = (entry.partition("=") for entry in self.read("environ").split("\0"))
        return {name: value for name, equals, value in entries if equals}

    @property
    def units(self) -> list[str]:
        """All services above it, also those of users. The innermost is last."""
        return re.findall(r"/([^/\n]+\.service)", self.read("cgroup"))

    def opened(self) -> Iterator[tuple[str, str]]:
        """(path in /proc, target) of what it has open. Nothing if it has ended."""
        with suppress(OSError):
            for entry in os.scandir("/proc/%d/fd" % self.pid):
                with suppress(OSError):  # closed meanwhile
                    yield entry.path, os.readlink(entry.path)

    def open_file(self, *paths: str) -> tuple[str, str]:
        """The same of a file with such a name, else empty. Its path may lead elsewhere by now."""
        names = tuple("/" + os.path.basename(path) for path in paths if path)
        files = (file for file in self.opened() if file[1].removesuffix(DELETED).endswith(names))
        return next(files, ("", ""))


def management_port_in(command: Sequence[str]) -> int | None:
    """Return the port that a node's arguments name. None if they name none."""
    found = re.search(r" --management-port=(\d+)", " ".join(command))
    return int(found[1]) if found else None


def jar_in(command: Sequence[str]) -> str:
    """Return the JAR after -jar, or else the beginning of the class path."""
    following = dict(zip(command, command[1:]))
    return following.get("-jar") or following.get("-cp", "").partition(":")[0]


def config_in(command: Sequence[str]) -> str:
    return next((word.partition("=")[2] for word in command if word.startswith("--config=")), "")


def processes() -> list[Process]:
    return [Process(int(name)) for name in os.listdir("/proc") if name.isdigit()]
