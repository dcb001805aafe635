# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the commands in bin/ get their environment, and what they say when they cannot."""

from __future__ import annotations

import fcntl
import os
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
# The newest Python of all. It makes an environment of itself, and its pip reaches no index.
PYTHON = """#!/bin/sh
case "$1 $2" in
  *find_spec*) echo "1 99 $0" ;;
  "-m venv") mkdir -p "$3/bin" && cp "$0" "$3/bin/python" && cp "$0" "$3/bin/pip" ;;
  "-m pip") exit 1 ;;
esac
"""
REQUIREMENTS = ("requirements.txt", "tests/requirements.txt")


@pytest.fixture
def clone(tmp_path):
    """A clone with a finished but outdated environment, which has a file named "old"."""
    for name in ("bin/_env", "bin/docs", *REQUIREMENTS):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    python = tmp_path / "python3"
    python.write_text(PYTHON)
    python.chmod(0o755)
    venv = tmp_path / ".dev/venv"
    subprocess.run([python, "-m", "venv", venv], check=True)
    (venv / ".requirements").write_text("of an earlier version\n")
    (venv / "old").touch()
    return tmp_path


def last_words(clone):
    settings = {"PATH": f"{clone}:/usr/bin:/bin"}
    done = subprocess.run([clone / "bin/docs", "-x"], env=settings, capture_output=True, text=True)
    assert done.returncode == 1, done.stderr
    return done.stderr.splitlines()[-1]


def test_without_the_package_index_it_says_how_to_continue(clone):
    message = last_words(clone)
    assert message.startswith("docs: the Python packages of tests/requirements.txt")
    assert message.endswith("'PIP_INDEX_URL=URL bin/docs -x'.")
    assert (clone / ".dev/venv/old").exists()


@pytest.mark.parametrize("missing", [".requirements", "bin/pip"])
def test_an_unfinished_environment_is_rebuilt(clone, missing):
    (clone / ".dev/venv" / missing).unlink()
    assert last_words(clone).startswith("docs: the Python packages of tests/requirements.txt")
    assert not (clone / ".dev/venv/old").exists()


@pytest.mark.skipif(not shutil.which("flock"), reason="needs the program flock")
def test_a_second_command_waits_for_the_environment_of_the_first(clone):
    stamp = clone / ".dev/venv/.requirements"
    unfinished = stamp.rename(clone / "stamp")
    settings = {"PATH": f"{clone}:/usr/bin:/bin"}
    with (clone / ".dev/lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        second = subprocess.Popen([clone / "bin/docs"], env=settings, stderr=subprocess.PIPE)
        assert b"waiting for another command" in second.stderr.readline()
        unfinished.rename(stamp)
    assert b"could not be installed" in second.communicate()[1]
    assert (clone / ".dev/venv/old").exists()


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root, to act for another user")
def test_after_sudo_the_environment_belongs_to_the_owner_of_the_clone(clone):
    os.chown(clone, 4321, 4321)
    (clone / ".dev/link").symlink_to(clone / "python3")
    last_words(clone)
    assert {path.lstat().st_uid for path in (clone / ".dev").iterdir()} == {4321}
    assert (clone / ".dev/venv/old").stat().st_uid == 4321
    assert (clone / "python3").stat().st_uid == 0
