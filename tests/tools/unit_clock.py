# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: the unit tests run in virtual time (tests/README.md)."""

from __future__ import annotations

from collections.abc import Generator
from pathlib import Path

import pytest
from virtual_waits import virtual_time

TESTS = Path(__file__).resolve().parents[1]
FOLDERS = (f"{TESTS}/unit/", f"{TESTS}/released/")


def has_virtual_time(item: pytest.Item) -> bool:
    return str(item.path).startswith(FOLDERS)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> Generator:
    if not has_virtual_time(item):
        return (yield)
    import direct_reads  # here, because other tests let Ansible load the collection

    with virtual_time() as clock, pytest.MonkeyPatch.context() as patch:
        direct_reads.connect_client(patch)
        direct_reads.connect_tests(patch)
        try:
            return (yield)
        finally:
            if nextitem is None or nextitem.path != item.path:
                clock.end_threads()
