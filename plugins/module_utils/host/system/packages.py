# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Upgrades the packages of this host with apt or dnf, in stages.

All that needs the network happens while the node still runs. Ansible's own modules do not fit:
``apt`` cannot download an upgrade in advance, and ``dnf`` does not run on RHEL 8 with a supported
ansible-core.
"""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from ...basics.errors import AetherError

Run = Callable[..., Any]  # run_command of Ansible's modules

ENVIRONMENT = {"LC_ALL": "C", "DEBIAN_FRONTEND": "noninteractive"}
LOCK_TIMEOUT = 60.0  # seconds for which the system's daily job may hold apt's locks
LOCK_PAUSE = 2.0
LONGEST_WAIT = 3600  # seconds for lists, a download, or the lock of dnf
TIMED_OUT = 124  # exit code of timeout(1)
SHOWN_LINES = 4
DNF_HAS_UPDATES = 100


class Outcome(NamedTuple):
    """How a command has ended."""

    code: int
    stdout: str
    stderr: str

    def require(self, command: str, codes: Collection[int] = (0,)) -> None:
        """Raise AetherError with the command's last lines, unless it ended with such a code."""
        if self.code == TIMED_OUT:
            raise AetherError(
                "packages",
                f"'{command}' has not finished within {LONGEST_WAIT} s. Check the host's access to"
                " its repositories, and whether another package manager runs there.",
            )
        if self.code not in codes:
            lines = (self.stderr.strip() or self.stdout.strip()).splitlines()
            reason = " ".join(lines[-SHOWN_LINES:]).rstrip(".") or f"exit code {self.code}"
            raise AetherError("packages", f"'{command}' failed: {reason}. Fix that on the host.")


def _outcome(run: Run, command: Sequence[str], installs: bool) -> Outcome:
    """Run a command with a time limit, unless it ``installs``: that could damage the host."""
    limit = [] if installs else ["timeout", str(LONGEST_WAIT)]
    return Outcome(*run([*limit, *command], environ_update=ENVIRONMENT))


@dataclass(frozen=True)
class Apt:
    """Runs apt-get. With ``scratch``, lists go to that folder and the host's own stay as they are.

    The methods raise AetherError.
    """

    run: Run
    scratch: str = ""

    def refresh(self) -> None:
        if self.scratch:
            os.makedirs(f"{self.scratch}/partial", exist_ok=True)
        # By default, a repository that does not answer is only worth a warning.
        self._apt_get("update", settings=["APT::Update::Error-Mode=any"])

    def has_updates(self) -> bool:
        """Whether an upgrade would do anything, such as finish one that has failed."""
        actions = self._apt_get("dist-upgrade", "--simulate")
        return bool(re.search(r"^(Inst|Conf|Remv) ", actions, re.M))

    def download(self) -> None:
        self._apt_get("check")  # fails if dpkg was interrupted or is in use
        self._apt_get("dist-upgrade", "--download-only")

    def upgrade(self) -> None:
        keep_edited_files = ["Dpkg::Options::=--force-confdef", "Dpkg::Options::=--force-confold"]
        self._apt_get("dist-upgrade", settings=keep_edited_files, installs=True)

    def _apt_get(self, *words: str, settings: Sequence[str] = (), installs: bool = False) -> str:
        command = ["apt-get", "--quiet", "--yes", *words]
        if self.scratch:
            no_caches = ["Dir::Cache::pkgcache=", "Dir::Cache::srcpkgcache="]
            settings = [*settings, *no_caches, f"Dir::State::Lists={self.scratch}"]
        for setting in settings:
            command += ["-o", setting]
        deadline = time.monotonic() + LOCK_TIMEOUT
        while True:
            outcome = _outcome(self.run, command, installs)
            if "Could not get lock" not in outcome.stderr or time.monotonic() > deadline:
                outcome.require(" ".join(["apt-get", *words]))
                return outcome.stdout
            time.sleep(LOCK_PAUSE)


@dataclass(frozen=True)
class Dnf:
    """Runs dnf, as ``Apt`` runs apt-get. ``releasever``: the release of the system to use."""

    run: Run
    scratch: str = ""
    releasever: str = ""

    def refresh(self) -> None:
        self._dnf("--refresh", "makecache").require("dnf makecache")

    def has_updates(self) -> bool:
        outcome = self._dnf("check-update")
        outcome.require("dnf check-update", (0, DNF_HAS_UPDATES))
        return outcome.code == DNF_HAS_UPDATES

    def download(self) -> None:
        self._dnf("upgrade", "--downloadonly").require("dnf upgrade --downloadonly")

    def upgrade(self) -> None:
        self._dnf("upgrade", installs=True).require("dnf upgrade")

    def requires_reboot(self) -> bool:
        """Ask needs-restarting. Its exit code for "yes" is also that of any error."""
        outcome = self._dnf("needs-restarting", "--reboothint")
        if outcome.code == 1 and re.search("Reboot is (probably )?required", outcome.stdout):
            return True
        if re.search("No such command|Unknown argument", outcome.stdout + outcome.stderr):
            raise AetherError(
                "packages",
                "dnf lacks the command needs-restarting. Install dnf-plugins-core (dnf5-plugins"
                " for dnf 5), or set aether_reboot to always or never.",
            )
        outcome.require("dnf needs-restarting")
        return False

    def _dnf(self, *words: str, installs: bool = False) -> Outcome:
        command = ["dnf", "--assumeyes"]
        if self.scratch:
            command.append(f"--setopt=cachedir={self.scratch}")
        if self.releasever:
            command.append(f"--releasever={self.releasever}")
        return _outcome(self.run, [*command, *words], installs)
