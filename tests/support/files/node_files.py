# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a node, as a step makes them from an inventory."""

from __future__ import annotations

from base64 import b64decode

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles

ENTRIES = ["n1:10.0.0.1:8090", "n2:10.0.0.2:8090"]
SECRET = {"aether_cluster_secret": "a secret of the cluster"}
STEP = {
    "node": "n1",
    "action": "restart",
    "entries": ENTRIES,
    "repositories": ["local", "builtin"],
}


def files(**variables):
    """{name: content} of the node's files."""
    given = {"aether_" + name: value for name, value in variables.items()}
    found = NodeFiles({**SECRET, **given}, MemberStep.from_data(STEP)).files()
    return {
        file["path"].rpartition("/")[2]: file.get("content")
        or b64decode(file.get("secret_content", "")).decode()
        for file in found
    }
