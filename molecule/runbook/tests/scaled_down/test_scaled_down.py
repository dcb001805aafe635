# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new member, after one slice was scaled down."""

from __future__ import annotations

testinfra_hosts = ["ansible://app-5"]


def test_only_that_slice_has_another_count(member):
    assert member.instances() == {"cart": ["ACTIVE"] * 3, "checkout": ["ACTIVE"] * 4}
    assert member.serves_the_shop()
