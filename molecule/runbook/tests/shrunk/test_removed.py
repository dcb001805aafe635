# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of the removed members."""

from __future__ import annotations

testinfra_hosts = ["ansible://spare"]


def test_the_node_is_stopped_and_stays_so(host):
    assert host.run("pgrep java").rc == 1
    assert not host.service("aether").is_enabled
