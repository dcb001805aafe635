# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the host has that this runs on: cores, memory, load, room on its disks, Java."""

from __future__ import annotations

import math
import os
import re
import shutil
import time
from pathlib import Path
from typing import Any, Callable

from . import cgroups

# Where systemd looks for a command without a path.
COMMANDS = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
BUSY = 0.9  # more is critical (docs of the runbook: "Critical: scale immediately")
LONGEST = 15.0  # seconds for which busy processors are measured before they count as busy
DOUBTFUL = BUSY / 2  # with another member's load on top, this can refuse a change
SECOND_SAMPLE = 2.0  # seconds


def describe(pid: int, data_dir: str, cpu_seconds: float) -> dict[str, Any]:
    """Measure what the node with this process may use. The pid 0 stands for any service."""
    limit = _cpu_limit(pid)
    return {
        "cores": cores(pid),
        "cpu_limit": limit.cores if limit else None,
        "memory_mb": memory_mb(pid=pid),
        "available_mb": memory_mb("MemAvailable", pid),
        "load": round(os.getloadavg()[0], 2),
        "disk_mb": free_mb(data_dir),
        "cpu": cpu(cpu_seconds, limit),
    }


def cores(pid: int = 0) -> int:
    limit = _cpu_limit(pid)
    return math.ceil(limit.cores) if limit else _allowed_cores(pid)


def _cpu_limit(pid: int) -> cgroups.CpuLimit | None:
    limit = cgroups.cpu_limit(pid)
    return limit if limit and limit.cores < _allowed_cores(pid) else None


def _allowed_cores(pid: int) -> int:
    try:
        return len(os.sched_getaffinity(pid))
    except OSError:  # the process has just ended
        return len(os.sched_getaffinity(0))


def memory_mb(what: str = "MemTotal", pid: int = 0) -> int:
    """Read MemTotal or MemAvailable of the machine, or of a cgroup if that is less."""
    sizes = [_of_machine(what)]
    for limit in cgroups.memory_limits(pid):
        sizes.append(limit.total if what == "MemTotal" else limit.available)
    return min(sizes) // 2**20


def _of_machine(what: str) -> int:
    """Read a field of /proc/meminfo, in bytes."""
    found = re.search(rf"^{what}:\s+(\d+) kB", read_text("/proc/meminfo"), re.M)
    return int(found[1]) * 1024 if found else 0


def cpu(seconds: float, limit: cgroups.CpuLimit | None = None) -> float | None:
    """The part of the processors in use over ``seconds``; None for 0 seconds.

    Where they are busy, the look is repeated until one is not, for LONGEST seconds at most.
    """
    if not seconds:
        return None
    deadline = time.monotonic() + LONGEST
    used = _sample(seconds, limit)
    while used > BUSY and time.monotonic() < deadline:
        used = _sample(seconds, limit)
    if DOUBTFUL < used <= BUSY and seconds < SECOND_SAMPLE:
        return min(used, _sample(SECOND_SAMPLE, limit))
    return used


def _sample(seconds: float, limit: cgroups.CpuLimit | None) -> float:
    """Measure the used share of the machine, or of the limit if that is higher."""
    began = time.monotonic()
    busy, total = _ticks()
    of_group = limit.used_seconds() if limit else 0.0
    time.sleep(seconds)
    busy_now, total_now = _ticks()
    used = (busy_now - busy) / max(1, total_now - total)
    if limit:
        allowed_seconds = limit.cores * (time.monotonic() - began)
        used = max(used, (limit.used_seconds() - of_group) / allowed_seconds)
    return round(min(used, 1.0), 3)


def _ticks() -> tuple[int, int]:
    """(busy, all) since the host started."""
    ticks = [int(number) for number in read_text("/proc/stat").split(None, 9)[1:9]]
    return sum(ticks) - sum(ticks[3:5]), sum(ticks)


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
