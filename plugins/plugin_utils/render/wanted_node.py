# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the inventory makes of a node that runs, in the form in which its host tells it."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.member_step import MemberStep
from ...module_utils.generations.nodes import NODES, api_started_with
from ...module_utils.host.node_jar import generation_on
from ...module_utils.host.running import digest, text_of, without_secrets
from ...module_utils.operations.members.comparison import USE_PORT
from ..inventory.variables import Variables, value_of
from .node_files import NO_STEP, NodeFiles

COMMAND = re.compile(r"^ExecStart=(.*)", re.M)


def wanted_node(variables: Variables, node_id: str, seen: Mapping[str, Any]) -> Data:
    """The fields of a WantedNode (cluster/host.py). Raises as NodeFiles does.

    ``seen``: of aether_host_info. What a plan decides stays as it is there, such as the peer list.
    """
    peers = seen["peers"] or NO_STEP.entries
    api = api_started_with(generation_on(seen), peers)
    step = MemberStep(
        node=node_id,
        action="",
        entries=tuple(peers),
        node_id="" if NODES[api].RETURNS else seen["node_id"],
        api=api,
        group=seen["default_group"],
        repositories=tuple(seen["repositories"]),
    )
    node = NodeFiles(variables, step)
    line = COMMAND.findall(node.unit())[0].replace("%%", "%").replace("$$", "$")
    texts = {file["path"]: text_of(file) for file in node.files()}
    return {
        "arguments": without_secrets(shlex.split(line)[1:-1]),  # without Java and the peer list
        "digests": {path: digest(text) for path, text in texts.items() if path in seen["digests"]},
        "secret_digest": digest(node["cluster_secret"]) if node["cluster_secret"] else "",
        "has_keys": node.has_keys,
        "environment": sorted(node.environment),
        "enabled": node.kind.RETURNS,
        "ports": {name: value_of(name, variables) for name in USE_PORT},
        "user": node["user"],
        "group": node.group,
        "repositories": node["repositories"],
    }
