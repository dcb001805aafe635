# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collects the Python files of a program that runs on hosts."""

from __future__ import annotations

import re
from collections.abc import Iterator
from importlib.util import resolve_name
from pathlib import Path, PurePosixPath

from ..inventory.paths import ROOT

SHARED = ROOT / "plugins" / "module_utils"
IMPORT = re.compile(r"^ *from ([\w.]+) import (\([^)]*\)|.*)", re.M)


def program_files(program: Path) -> dict[str, str]:
    """The folder of the program, and what it imports of module_utils, as ``aether``.

    No more than that: ansible-core searches each character of a module's options for secrets.
    The folders below ``aether`` go without their ``__init__.py``. An earlier release may write
    a file with the name of such a folder, and its program must then find that file.
    """
    own = {str(path.relative_to(program.parent)): path for path in program.parent.rglob("*.py")}
    files = {"aether/%s" % path.relative_to(SHARED): path for path in SHARED.rglob("*.py")} | own
    texts: dict[str, str] = {}
    waiting = [*own, "aether/__init__.py"]
    for name in waiting:  # grows by what each file imports
        if name in files and name not in texts:
            texts[name] = files[name].read_text(encoding="utf-8")
            waiting += _imported(name, texts[name])
    return dict(sorted(texts.items()))


def _imported(name: str, text: str) -> Iterator[str]:
    """Paths of the files that a file may import. ``name``: its own path."""
    folder = ".".join(PurePosixPath(name).parts[:-1])
    for module, names in IMPORT.findall(text):
        package = resolve_name(module, folder).replace(".", "/")
        yield "%s.py" % package
        yield from ("%s/%s.py" % (package, n) for n in re.findall(r"\w+", names))
