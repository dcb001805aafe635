# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tries whether this machine allows sandbox hosts. As a program, it ends with 0 if it does.

The user id does not tell: root in a container may make neither namespaces nor cgroups.
"""

from __future__ import annotations

import functools
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

UNSHARE = ("unshare", "--net", "--pid", "--uts", "--ipc", "--cgroup", "--fork", "--mount-proc")
SIOCBRADDBR = 0x89A0  # adds a bridge; the program ip may not be installed yet
ADD_BRIDGE = f"import fcntl, socket; fcntl.ioctl(socket.socket(), {SIOCBRADDBR}, b'trial\\0')"
IP_FORWARD = Path("/proc/sys/net/ipv4/ip_forward")


@functools.cache
def missing_privilege() -> str:
    """Return what sandbox hosts need and this process lacks, or an empty text."""
    if not shutil.which("unshare"):
        return "Linux with the program unshare"
    if not _runs_in_namespaces("true"):
        return "root with CAP_SYS_ADMIN, for namespaces"
    if not _runs_in_namespaces(sys.executable, "-IS", "-c", ADD_BRIDGE):
        return "root with CAP_NET_ADMIN, for a network bridge"
    if not os.access(IP_FORWARD, os.W_OK):
        return "a writable /proc/sys/net"
    if not _can_make_cgroup():
        return "a writable cgroup2 file system of Linux 5.14 or newer"
    return ""


def cgroup_root() -> Path:
    """Return where cgroup2 is mounted, alone or beside version 1."""
    for line in Path("/proc/mounts").read_text(encoding="utf-8").splitlines():
        _source, target, kind = line.split()[:3]
        if kind == "cgroup2":
            return Path(target)
    raise FileNotFoundError("cgroup2 is not mounted")


def _runs_in_namespaces(*command: str) -> bool:
    """The namespaces end with the command, so nothing stays behind."""
    return subprocess.run([*UNSHARE, *command], capture_output=True).returncode == 0


def _can_make_cgroup() -> bool:
    try:
        group = Path(tempfile.mkdtemp(prefix="aether-trial-", dir=cgroup_root()))
    except OSError:
        return False
    can_kill = (group / "cgroup.kill").exists()
    group.rmdir()
    return can_kill


if __name__ == "__main__":
    sys.exit(1 if missing_privilege() else 0)
