# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With aether_via, a module runs on that host only for what the controller lacks."""

from __future__ import annotations

import pytest
from support.plays.actions import action

HERE = {"my shop.toml", "jars", "state"}


@pytest.mark.parametrize(
    ("name", "arguments", "lacks"),
    [
        ("deploy", {"src": "my shop.toml", "jars": ["jars"]}, False),
        ("deploy", {"src": "/opt/shop.toml"}, True),
        ("deploy", {"src": "my shop.toml", "jars": ["jars", "/opt/jars"]}, True),
        ("info", {"ca_path": "/etc/aether/ca.pem"}, True),
        ("state", {"path": "state"}, False),
        ("state", {"path": "/root/state"}, True),
        ("state", {"path": "/root/state", "state": "saved"}, False),
    ],
)
def test_which_files_a_task_reads(name, arguments, lacks):
    assert HERE.issuperset(action(f"aether_{name}").files_to_read(arguments)) != lacks
