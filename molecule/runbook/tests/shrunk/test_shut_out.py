# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each member that stays, as strangers and the removed hosts see it."""

from __future__ import annotations

import pytest

testinfra_hosts = ["ansible://aether_nodes"]


@pytest.mark.parametrize("source", ["outside", "n4", "n5"])
def test_it_reaches_only_the_application(member, source):
    assert member.ports_open_to(source) == ["application"]
