# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keeper and the exporter, laid out as on a host."""

from __future__ import annotations

import compileall
import functools
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    program_files,
)

ROLES = Path(__file__).resolve().parents[3] / "roles"


def lay_out(folder, role, program):
    """The path of the program in ``folder``."""
    for name, content in program_files(ROLES / role / "files" / program).items():
        path = Path(folder) / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content, encoding="utf-8")
    return Path(folder) / program


def lay_out_compiled(folder, role, program):
    """The same with Python's compiled files, which each test process makes only once."""
    shutil.copytree(_compiled(role, program).name, folder, dirs_exist_ok=True)


@functools.cache
def _compiled(role, program):
    folder = tempfile.TemporaryDirectory()
    lay_out(folder.name, role, program)
    compileall.compile_dir(folder.name, quiet=1)
    return folder


def imported(folder, program):
    """Top names of all modules that the program imports there."""
    code = "import sys; sys.path.insert(0, %r); import %s; print(*sys.modules)"
    words = [sys.executable, "-I", "-c", code % (str(folder), program)]
    done = subprocess.run(words, capture_output=True, text=True, check=True)
    return {name.partition(".")[0] for name in done.stdout.split()}
