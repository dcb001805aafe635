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

SHELLS = ("sh", "ash", "bash", "dash", "ksh", "zsh")
# What a node's arguments or its environment have, and those of other programs in Java do not.
OF_A_NODE = re.compile(r"--peers=|CLUSTER_PEERS=|.*aether-node[^/=]*\.jar$")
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
    def identity(self) -> str:
        """PID:START, which no later process has. Empty if the process has ended."""
        return "".join("%d:%s" % (self.pid, start) for start in self.status[19:20])

    @property
    def started(self) -> float:
        """When it began, in seconds since 1970."""
        since_boot = int(self.status[19]) / os.sysconf("SC_CLK_TCK")
        return time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + since_boot

    @property
    def name(self) -> str:
        return self.read("comm").strip()

    @property
    def parent(self) -> Process:
        return Process(int(self.status[1]))

    @property
    def command(self) -> list[str]:
        line = self.read("cmdline")
        return line.removesuffix("\0").split("\0") if line else []

    @property
    def environment(self) -> dict[str, str]:
        entries = (entry.partition("=") for entry in self.read("environ").split("\0"))
        return {name: value for name, equals, value in entries if equals}

    @property
    def folder(self) -> str:
        """Where its relative paths begin."""
        return os.readlink("/proc/%d/cwd" % self.pid)

    @property
    def owner(self) -> tuple[int, int]:
        """The numbers of its user and its group."""
        return int(self.field("Uid")), int(self.field("Gid"))

    @property
    def units(self) -> list[str]:
        """All services above it, also those of users. The innermost is last."""
        return re.findall(r"/([^/\n]+\.service)", self.read("cgroup"))

    @property
    def service(self) -> str:
        """The service of systemd in whose control group it is. Empty without one."""
        found = re.search(r"/system\.slice/(?:.*/)?([^/\n]+)\.service$", self.read("cgroup"), re.M)
        return found[1] if found else ""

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

    def written_files(self) -> Iterator[str]:
        """The files that it has opened for writing."""
        for at, target in self.opened():
            number = os.path.basename(at)
            flags = self.field("flags", "fdinfo/" + number)
            writes = flags and int(flags, 8) & (os.O_WRONLY | os.O_RDWR)
            if writes and int(number) > 2 and os.path.isfile(target):
                yield target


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


def nodes() -> list[Process]:
    """Those in containers are left out: their paths are not those of this host."""
    found, own = [], os.readlink("/proc/self/ns/pid")
    for process in processes():
        with suppress(OSError):  # it has ended meanwhile
            if process.name == "java" and os.readlink("/proc/%d/ns/pid" % process.pid) == own:
                words = [*process.command, *process.read("environ").split("\0")]
                found += [process] if any(map(OF_A_NODE.match, words)) else []
    return found
