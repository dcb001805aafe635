# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The templates give the stored units. Any other text would restart the nodes of all users."""

from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)

INVENTORIES = {
    "default": {},
    "unusual": {
        "aether_gc": "G1",
        "aether_heap": "4G",
        "aether_java_options": [
            "-XX:-ExitOnOutOfMemoryError",
            "-Da={{ 7 * 7 }}{% raw %}",
            "-Db=\"50%\"  '$HOME' <&> \\",
        ],
        "aether_stop_timeout": "90",
        "aether_tls": True,
    },
}


def node_unit(variables):
    step = {"node": "n1", "action": "", "entries": [f"n{n}:h{n}:8090" for n in (1, 2, 3)]}
    return NodeFiles(variables, MemberStep.from_data(step)).unit()


@pytest.mark.parametrize("inventory", INVENTORIES)
def test_a_node_has_the_stored_unit(inventory):
    stored = Path(__file__).with_name("units") / f"{inventory}.service"
    assert node_unit(INVENTORIES[inventory]).encode() == stored.read_bytes()


@pytest.mark.parametrize("path", ["/run/%n", "/run/a b", "/run/a\nUser=root", "/run/{{ 1 }}"])
def test_a_value_that_systemd_would_change_is_refused(path):
    with pytest.raises(ValueError, match="aether_data_dir is .* Use letters"):
        node_unit({"aether_data_dir": path})
