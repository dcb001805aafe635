# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Formatter, linter and type checker (pyproject.toml). Its exceptions are older files."""

from __future__ import annotations

import subprocess
import tomllib
from pathlib import Path

import pytest
from support.files.python_tools import ROOT, run

HERE = Path(".dev/collections/ansible_collections/pragmatica/aether")  # this clone as a collection
RUFF = ROOT / "pyproject.toml"
EXCEPTIONS = tomllib.loads(RUFF.read_text(encoding="utf-8"))["tool"]["ruff"]["extend-exclude"]


def tracked(*folders):
    names = ["git", "ls-files", "-co", "--exclude-standard", "--", *folders]
    done = subprocess.run(names, cwd=ROOT, capture_output=True, text=True, check=True)
    return [n for n in done.stdout.splitlines() if n.endswith(".py") and (ROOT / n).is_file()]


def test_formatter():
    code, output = run("ruff", "format", "--check", ".")
    assert code == 0, output


def test_linter():
    code, output = run("ruff", "check", ".")
    assert code == 0, output


@pytest.mark.lengthy
def test_type_checker():
    plugins = [str(HERE / n) for n in tracked("plugins", "playbooks") if n not in EXCEPTIONS]
    programs = [n for n in tracked("roles") if n not in EXCEPTIONS]
    source = plugins + programs
    assert source
    code, output = run("mypy", *source)
    assert code == 0, output


def test_exceptions_exist():
    assert set(EXCEPTIONS) <= set(tracked())
