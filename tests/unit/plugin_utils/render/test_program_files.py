# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The programs of the keeper and the exporter are shipped with what they import, and no more."""

from __future__ import annotations

import ast
from pathlib import PurePosixPath

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program import (
    SHARED,
    program_files,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    EXPORTER,
    KEEPER,
)

PROGRAMS = pytest.mark.parametrize("program", [KEEPER, EXPORTER], ids=["keeper", "exporter"])


def lacking(name, text, shipped):
    """Files of module_utils that a shipped file imports, and that are not shipped."""
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.ImportFrom):
            parts = (node.module or "").split(".")
            folder = PurePosixPath(name).parents[node.level - 1] if node.level else PurePosixPath()
            for path in (
                folder.joinpath(*parts),
                *(folder.joinpath(*parts, a.name) for a in node.names),
            ):
                file = "%s.py" % path
                if (SHARED / file.removeprefix("aether/")).is_file() and file not in shipped:
                    yield file


@pytest.mark.lengthy
@PROGRAMS
def test_every_import_is_shipped(program):
    shipped = program_files(program)
    assert [f for name, text in shipped.items() for f in lacking(name, text, shipped)] == []


@PROGRAMS
def test_modules_that_it_does_not_import_stay_here(program):
    assert "aether/operations/applications/deploy.py" not in program_files(program)
