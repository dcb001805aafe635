# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster for keepers that restart their nodes."""

from __future__ import annotations

import pytest
from simnode.testing import SimCluster
from support.hosts.keeper_hosts import QUICK, Hosts


@pytest.fixture
def made(program, tmp_path, monkeypatch):
    """Makes hosts whose keepers have saved a state."""
    for name, seconds in QUICK.items():
        monkeypatch.setattr(name, seconds)
    opened = []

    def make(**of_cluster):
        opened.append(Hosts(program, tmp_path, SimCluster(3, **of_cluster)))
        opened[0].fill()
        return opened[0]

    yield make
    opened[0].__exit__()
