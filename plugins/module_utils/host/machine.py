# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the host has that this runs on: cores, memory, load, room on its disks, Java."""

from __future__ import annotations

import os
import re
import shutil
import time
from pathlib import Path
from typing import Any, Callable

# Where systemd looks for a command without a path.
COMMANDS = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
BUSY = 0.9  # more is critical (docs of the runbook: "Critical: scale immediately")
LONGEST = 15.0  # seconds for which busy processors are measured before they count as busy


def cores() -> int:
    return len(os.sched_getaffinity(0))


def memory_mb(what: str = "MemTotal") -> int:
    """``what``: a line of /proc/meminfo."""
    found = re.search(r"^%s:\s+(\d+) kB" % what, read_text("/proc/meminfo"), re.M)
    return int(found[1]) // 1024 if found else 0


def cpu(seconds: float) -> float | None:
    """The part of the processors in use over ``seconds``; None for 0 seconds.

    Where they are busy, the look is repeated until one is not, for LONGEST seconds at most.
    """

    def ticks() -> tuple[int, int]:
        """(busy, all) since the host started."""
        found = [int(number) for number in read_text("/proc/stat").split(None, 9)[1:9]]
        return sum(found) - sum(found[3:5]), sum(found)

    used, deadline = None, time.monotonic() + max(seconds, LONGEST)
    while seconds and (used is None or used > BUSY and time.monotonic() < deadline):
        busy, total = ticks()
        time.sleep(seconds)
        busy_now, total_now = ticks()
        used = round((busy_now - busy) / max(1, total_now - total), 3)
    return used


def releases(folder: str) -> list[str]:
    """Names of the releases in the folder of the installation, newest first."""
    jars = Path(folder, "releases").glob("*/aether-node.jar")
    return [jar.parent.name for jar in sorted(jars, key=os.path.getctime, reverse=True)]


def existing(path: str) -> str:
    """The folder, or of those above it the first that is there."""
    while not os.path.isdir(path):
        path = os.path.dirname(path)
    return path


def free_mb(path: str) -> int:
    """What is free on the disk of a folder."""
    return shutil.disk_usage(existing(path)).free // 2**20


def java_version(run: Callable[..., Any], command: str) -> int:
    """Java's major version, 0 without one. ``run``: run_command of Ansible's modules."""
    path = shutil.which(command, path=COMMANDS)  # as the service finds it
    if path is None:
        return 0
    # Every JDK has this file. The command would start a virtual machine.
    told = read_text(str(Path(path).resolve().parent.parent / "release"))
    found = re.search(r'^JAVA_VERSION="(?:1\.)?(\d+)', told, re.M)
    found = found or re.search(r'version "(?:1\.)?(\d+)', "".join(run([path, "-version"])[1:]))
    return int(found[1]) if found else 0


def read_text(path: str) -> str:
    """Empty when it cannot be read."""
    try:
        return Path(path).read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""


def boot_id() -> str:
    """Tell a running system from its clones, and from other containers on its kernel."""
    network = os.path.basename(os.path.realpath("/proc/self/ns/net"))
    return f"{read_text('/proc/sys/kernel/random/boot_id').strip()} {network}"
