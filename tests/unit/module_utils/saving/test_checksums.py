# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keepers of two releases give the same state the same checksum. Those here stay as they are."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
    digest,
)

CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
FULL = State(
    blueprints=(Kept(SHOP, (Part(CART, 2, 1),)),),
    counts={CART: 3},
    thresholds={"cpu.usage": (0.6, 0.9)},
    levels={"org.example": "DEBUG"},
    overrides={"hidden.key": None, "greeting": "hello"},
    artifacts={CART: ("aa", 1)},
)


def test_checksums_are_those_of_the_first_release_with_keepers():
    assert digest(State()) == "460ed8dafc1e373028a9b76baa8ab52bb9628a57c8efa1a1b19833d08354d8ad"
    assert digest(FULL) == "241da2f8f79a0a43c0f5dcaecd2bca045b25941b8f9eb84d01b19a2f2194e05b"


def test_artifacts_do_not_count():
    assert digest(replace(FULL, artifacts={})) == digest(FULL)
