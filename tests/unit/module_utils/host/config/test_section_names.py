# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A section that resembles one of the node gets a warning."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
)


def remarks(wanted):
    return configure({}, wanted).remarks


@pytest.mark.parametrize(
    ("wanted", "meant"),
    [
        ({"clustr": {"max_nodes": 9, "other": 1}}, "cluster"),
        ({"Streaming": {"a": 1}}, "streaming"),
        ({"app_http": {"a": 1}}, "app-http"),
        ({"dth": {"replication": {"a": 1}}}, "dht"),
        ({"alerts": {"webhooks": {"a": 1}}}, "alerts.webhook"),
    ],
)
def test_a_near_miss_is_named_once(wanted, meant):
    (remark,) = remarks(wanted)
    assert remark.endswith(f"Did you mean {meant}?")


@pytest.mark.parametrize("name", ["cluster", "streams", "entities", "scheduling", "cache", "app"])
def test_sections_of_the_node_and_of_applications_pass(name):
    assert remarks({name: {"clustr": {"a": 1}}}) == []
