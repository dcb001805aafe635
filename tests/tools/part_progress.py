# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: with ``--progress=FILE``, that file says how many tests have ended."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest


class Progress:
    def __init__(self, file: Path) -> None:
        self._file = file
        self._selected: set[str] = set()
        self._ended: set[str] = set()

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        self.pytest_xdist_node_collection_finished([item.nodeid for item in session.items])

    @pytest.hookimpl(optionalhook=True)
    def pytest_xdist_node_collection_finished(self, ids: Sequence[str]) -> None:
        self._selected = set(ids)
        self._write()

    def pytest_runtest_logfinish(self, nodeid: str) -> None:
        self._ended.add(nodeid)
        self._write()

    def _write(self) -> None:
        self._file.write_text(f"{len(self._ended)} of {len(self._selected)} tests")


def pytest_configure(config: pytest.Config) -> None:
    file = config.getoption("--progress")
    if file and not hasattr(config, "workerinput"):
        config.pluginmanager.register(Progress(file))
