# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Brings the JAR and the nodes of a rehearsal to the host, and writes down what happened there."""

from __future__ import annotations

import json
import os
import tempfile
from pathlib import Path
from secrets import token_hex
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.checksums import checksum_of
from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.basics.release import refusal
from ..module_utils.basics.times import stamp
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.cluster.members.plan import Start, Step
from ..module_utils.host.jars.archive import UnfitJar, verify
from ..module_utils.host.jars.node_jar import of_jar
from ..plugin_utils.ansible_compat.connections import use_pipelining
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.jobs import job_of
from ..plugin_utils.inventory.paths import refuse_inside_collection
from ..plugin_utils.inventory.variables import Variables, refusing, value_of
from ..plugin_utils.plain import plain
from ..plugin_utils.render.launcher import ADAPTER
from ..plugin_utils.render.scratch_node import FIRST_PORT, ScratchNode
from ..plugin_utils.report.change_report import why_not_writable
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.run.lifetime import part_of_run

NO_FOLDER = (
    "%s cannot take the JAR. A rehearsal needs root, systemd, and room for the JAR in /run: %s"
)
NAMES = ("n1", "n2", "n3", "n4", "n5")
USER = "nobody"  # a new host has no user for Aether
QUICK = "-XX:TieredStopAtLevel=1"  # the nodes live too briefly to gain by more compiling
# The nodes have a network of their own, in which every port is free.
FIRST_PORTS = {"cluster": FIRST_PORT, "management": 22000, "app_http": 23000}


class ActionModule(ActionBase):
    _supports_check_mode = False

    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        variables = Inventory(task_vars, self._templar.template).here
        try:
            return self._rehearse(plain(self._task.args), variables, task_vars)
        except AetherError as error:
            return {"changed": False, "failed": True, "msg": with_code(error.message, error.kind)}

    def _rehearse(self, given: Data, variables: Any, task_vars: Any) -> Data:
        jar = os.path.expanduser(given.get("jar") or "")
        job = job_of(variables)
        folder = os.path.expanduser(given.get("directory") or job.place_of("aether-support"))
        name = _release_of(jar)
        refuse_inside_collection(folder)
        wrong = why_not_writable(folder, mode=0o700)
        if wrong:
            text = "The controller cannot write to %s: %s. Set aether_bundle_dir."
            raise AetherError("bad_input", text % (folder, wrong))
        rehearsal, host = Rehearsal(variables), RemoteHost(self, task_vars)
        options, sha256 = refusing(rehearsal.options)(), checksum_of(jar, "sha256")
        options["nodes"] = json.dumps(options["nodes"])  # one value, which no log shows
        use_pipelining(self)  # else a kill would leave the module on the host
        environment = self._task.environment
        try:
            sent = _send(host, Path(jar), rehearsal)
            if sent.get("failed"):
                raise AetherError(
                    "no_scratch", NO_FOLDER % (variables.host, " ".join(reason(sent)))
                )
            self._task.environment = [*(environment or ()), {"TMPDIR": rehearsal.folder}]
            result: Data = self._execute_module(None, options, task_vars=task_vars)
        finally:
            self._task.environment = environment
            host.run("ansible.builtin.command", {"argv": ["systemctl", "stop", rehearsal.name]})
        result.pop("invocation", None)
        if "rows" not in result:
            return result
        about = {"release": name, "sha256": sha256, "rows": result["rows"]}
        path = _write(folder, {**about, **result.pop("record")})
        result["warnings"] = [*result.get("warnings", ()), *job.warnings(path, "aether_bundle_dir")]
        return {**result, "release": name, "path": path, "msg": _verdict(name, result, path)}


def _send(host: RemoteHost, jar: Path, rehearsal: Rehearsal) -> Data:
    """Make the folder of the rehearsal, with the JAR. Returns the result of the last module."""
    with host.temporary_folder() as folder:
        source = os.path.join(folder, "node.jar")
        host.put(jar, source)
        held = host.run("ansible.builtin.command", {"argv": rehearsal.holding()})
        if held.get("failed"):
            return held
        target = rehearsal.folder + "/current/aether-node.jar"
        copy = {"src": source, "dest": target, "mode": "0644", "checksum": checksum_of(jar, "sha1")}
        return host.run("ansible.builtin.copy", copy)


def _release_of(jar: str) -> str:
    """Name the JAR's Aether version. Raises AetherError if it cannot be rehearsed."""
    try:
        verify(Path(jar))
    except UnfitJar as error:
        raise AetherError("jar", str(error)) from error
    release = of_jar(jar)
    if release and not release.is_operated:
        raise AetherError("release", refusal("The JAR is", release))
    return release.name if release else "an unknown version"


def _write(folder: str, record: Data) -> str:
    descriptor, path = tempfile.mkstemp(".json", "rehearsal-%s-" % stamp(), folder)
    with open(descriptor, "w", encoding="utf-8") as file:
        json.dump(record, file, indent=1)
    return path


def _verdict(release: str, result: Data, path: str) -> str:
    where = "The exchanges with the nodes are in %s." % path
    if not result["not_good"]:
        return "The JAR (%s) does all that was tried. %s" % (release, where)
    text = "The JAR (%s) has not shown what the playbooks rely on, in the rows: %s. %s"
    return with_code(text % (release, ", ".join(result["not_good"]), where), "rehearsal")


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
