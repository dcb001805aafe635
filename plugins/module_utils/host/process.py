# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the processes of nodes on this host, whoever has started them, and ends one."""

from __future__ import annotations

import os
import re
import signal
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .machine import read_text
from .service import opened

SHELLS = ("sh", "ash", "bash", "dash", "ksh", "zsh")
# What a node's arguments or its environment have, and those of other programs in Java do not.
OF_A_NODE = re.compile(r"--peers=|CLUSTER_PEERS=|.*aether-node[^/=]*\.jar$")
KILL_AFTER = 30.0  # seconds; a node stops within 4 (docs/product.md 1)


@dataclass(frozen=True)
class Process:
    pid: int

    def read(self, name: str) -> str:
        return read_text("/proc/%d/%s" % (self.pid, name))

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
        return self.read("cmdline").removesuffix("\0").split("\0")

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
        found: Mapping[str, str] = dict(re.findall(r"^(.id):\s+(\d+)", self.read("status"), re.M))
        return int(found["Uid"]), int(found["Gid"])

    @property
    def service(self) -> str:
        """The service of systemd in whose control group it is. Empty without one."""
        found = re.search(r"/system\.slice/(?:.*/)?([^/\n]+)\.service$", self.read("cgroup"), re.M)
        return found[1] if found else ""

    def open_file(self, path: str) -> str:
        """Where to read the file that it has opened as ``path``, also if that was replaced."""
        names = (os.path.basename(path), os.path.basename(os.path.realpath(path)))
        files = [(at, target.removesuffix(" (deleted)")) for at, target in opened(str(self.pid))]
        return next((at for at, target in files if os.path.basename(target) in names), "")

    def written_files(self) -> Iterator[str]:
        """The files that it has opened for writing."""
        for at, target in opened(str(self.pid)):
            number = os.path.basename(at)
            flags = re.search(r"^flags:\s+(\d+)", self.read("fdinfo/" + number), re.M)
            writes = flags and int(flags[1], 8) & (os.O_WRONLY | os.O_RDWR)
            if writes and int(number) > 2 and os.path.isfile(target):
                yield target


def nodes() -> list[Process]:
    """Those in containers are left out: their paths are not those of this host."""
    found, own = [], os.readlink("/proc/self/ns/pid")
    for folder in Path("/proc").glob("[0-9]*"):
        process = Process(int(folder.name))
        with suppress(OSError):  # it has ended meanwhile
            if process.name == "java" and os.readlink(folder / "ns/pid") == own:
                words = [*process.command, *process.read("environ").split("\0")]
                found += [process] if any(map(OF_A_NODE.match, words)) else []
    return found


def end(identity: str) -> None:
    """End the process with this identity as systemd would, if it still runs."""
    process = Process(int(identity.partition(":")[0]))
    for number in (signal.SIGTERM, signal.SIGKILL):
        deadline = time.monotonic() + KILL_AFTER
        if process.identity == identity:
            with suppress(ProcessLookupError):
                os.kill(process.pid, number)
        while process.identity == identity and time.monotonic() < deadline:
            time.sleep(0.1)
