# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: without ``-m``, a folder stands for its quick tests.

A file or a test that is named runs whole, and so does a folder such as tests/plays, which has no
quick tests.
"""

from __future__ import annotations

from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[1]
FOLDERS = (TESTS / "unit", TESTS / "released", TESTS / "gates", TESTS / "tree")
LONGER = {"every_core", "lengthy", "overrides", "processes", "slow"}


def _has_quick_tests(path: Path) -> bool:
    return any(path.is_relative_to(folder) or folder.is_relative_to(path) for folder in FOLDERS)


def pytest_configure(config: pytest.Config) -> None:
    named = [(config.invocation_params.dir / word).resolve() for word in config.args]
    if not config.option.markexpr and all(p.is_dir() and _has_quick_tests(p) for p in named):
        config.option.markexpr = "quick"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    is_left_out = config.option.markexpr == "quick" and not _has_quick_tests(collection_path)
    return is_left_out or None  # False would overrule --ignore


def pytest_itemcollected(item: pytest.Item) -> None:
    if _has_quick_tests(item.path) and LONGER.isdisjoint(mark.name for mark in item.iter_markers()):
        item.add_marker("quick")
