# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster with a keeper beside each node."""

from __future__ import annotations

import pytest
from support.hosts.keeper_hosts import Hosts, shorten_waits


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    """Their keepers have saved a state with a blueprint, a threshold and a value."""
    shorten_waits(monkeypatch)
    with Hosts(program, tmp_path) as made:
        made.fill()
        yield made
