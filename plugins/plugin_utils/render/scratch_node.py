# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes a scratch node of the node that a step starts, and says what is wrong with its start.

One runs on each host, because Java and variables differ by host.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.basics.findings import Finding
from ...module_utils.cluster.members.launch_rules import founding
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.host.config.startup import GUARDED_PATH, KEY_DEMANDED, check_start
from ..inventory.variables import Variables
from .node_files import NodeFiles
from .units import HARDENING, unit

# Lines of the node's unit that count for a scratch node, too. Others restart it, or ask members.
KEPT = ("WorkingDirectory=", "Environment=", "EnvironmentFile=", "Limit")
FIRST_PORT = 21000  # of the other members, which do not run


class ScratchNode:
    def __init__(self, variables: Variables, step: MemberStep):
        start = step.planned.start
        self.name = step.planned.node
        self.release = start.release
        self.node = NodeFiles(variables, step)
        self.entries = tuple(self._on_loopback(n, entry) for n, entry in enumerate(start.entries))
        planned = replace(step.planned, start=replace(start, entries=self.entries))
        self.node.step = replace(step, planned=planned)

    def _on_loopback(self, number: int, entry: str) -> str:
        """``entry``: ID:ADDRESS:PORT."""
        node, *_address, port = entry.split(":")
        port = port if node == self.node.node_id else str(FIRST_PORT + number)
        return f"{node}:127.0.0.1:{port}"

    def options(self) -> Data:
        """Of _aether_scratch."""
        node = self.node
        lines = node.unit().splitlines()
        runtime = "=-/run/%s/" % node["service_name"]  # belongs to the node that runs
        kept = [line for line in lines if line.startswith(KEPT) and runtime not in line]
        hardening = unit(HARDENING, node.variables).splitlines()
        hardened = [line for line in hardening if line and not line.startswith("#")]
        scratch = {
            "name": self.name,
            "command": self._command(lines),
            "port": node["management_port"],
            "probe_path": GUARDED_PATH if node.has_keys else "",
            "tls": node["tls"],
            "user": node["user"],
            "group": node.group,
            "properties": kept + hardened,
            "folders": [node["data_dir"]],
            "files": [f for f in node.files() if f["path"].startswith(node["config_dir"] + "/")],
        }
        scratch["files"] = [file for file in scratch["files"] if not file.get("directory")]
        timeout = node["ready_timeout"]
        return {"node": scratch, "service": node["service_name"], "timeout": timeout}

    def _command(self, lines: list[str]) -> list[str]:
        """That of the unit, with the release that the link ``current`` does not lead to yet."""
        line = next(line for line in lines if line.startswith("ExecStart="))
        words = shlex.split(re.sub(r"([%$])\1", r"\1", self._as_founder(line).partition("=")[2]))
        folder = self.node["install_dir"]
        release = "%s/releases/%s/" % (folder, self.release)
        return [w.replace(folder + "/current/", release) if self.release else w for w in words]

    def _as_founder(self, line: str) -> str:
        """Fill in what a launcher would choose, for a cluster that never forms."""
        sockets = dict(entry.split(":", 1) for entry in self.entries)
        own = sockets.pop(self.node.node_id)
        others = {f"peer{number}": socket for number, socket in enumerate(sockets.values())}
        launch = founding(self.name, {self.name: own, **others}, 1)
        for name, value in launch.variables().items():
            line = line.replace(f"${{{name}}}", value)
        return line

    def findings(self, outcome: Mapping[str, Any]) -> list[Finding]:
        """``outcome``: what _aether_scratch returned for the node."""
        node = self.node
        is_open = outcome.get("probe_status") not in (None, *KEY_DEMANDED)
        found = check_start(outcome, {"node": node.node_id, "open": is_open})
        if outcome["running"] and not outcome["answered"]:
            text = "%s runs, but has not answered on its management port within %g s."
            found.append(Finding("no_answer", text % (self.name, node["ready_timeout"])))
        return found
