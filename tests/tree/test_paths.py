# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every file of this project that a page, a comment or a playbook's header names exists."""

from __future__ import annotations

import ast
import io
import re
import subprocess
import tokenize
from pathlib import Path, PurePosixPath

import pytest

ROOT = Path(__file__).resolve().parents[2]
# They tell what was, or are Aether's own.
NOT_READ = ("CHANGELOG.rst", "changelogs/", "tests/recordings/", "tests/stored/")
# Not after a slash or a variable, so an absolute path on a host is none.
PATH = re.compile(r"(?<![\w/.~$}*:@-])(?:\.\./)*(\w[\w./-]*[\w/])(?![\w/*{-]|\.\w)")
PLACEHOLDER = re.compile(r"(?<![a-zA-Z])(NAME|SUBJECT|FILE|FOLDER)\b")
OWN_FOLDERS = ("bin", "docs", "meta", "molecule", "playbooks", "plugins", "roles", "tests")


def tracked():
    command = ["git", "ls-files", "-co", "--exclude-standard"]
    names = subprocess.check_output(command, cwd=ROOT, text=True).splitlines()
    return [name for name in names if (ROOT / name).is_file()]


def prose_of(name):
    """Return all of a page, and the comments and docstrings of code."""
    text = (ROOT / name).read_text(encoding="utf-8", errors="replace")
    if name.endswith(".md"):
        return text
    if not name.endswith(".py"):
        return "\n".join(re.findall(r"(?m)(?:^|\s|{)#\s.*", text))
    tokens = tokenize.generate_tokens(io.StringIO(text).readline)
    comments = [token.string for token in tokens if token.type == tokenize.COMMENT]
    documented = (ast.Module, ast.ClassDef, ast.FunctionDef)
    nodes = [node for node in ast.walk(ast.parse(text)) if isinstance(node, documented)]
    return "\n".join([*comments, *(ast.get_docstring(node) or "" for node in nodes)])


def ends_of(names):
    """Return each way to name these files and their folders by the end of the path."""
    ends = set()
    for parts in (PurePosixPath(name).parts for name in names):
        for last in range(1, len(parts) + 1):
            ends.update("/".join(parts[first:last]) for first in range(last))
    return ends


def missing_paths(text, known):
    """Users have YAML files of their own, so one counts only in a folder of this project."""
    for path in PATH.findall(text):
        top, _slash, rest = path.partition("/")
        is_ours = path.endswith((".py", ".j2")) or (rest and top in OWN_FOLDERS)
        is_ours = is_ours or (rest and path.endswith((".yml", ".md")) and top in known)
        if is_ours and path.rstrip("/") not in known and not PLACEHOLDER.search(path):
            yield path


@pytest.mark.lengthy
def test_every_named_path_exists():
    names = tracked()
    known = ends_of(names)
    read = [name for name in names if not name.startswith(NOT_READ)]
    missing = [f"{name}: {path}" for name in read for path in missing_paths(prose_of(name), known)]
    assert len(read) > 500 and missing == []


@pytest.mark.parametrize(
    "path", ["cluster/room.py", "gone.py", "tests/unit/test_drain.py", "aether_roll/tasks/gone.yml"]
)
def test_a_missing_path_would_be_found(path):
    assert list(missing_paths(f"See `{path}`.", ends_of(tracked()))) == [path]
