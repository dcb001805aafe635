# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where this host has the Java of a node and the Python of a keeper, and what it could install."""

from __future__ import annotations

import os
import pwd
import re
import shutil
import stat
import sys
import time
from glob import glob
from pathlib import Path
from typing import Any, Callable

from .machine import java_version, read_text
from .systemd import PLAIN

Run = Callable[..., Any]  # run_command of Ansible's modules

JAVA, JAVA_VERSION, PYTHON = "java", 25, "/usr/bin/python3"
# Where packages put a JDK, and where people unpack one.
JDKS = (
    "/usr/lib/jvm/*",
    "/usr/lib64/jvm/*",
    "/usr/java/*",
    "/usr/local/*",
    "/opt/*",
    "/opt/java/*",
)
OLDEST_PYTHON = 9  # 3.9
OLDEST_SYSTEMD = 247  # the first with all settings of the units; ProtectProc came last
APT_LISTS = "/var/lib/apt/lists"
OS_RELEASE = "/etc/os-release"
FRESH = 86400  # seconds for which a list of packages tells what a system has
FIRST_WITH_JAVA = 13  # of Debian, for JAVA_VERSION


def find_java(run: Run, command: str, least: int = JAVA_VERSION) -> tuple[str, int]:
    """(the command for a node, its major version). Another command than ``java`` stays as it is.

    Of several that are new enough, the oldest counts, by its shortest path. So the next Java does
    not change a node, and the path is one that an update of the package keeps.
    """
    version = java_version(run, command)
    if command != JAVA or version >= least:
        return command, version
    paths = [path for folder in JDKS for path in glob(folder + "/bin/java") if _is_safe(path)]
    found = sorted((java_version(run, path), len(path), path) for path in paths)
    suitable = ((path, its) for its, _length, path in found if its >= least)
    return next(suitable, (command, version))


def _is_safe(java: str) -> bool:
    """It is a JDK that a unit can name, and that no other user can replace.

    An archive that root has unpacked may have the id of a user that does not exist here.
    """
    real = Path(java).resolve()
    if not (PLAIN.fullmatch(java) and real.exists() and (real.parents[1] / "release").exists()):
        return False
    others = {user.pw_uid for user in pwd.getpwall()} - {0, os.geteuid()}
    places = map(os.stat, (real, real.parent, real.parents[1]))
    return not any(place.st_uid in others or place.st_mode & stat.S_IWOTH for place in places)


def find_python(run: Run) -> str:
    """That of the system, or else the one that Ansible uses. SUSE 15 and Red Hat 8 have 3.6."""
    named = re.search(r"python3\.(\d+)", os.path.realpath(PYTHON))
    if os.path.exists(PYTHON):
        minor = named or re.search(r" 3\.(\d+)", run([PYTHON, "--version"])[1])
        if minor and int(minor[1]) >= OLDEST_PYTHON:
            return PYTHON
    return sys.executable if PLAIN.fullmatch(sys.executable) else PYTHON


def old_systemd(run: Run) -> str:
    """A sentence if the host's systemd is too old, else empty."""
    found = re.match(r"systemd (\d+)", run(["systemctl", "--version"])[1])
    if not found or int(found[1]) >= OLDEST_SYSTEMD:
        return ""
    return "The host has systemd %s, and the oldest supported is %d." % (found[1], OLDEST_SYSTEMD)


def lacks_package(run: Run, package: str) -> bool:
    """Whether it is certain that the host cannot install this package of Java. Changes nothing."""
    if not shutil.which("apt-cache"):
        return False
    in_memory = ["-o", "Dir::Cache::pkgcache=", "-o", "Dir::Cache::srcpkgcache="]
    told = run(["apt-cache", *in_memory, "policy", package], environ_update={"LC_ALL": "C"})[1]
    if re.search(r"Candidate: \d", told):
        return False
    is_fresh = glob(APT_LISTS + "/*Release") and time.time() - os.path.getmtime(APT_LISTS) < FRESH
    system = dict(re.findall(r'^(\w+)="?([^"\n]*)', read_text(OS_RELEASE), re.M))
    is_older = system.get("ID") == "debian" and int(system.get("VERSION_ID", 99)) < FIRST_WITH_JAVA
    return bool(is_fresh or is_older and package.startswith("openjdk-%d-" % JAVA_VERSION))
