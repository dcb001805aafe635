# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What roles get to know of earlier plays: where nodes look for slices."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.sections import (
    repositories_in,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.earlier_results import (
    results_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import NO_PLAN


@pytest.mark.parametrize(
    "looks, order",
    [
        ({}, ["local", "builtin"]),
        ({"n2": {"repositories": ["remote:central"]}}, ["remote:central"]),
        ({"n1": {"repositories": ["local"]}, "n2": {"repositories": ["builtin"]}}, ["local"]),
        ({"n2": {"peers": ["n2:10.0.0.2:8090"]}}, ["builtin", "local"]),  # of the first release
    ],
)
def test_a_cluster_keeps_the_order_of_its_repositories(looks, order):
    step = {"host": "n1", "play": 1}
    plan = {"plan": dict(NO_PLAN, steps=[step], everyone=["n1", "n2"])}
    hosts = {n: {"aether__plan": plan, "aether__host": looks.get(n, {})} for n in ("n1", "n2")}
    assert results_of(hosts, "n1")["step"]["repositories"] == order


def test_the_order_is_read_from_the_file_that_a_node_has():
    made = configure({"slice.repositories": ["local", "remote:central"]}, {}).toml
    assert repositories_in(made) == ["local", "remote:central"]
    assert repositories_in("") == []
