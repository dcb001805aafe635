# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether this host needs a reboot, and whether one would end the play itself."""

from __future__ import annotations

import os
from contextlib import suppress
from glob import glob

from .machine import read_text
from .process import Process, processes

FLAG = "/run/reboot-required"
KERNELS = "/boot/vmlinu[xz]-*"
BOOT_ID = "/proc/sys/kernel/random/boot_id"


def debian_requires_reboot() -> bool:
    """Whether a package has asked for it, or a kernel was installed since the boot.

    Debian's kernels set the flag only where unattended-upgrades is installed. Their time of
    modification is that of the build, so the time of the inode counts.
    """
    booted = Process(1).started
    has_new_kernel = any(os.lstat(kernel).st_ctime > booted for kernel in glob(KERNELS))
    return has_new_kernel or os.path.exists(FLAG)


def place_of(pid: int) -> str:
    """Name the running kernel and the container of a process. Empty if that is unknown."""
    with suppress(OSError):
        namespace = os.readlink(f"/proc/{pid}/ns/pid")
        return f"{read_text(BOOT_ID).strip()} {namespace}"
    return ""


def contains(place: str) -> bool:
    """Whether that result of ``place_of`` is this host, or a container on it."""
    return bool(place) and any(place_of(process.pid) == place for process in processes())
