# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each folder of module_utils knows only those below it (docs/design.md)."""

from __future__ import annotations

import ast
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2] / "plugins" / "module_utils"
FLOORS = (
    "basics",
    "cluster",
    "api",
    "saving",
    "host",
    "operations",
    "generations",
)  # from the lowest


def imported(path):
    """The folders of module_utils from which a file imports."""
    here = path.relative_to(ROOT).parts[:-1]
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            names = [*here[: len(here) - node.level + 1], *(node.module or "").split(".")]
            yield names[0] or node.names[0].name


@pytest.mark.parametrize("floor", FLOORS)
def test_a_folder_knows_only_those_below_it(floor):
    files = sorted((ROOT / floor).rglob("*.py"))
    known = FLOORS[: FLOORS.index(floor) + 1]
    found = [(file.name, name) for file in files for name in imported(file)]
    assert found and [entry for entry in found if entry[1] not in known] == []


def test_every_file_has_a_folder():
    assert {path.name for path in ROOT.glob("*.py")} == {"__init__.py", "run_operation.py"}


def test_a_generation_knows_no_other_one():
    folders = [path for path in (ROOT / "generations").iterdir() if (path / "__init__.py").exists()]
    names = {folder.name for folder in folders}
    found = [
        (file.name, node.module)
        for folder in folders
        for file in folder.rglob("*.py")
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8")))
        if isinstance(node, ast.ImportFrom) and names & set((node.module or "").split("."))
    ]
    assert folders and found == []


def test_only_a_generation_knows_its_paths():
    """One file tells the releases apart by their paths."""
    files = [path for path in ROOT.rglob("*.py") if "generations" not in path.parts]
    found = [path.name for path in files if '"/api/' in path.read_text(encoding="utf-8")]
    assert found == ["node_release.py"]
