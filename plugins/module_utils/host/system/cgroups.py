# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits that control groups set for a process: of its service, a slice, or a container."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

PROC = Path("/proc")
MOUNT = Path("/sys/fs/cgroup")
MEMORY_LIMITS = ("memory.max", "memory.limit_in_bytes", "memory.high")
FILE_PAGES = ("active_file", "inactive_file")


@dataclass(frozen=True)
class CpuLimit:
    cores: float
    group: Path

    def used_seconds(self) -> float:
        """Read the processor time of all processes that share this limit."""
        nanoseconds = _number(self.group / "cpuacct.usage")  # version 1
        if nanoseconds is not None:
            return nanoseconds / 1e9
        return _statistics(self.group / "cpu.stat").get("usage_usec", 0) / 1e6


@dataclass(frozen=True)
class MemoryLimit:
    """In bytes."""

    total: int
    available: int


def cpu_limit(pid: int, unit: str = "") -> CpuLimit | None:
    """Find the smallest quota above a process, or with the pid 0 above a unit in system.slice."""
    limits = []
    for group in _groups(pid, "cpu", unit):
        quota = _number(group / "cpu.max") or _number(group / "cpu.cfs_quota_us")
        period = _number(group / "cpu.max", 1) or _number(group / "cpu.cfs_period_us")
        if quota and period:
            limits.append(CpuLimit(quota / period, group))
    return min(limits, key=lambda limit: limit.cores, default=None)


def memory_limits(pid: int) -> Iterator[MemoryLimit]:
    """List the limits above a process. As in MemAvailable, cached files count as available."""
    for group in _groups(pid, "memory"):
        total = _smallest(group, MEMORY_LIMITS)
        if total:
            used = _number(group / "memory.current") or _number(group / "memory.usage_in_bytes")
            statistics = _statistics(group / "memory.stat")
            cached = sum(
                statistics.get(f"total_{name}", statistics.get(name, 0)) for name in FILE_PAGES
            )
            yield MemoryLimit(total, max(total - (used or 0) + cached, 0))


def _smallest(group: Path, names: Iterable[str]) -> int:
    """Read the smallest of these limits. 0 if the group has none."""
    return min(filter(None, (_number(group / name) for name in names)), default=0)


def _groups(pid: int, controller: str, unit: str = "") -> Iterator[Path]:
    """List the folders of a process's group and of those above it, in both versions of cgroups.

    For the pid 0, those above every service. The limits of Ansible's login session do not count.
    """
    entries = _words(PROC / str(pid) / "cgroup") if pid else []
    for entry in entries or [f"0::/system.slice/{unit}", f"1:{controller}:/system.slice/{unit}"]:
        controllers, _colon, path = entry.partition(":")[2].partition(":")
        if not controllers or controller in controllers.split(","):
            mount = MOUNT / controller if controllers else MOUNT
            own = PurePosixPath(path.lstrip("/"))
            yield from (mount / group for group in (own, *own.parents))


def _number(path: Path, position: int = 0) -> int | None:
    """None for a missing file, and for "max" or -1, which mean no limit."""
    words = _words(path)[position:]
    return int(words[0]) if words and words[0].isdigit() else None


def _statistics(path: Path) -> dict[str, int]:
    words = _words(path)
    return {name: int(value) for name, value in zip(words[::2], words[1::2]) if value.isdigit()}


def _words(path: Path) -> list[str]:
    try:
        return path.read_text(encoding="utf-8", errors="replace").split()
    except OSError:
        return []
