# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes of a rehearsal, and the folder on their host that has the JAR."""

from __future__ import annotations

from secrets import token_hex

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.cluster.members.plan import Start, Step
from ..inventory.variables import Variables, value_of
from .launcher import ADAPTER
from .scratch_node import FIRST_PORT, ScratchNode

NAMES = ("n1", "n2", "n3", "n4", "n5")
USER = "nobody"  # a new host has no user for Aether
QUICK = "-XX:TieredStopAtLevel=1"  # the nodes live too briefly to gain by more compiling
# The nodes have a network of their own, in which every port is free.
FIRST_PORTS = {"cluster": FIRST_PORT, "management": 22000, "app_http": 23000}


class Rehearsal:
    """``name``: of the unit that holds the ``folder``, new for each run."""

    def __init__(self, variables: Variables):
        self.variables = variables
        self.name = "aether-rehearsal-" + token_hex(4)
        self.folder = "/run/" + self.name
        self.api_key, self.secret = token_hex(16), token_hex(24)

    def holding(self) -> list[str]:
        """The command that starts the unit, which makes the folder.

        It stops after 2 minutes, but not while the module has locked the file "user".
        """
        return [
            *("systemd-run", "--quiet", "--collect", "--service-type=exec", "--unit=" + self.name),
            "--property=RuntimeDirectory=%s %s/current" % (self.name, self.name),
            "--property=ExecStop=flock %s/user true" % self.folder,
            *("--property=TimeoutStopSec=1h", "--property=UMask=0077", "sleep", "120"),
        ]

    def options(self) -> Data:
        """Of _aether_rehearsal."""
        return {
            "nodes": [self._node(number) for number in range(len(NAMES))],
            "adapter": ADAPTER.read_text(encoding="utf-8"),
            "api_key": self.api_key,
            "cluster_secret": self.secret,
            "folder": self.folder,
        }

    def _node(self, number: int) -> Data:
        """Of the inventory it has only Java: no database, no key and no path of a member."""
        name = NAMES[number]
        own: Data = {
            **{"%s_port" % kind: port + number for kind, port in FIRST_PORTS.items()},
            "java": value_of("aether_java", self.variables),
            "gc": value_of("aether_gc", self.variables),
            "heap": "256m",
            "java_options": [QUICK, *value_of("aether_rehearsal_java_options", self.variables)],
            "install_dir": self.folder,
            "config_dir": "%s/config/%s" % (self.folder, name),
            "data_dir": "%s/data/%s" % (self.folder, name),
            "user": USER,
            "user_group": USER,
            "cluster_name": "rehearsal",
            "cluster_secret": self.secret,
            "tls": True,
            "api_keys": [{"name": "rehearsal", "key": self.api_key, "role": "ADMIN"}],
        }
        entries = ["%s:127.0.0.1:%d" % (n, FIRST_PORT + i) for i, n in enumerate(NAMES)]
        step = MemberStep(Step(name, "form", start=Start(entries=tuple(entries))))
        variables = {"aether_" + variable: value for variable, value in own.items()}
        node: Data = ScratchNode(variables, step).options()["node"]
        # Other programs may run as this user, and would lose their shared memory.
        node["properties"].remove("RemoveIPC=true")
        node["properties"].append("CPUWeight=20")  # a member on this host goes first
        return node
