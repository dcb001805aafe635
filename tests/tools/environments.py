# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Environments beside the one that tests run in, made when they are first asked for and kept in .dev/gates."""

from __future__ import annotations

import functools
import glob
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "sandbox"))
from hosts_rootfs import locked  # noqa: E402

GATES = ROOT / ".dev" / "gates"
# The oldest and the newest core, each with the oldest and the newest Python that it is tried with.
CORES = {
    "2.18": ("2.18.0", "3.11", "3.13"),
    "2.22": ("2.22.0", "3.13", "3.13"),
}
# The newest Python that a core supports, where that is newer than the one it is tested with.
LAST_PYTHON = {"2.22": "3.15"}
# Of one library ansible-test wants a commit from elsewhere; the release of that name does as well.
FROM_ELSEWHERE = re.compile(r"^([\w-]+) @ https:\S+", re.M)


class Environment:
    """A virtual environment with its programs. ``requirements``: what pip is given, ``python``: whose environment; another list makes it anew."""

    def __init__(self, name: str, requirements, python: str = sys.executable):
        self.path = GATES / name
        with locked(GATES / (name + ".lock")):
            self._provide(requirements, python)

    def _provide(self, requirements, python: str) -> None:
        stamp, wanted = self.path / ".requirements", "\n".join([python, *requirements])
        if not stamp.exists() or stamp.read_text(encoding="utf-8") != wanted:
            subprocess.run([python, "-m", "venv", "--clear", str(self.path)], check=True)
            subprocess.run([str(self.path / "bin" / "pip"), "install", "--quiet", "--disable-pip-version-check", *requirements], check=True)
            for file in self.path.glob("lib/python*/site-packages/ansible_test/_data/requirements/*.txt"):
                file.write_text(FROM_ELSEWHERE.sub(r"\1", file.read_text(encoding="utf-8")), encoding="utf-8")
            stamp.write_text(wanted, encoding="utf-8")

    def run(self, *words: str, cwd=ROOT, **environ):
        """(exit code, everything it printed)."""
        environment = dict(os.environ, PATH="%s:%s" % (self.path / "bin", os.environ["PATH"]), ANSIBLE_NOCOLOR="1", NO_COLOR="1", LC_ALL="C.UTF-8", **environ)
        environment.pop("ANSIBLE_CONFIG", None)
        done = subprocess.run(words, cwd=cwd, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        return done.returncode, done.stdout


@functools.cache
def find_python(version: str) -> str | None:
    """Path of a Python ``version`` with venv: the system's, one of pyenv, on PATH, or this one."""
    name = "python" + version
    pyenv = os.environ.get("PYENV_ROOT", os.path.expanduser("~/.pyenv"))
    candidates = [
        shutil.which(name, path="/usr/bin"),  # built with optimizations, so plays run faster
        *sorted(glob.glob(f"{pyenv}/versions/{version}.*/bin/python")),
        shutil.which(name),
        shutil.which(name, path=Path(sys.executable).parent),
    ]
    for candidate in filter(None, candidates):
        probe = subprocess.run([candidate, "-c", "import ensurepip, venv"], capture_output=True)
        if probe.returncode == 0:
            return candidate
    return None


def python(version: str) -> str:
    """Path of a Python ``version``. Skips the test if this machine has none."""
    return find_python(version) or pytest.skip(f"needs Python {version}")


def python_for(core_version: str) -> str:
    """The oldest Python on this machine that a core supports; without one, its oldest of all."""
    _release, first, last = CORES[core_version]
    last = LAST_PYTHON.get(core_version, last)
    minors = range(int(first.split(".")[1]), int(last.split(".")[1]) + 1)
    return next((f"3.{minor}" for minor in minors if find_python(f"3.{minor}")), first)


def oldest_core() -> str:
    """The oldest core that a Python on this machine can run."""
    return next(version for version in CORES if find_python(python_for(version)))


def requirements(path):
    return [line for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]


def core(version: str, release: str = "") -> Environment:
    """``release``: of Python, by default the oldest on this machine that this core supports."""
    release = release or python_for(version)
    # 2.18.20 shows a deprecation for its own task that validates a role's arguments, and the
    # tests take each deprecation for one of ours.
    wanted = f"ansible-core~={CORES[version][0]},!=2.18.20"
    return Environment("core-%s-python-%s" % (version, release), [wanted, *requirements(ROOT / "requirements.txt")], python(release))


def tools() -> Environment:
    """What builds the documentation and asks the gates."""
    return Environment("tools", requirements(ROOT / "tests" / "ecosystem" / "requirements.txt"))
