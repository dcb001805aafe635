# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The programs of Prometheus: this machine's, or from a package that is unpacked into .dev.

No package is installed, so this needs no root and starts no service. The package of conda-forge is
of no use, because it lacks promtool.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest
from hosts_rootfs import locked

FOLDER = Path(__file__).resolve().parents[2] / ".dev" / "prometheus"
LONGEST = 600  # seconds for one command
MISSING = (
    "{name} is not on this machine, and apt-get could not download it. Install the"
    " package prometheus, or put {name} on the PATH."
)


def program(name: str) -> str:
    """Return the path of ``prometheus`` or ``promtool``. Raises LookupError."""
    if found := shutil.which(name):
        return found
    with locked(FOLDER / "lock"):
        path = str(FOLDER / "debian" / "usr" / "bin" / name)
        if not _succeeds(path, "--version"):  # also after an interrupted download
            _from_debian(name)
        if _succeeds(path, "--version"):
            return path
    raise LookupError(MISSING.format(name=name))


def promtool_or_skip() -> str:
    """With AETHER_REQUIRE_PROMTOOL=1, as in .ci/run, a test without promtool fails instead."""
    try:
        return program("promtool")
    except LookupError as error:
        reason = str(error)
    if os.environ.get("AETHER_REQUIRE_PROMTOOL") == "1":
        pytest.fail(f"{reason} This run may not skip the tests of the alert rules.", pytrace=False)
    pytest.skip(reason)


def _from_debian(name: str) -> None:
    """Newer releases have a package promtool. In older ones it is part of prometheus."""
    with tempfile.TemporaryDirectory() as temporary:
        downloads = Path(temporary)
        (downloads / "partial").mkdir()
        # A fresh machine has no package lists, and only root may write the usual ones.
        own_lists = ["-o", f"Dir::State::Lists={downloads}", "-o", f"Dir::Cache={downloads}"]
        if not _download(name, downloads, []):
            _succeeds("apt-get", *own_lists, "-o", "Acquire::Retries=0", "update")
            _download(name, downloads, own_lists)
        for package in downloads.glob("*.deb"):
            _succeeds("dpkg", "--extract", str(package), str(FOLDER / "debian"))


def _download(name: str, folder: Path, options: list[str]) -> bool:
    packages = dict.fromkeys((name, "prometheus"))
    return any(_succeeds("apt-get", *options, "download", each, cwd=folder) for each in packages)


def _succeeds(*command: str, cwd: Path | None = None) -> bool:
    try:
        done = subprocess.run(command, cwd=cwd, capture_output=True, timeout=LONGEST)
    except (OSError, subprocess.TimeoutExpired):
        return False
    return done.returncode == 0
