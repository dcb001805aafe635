# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of the tests in this folder."""

from __future__ import annotations

from contextlib import closing

import pytest


@pytest.fixture
def empty_hosts(tmp_path):
    """n1 to n3, with nothing but Java."""
    from local_hosts import LocalHosts  # pytest reads this file before it can find the collection

    with closing(LocalHosts(tmp_path)) as local_hosts:
        yield local_hosts


@pytest.fixture
def five_hosts(tmp_path):
    """n1 to n5, with nothing but Java."""
    from local_hosts import LocalHosts

    with closing(LocalHosts(tmp_path, size=5)) as local_hosts:
        yield local_hosts


@pytest.fixture
def hosts(empty_hosts):
    """n1 to n3 as a healthy cluster."""
    empty_hosts.form()
    return empty_hosts
