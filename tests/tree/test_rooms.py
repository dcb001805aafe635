# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each folder of the source knows only those below it, and tests have one layout."""

from __future__ import annotations

import ast
import re
from importlib.util import resolve_name
from pathlib import Path

import pytest

PROJECT = Path(__file__).resolve().parents[2]
ROOT = PROJECT / "plugins" / "module_utils"
FLOORS = (
    "basics",
    "cluster",
    "archive",
    "api",
    "saving",
    "host",
    "operations",
)  # from the lowest

# The folders of each, from the lowest. Those of one floor do not know each other. The files
# beside the folders may know all of them.
ROOMS = {
    "host": (
        {"system"},
        {"notes"},
        {"config"},
        {"jars", "states", "firewall"},
        {"installed"},
        {"preflight", "uninstall"},
    ),
}
MOST_FILES = 20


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


def rooms_imported(path, house):
    """The folders and files directly in ``house`` from which a file imports."""
    package = ".".join(["module_utils", *path.relative_to(ROOT).parts[:-1]])
    prefix = f"module_utils.{house.replace('/', '.')}."
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            module = resolve_name("." * node.level + (node.module or ""), package)
            for name in (f"{module}.{alias.name}" for alias in node.names):
                if name.startswith(prefix):
                    yield name.removeprefix(prefix).partition(".")[0]


@pytest.mark.parametrize("house", ROOMS)
def test_a_room_knows_only_those_below_it(house):
    below = set()
    wrong = []
    for floor in ROOMS[house]:
        for room in floor:
            for file in (ROOT / house / room).glob("*.py"):
                unknown = set(rooms_imported(file, house)) - below - {room}
                wrong += [f"{room}/{file.name} imports from {name}" for name in unknown]
        below |= floor
    assert wrong == []
    assert below == {file.parent.name for file in (ROOT / house).glob("*/*.py")}


@pytest.mark.parametrize("house", ROOMS)
def test_a_room_is_small_and_says_what_belongs_there(house):
    rooms = [ROOT / house / room for floor in ROOMS[house] for room in floor]
    for folder in [ROOT / house, *rooms]:
        assert len(list(folder.glob("*.py"))) <= MOST_FILES, folder
        assert ast.get_docstring(ast.parse((folder / "__init__.py").read_text("utf-8"))), folder


def test_unit_tests_stand_in_the_folder_of_their_source():
    unit = PROJECT / "tests" / "unit"
    assert [file.name for file in unit.glob("*.py")] == ["conftest.py"]
    folders = {file.parent.relative_to(unit) for file in unit.rglob("test_*.py")}
    unknown = [
        folder
        for folder in folders - {Path("harness")}
        if not (PROJECT / "plugins" / folder).is_dir() and not (PROJECT / folder).is_dir()
    ]
    assert unknown == []


def test_no_file_imports_a_test_file():
    """What tests share belongs into tests/support."""
    files = [*(PROJECT / "tests").rglob("*.py"), *(PROJECT / "molecule").rglob("*.py")]
    test_files = {file.stem for file in files if file.name.startswith("test_")}
    importing = []
    for file in files:
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
            if isinstance(node, (ast.Import, ast.ImportFrom)):
                names = [getattr(node, "module", "") or "", *(alias.name for alias in node.names)]
                if test_files.intersection(".".join(names).split(".")):
                    importing.append(f"{file.relative_to(PROJECT)}:{node.lineno}")
    assert test_files and importing == []


def test_every_file_has_a_folder():
    assert {path.name for path in ROOT.glob("*.py")} == {"__init__.py", "run_operation.py"}


def test_the_april_builds_are_named_only_where_they_are_refused_uninstalled_or_opened():
    refusing = """_aether_filter _aether_host_info _aether_inventory_check _aether_role_check
        _aether_service examination host_history identity_gate inventory_jar node_jar node_release
        other_releases plan_info predictions preflight rehearse release running"""
    uninstalling = "_aether_lock installation notes ownership"
    opening = "aether_state ancestry april jar_transfer keeping place_jars state"
    ordering_versions = "names"
    folders = [PROJECT / name for name in ("plugins", "roles", "playbooks")]
    source = [path for folder in folders for path in folder.rglob("*")]
    texts = {p: p.read_text("utf-8") for p in source if p.suffix in (".py", ".yml", ".j2", ".md")}
    naming = {path.stem for path, text in texts.items() if re.search(r"(?i)april|\balpha\b", text)}
    assert naming <= set(f"{refusing} {uninstalling} {opening} {ordering_versions}".split())
