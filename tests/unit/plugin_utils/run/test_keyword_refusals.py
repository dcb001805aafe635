# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What tests/gates/test_keywords.py cannot show, because its hosts have one address."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.play_refusals import (
    wrong_keywords,
)


@pytest.mark.parametrize(("hosts", "is_refused"), [(["n1", "n2"], True), (["n1"], False)])
def test_the_controller_can_be_only_one_of_the_hosts(hosts, is_refused):
    task = SimpleNamespace(connection="local", delegate_to=None, check_mode=False)
    variables = {
        "inventory_hostname": "n1",
        "hostvars": {"n1": {}, "n2": {}},
        "groups": {"aether_nodes": ["n1", "n2"]},
        "ansible_play_hosts_all": hosts,
        "ansible_play_batch": ["n1"],
    }
    refusals = " ".join(wrong_keywords("aether_roll", task, Inventory(variables)))
    assert ("Remove connection: local" in refusals) == is_refused
