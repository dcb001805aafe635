# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the inventory makes of a node that runs, in the form in which its host tells it.

It describes the very files that a restart writes. So a new variable or file needs no code here.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.cluster.members.plan import Start, Step
from ...module_utils.host.config.description import (
    digest,
    permissions,
    setting_digests,
    unit_digests,
)
from ...module_utils.host.installed.running import text_of, without_secrets
from ...module_utils.operations.members.plan.comparison import USE_PORT
from ..inventory.variables import Variables, value_of
from .node_files import NO_PEERS, NodeFiles

COMMAND = re.compile(r"^ExecStart=(.*)", re.M)


def wanted_node(variables: Variables, node_id: str, seen: Mapping[str, Any]) -> Data:
    """The fields of a WantedNode (cluster/members/host.py). Raises as NodeFiles does.

    ``seen``: of _aether_host_info. What a plan decides stays as it is there, such as the peer list.
    """
    step = MemberStep(
        Step(node_id, "", start=Start(entries=tuple(seen["peers"] or NO_PEERS))),
        group=seen["default_group"],
        repositories=tuple(seen["repositories"]),
    )
    node = NodeFiles(variables, step)
    line = COMMAND.findall(node.unit())[0].replace("%%", "%").replace("$$", "$")
    files = [file for file in node.files() if not file.get("directory")]
    return {
        "arguments": without_secrets(shlex.split(line)[1:-1]),  # without Java and the peer list
        "digests": _digests(node, files),
        "unit_digests": unit_digests(node.unit()),
        "setting_digests": {
            file["path"]: setting_digests(file["path"], text_of(file)) for file in files
        },
        "permissions": {file["path"]: _permissions(file) for file in files if text_of(file)},
        "secret_digest": digest(node["cluster_secret"]) if node["cluster_secret"] else "",
        "has_keys": node.has_keys,
        "readable_passwords": node.readable_passwords(),
        "environment": sorted(node.environment),
        "ports": {name: value_of(name, variables) for name in USE_PORT},
        "user": node["user"],
        "group": node.group,
        "repositories": node["repositories"],
    }


def _digests(node: NodeFiles, files: Sequence[Data]) -> dict[str, str]:
    """Leave out the unit, which is compared by its settings."""
    return {
        file["path"]: digest(re.sub(r"\r\n?", "\n", text_of(file)))  # as the host reads a text
        for file in files
        if file["path"] != node.unit_path
    }


def _permissions(file: Data) -> str:
    mode = int(file.get("mode", "0644"), 8)
    return permissions(file.get("owner", "root"), file.get("group", "root"), mode)
