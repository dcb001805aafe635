# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The templates give the stored units. Any other text would restart the nodes of all users."""

from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NO_STEP,
    NodeFiles,
)

STORED = {"v1": "units-0.9.0", "rc4": "units-with-launcher"}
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
        "aether_restart_sec": 5,
        "aether_stop_timeout": "90",
        "aether_tls": True,
    },
}


def node_unit(api, variables):
    entries = tuple(f"n{number}:h{number}:8090" for number in (1, 2, 3))
    endpoints = tuple(f"n{number}=http://h{number}:8080" for number in (1, 2, 3))
    step = replace(NO_STEP, api=api, entries=entries, endpoints=endpoints)
    return NodeFiles(variables, step).unit()


@pytest.mark.parametrize("inventory", INVENTORIES)
@pytest.mark.parametrize("api", ["v1", "rc4"])
def test_a_node_has_the_stored_unit(api, inventory):
    stored = Path(__file__).with_name(STORED[api]) / f"{api}-{inventory}.service"
    assert node_unit(api, INVENTORIES[inventory]).encode() == stored.read_bytes()


@pytest.mark.parametrize("path", ["/run/%n", "/run/a b", "/run/a\nUser=root", "/run/{{ 1 }}"])
def test_a_value_that_systemd_would_change_is_refused(path):
    with pytest.raises(ValueError, match="aether_lock_path is .* Use letters"):
        node_unit("v1", {"aether_lock_path": path})
