# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Brings the JAR and the nodes of a rehearsal to the host, and writes down what happened there."""

from __future__ import annotations

import hashlib
import json
import os
import tempfile
import zipfile
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.basics.release import refusal
from ..module_utils.basics.times import stamp
from ..module_utils.generations.nodes import NODES, api_of
from ..module_utils.host.node_jar import of_jar
from ..plugin_utils.change_report import why_not_writable
from ..plugin_utils.inventory import Inventory
from ..plugin_utils.jobs import job_of
from ..plugin_utils.other_hosts import needs_terminal, run_script, use_pipelining
from ..plugin_utils.plain import plain
from ..plugin_utils.rehearsal import Rehearsal
from ..plugin_utils.runs import belong_to_run
from ..plugin_utils.variables import Variables, refusing, value_of

NO_FOLDER = (
    "%s cannot take the JAR. A rehearsal needs root, systemd, and room for the JAR in /run: %s"
)


class ActionModule(ActionBase):
    _supports_check_mode = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        belong_to_run()
        variables = Inventory(task_vars, self._templar.template).here
        try:
            return self._rehearse(plain(self._task.args), variables, task_vars)
        except AetherError as error:
            return {"changed": False, "failed": True, "msg": with_code(error.message, error.kind)}

    def _rehearse(self, given: Data, variables: Any, task_vars: Any) -> Data:
        jar = os.path.expanduser(given.get("jar") or "")
        job = job_of(variables)
        folder = os.path.expanduser(given.get("directory") or job.place_of("aether-support"))
        name, api = _release_of(jar, variables)
        wrong = why_not_writable(folder, mode=0o700)
        if wrong:
            text = "The controller cannot write to %s: %s. Set aether_bundle_dir."
            raise AetherError("bad_input", text % (folder, wrong))
        rehearsal, content = Rehearsal(variables, api), Path(jar).read_bytes()
        options, sha256 = refusing(rehearsal.options)(), hashlib.sha256(content).hexdigest()
        options["nodes"] = json.dumps(options["nodes"])  # one value, which no log shows
        use_pipelining(self)  # else a kill would leave the module on the host
        self._task.environment = [*(self._task.environment or ()), {"TMPDIR": rehearsal.folder}]
        try:
            sent = self._send(rehearsal.receiving(), content)
            if sha256 not in sent["stdout"]:
                why = sent["stderr"].strip() or "it has not arrived whole."
                raise AetherError("no_scratch", NO_FOLDER % (variables.host, why))
            result: Data = self._execute_module(None, options, task_vars=task_vars)
        finally:
            self._low_level_execute_command("systemctl stop " + rehearsal.name)
        result.pop("invocation", None)
        if "rows" not in result:
            return result
        about = {"release": name, "sha256": sha256, "rows": result["rows"]}
        path = _write(folder, {**about, **result.pop("record")})
        result["warnings"] = [*result.get("warnings", ()), *job.warnings(path, "aether_bundle_dir")]
        return {**result, "release": name, "path": path, "msg": _verdict(name, result, path)}

    def _send(self, script: str, data: bytes) -> Data:
        if not needs_terminal(self._connection):
            return dict(self._low_level_execute_command(script, in_data=data))
        _code, *said = run_script(self._connection, script, in_data=data)
        return dict(zip(("stdout", "stderr"), (text.decode(errors="replace") for text in said)))


def _release_of(jar: str, variables: Variables) -> tuple[str, str]:
    """(its name, its API). Raises AetherError if it cannot be rehearsed."""
    if not zipfile.is_zipfile(jar):
        raise AetherError("jar", "'%s' is no JAR on the controller." % jar)
    release = of_jar(jar)
    if release and not release.is_operated:
        raise AetherError("release", refusal("The JAR is", release))
    api = api_of(release.generation if release else "", value_of("aether_api", variables))
    if not NODES[api].HAS_CONFIG:
        raise AetherError("cannot", "The API '%s' shows no state, so it has no rehearsal." % api)
    return release.name if release else "an unknown release", api


def _write(folder: str, record: Data) -> str:
    descriptor, path = tempfile.mkstemp(".json", "rehearsal-%s-" % stamp(), folder)
    with open(descriptor, "w", encoding="utf-8") as file:
        json.dump(record, file, indent=1)
    return path


def _verdict(release: str, result: Data, path: str) -> str:
    where = "The exchanges with the nodes are in %s." % path
    if not result["not_good"]:
        return "The JAR (%s) does all that was tried. %s" % (release, where)
    text = "The JAR (%s) has not shown what the plays rely on, in the rows: %s. %s"
    return with_code(text % (release, ", ".join(result["not_good"]), where), "rehearsal")
