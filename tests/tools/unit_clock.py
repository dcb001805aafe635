# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: unit and contract tests run in virtual time (tests/README.md)."""

from __future__ import annotations

import threading
from collections.abc import Generator
from pathlib import Path

import pytest
from virtual_waits import virtual_time

TESTS = Path(__file__).resolve().parents[1]
FOLDERS = (f"{TESTS}/unit/", f"{TESTS}/released/", f"{TESTS}/contract/")


def has_virtual_time(item: pytest.Item) -> bool:
    return str(item.path).startswith(FOLDERS) and not item.get_closest_marker("processes")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> Generator:
    """Threads live until the end of their file, as the fixtures do that tests share."""
    if not has_virtual_time(item):
        return (yield)
    import direct_reads  # here, because other tests let Ansible load the collection

    with virtual_time() as clock, pytest.MonkeyPatch.context() as patch:
        direct_reads.connect_client(patch)
        _replace_real_watcher()
        try:
            return (yield)
        finally:
            if not (nextitem and nextitem.path == item.path and has_virtual_time(nextitem)):
                clock.end_threads()


def _replace_real_watcher() -> None:
    """The client keeps one thread for its deadlines, which an earlier test may have started."""
    from ansible_collections.pragmatica.aether.plugins.module_utils.api import deadlines

    if not hasattr(deadlines._watcher, "participant"):
        deadlines._watcher = threading.Thread()
