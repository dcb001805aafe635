#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_support_info
short_description: Private - collect logs and facts of a node's host
description:
  - Returns journal, unit, configuration, disks and clock of the host, without secrets.
    M(pragmatica.aether._aether_support_bundle) puts them into one file.
  - If the node runs and does not answer, its JVM also writes a thread dump to the journal.
    Otherwise nothing changes.
options:
  node_id:
    description: Id of the node, for the messages.
    type: str
    required: true
  other_services:
    description: More services whose journals are collected.
    type: list
    elements: str
    default: []
  lock_path:
    description: The file of the cluster's lock.
    type: path
    default: /run/aether.lock
  management_port:
    description: TCP port of the management API.
    type: int
    default: 8080
extends_documentation_fragment:
  - pragmatica.aether.installed_node
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import glob
import os
import signal
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api.redaction import Redactor, secret_values, split_unit
from ..module_utils.basics.files import read_json
from ..module_utils.basics.options import options
from ..module_utils.host.config.startup import check_start
from ..module_utils.host.installed import service
from ..module_utils.host.installed.obstacles import FOLDERS
from ..module_utils.host.system.liveness import hangs
from ..module_utils.host.system.machine import existing, free_mb, read_text
from ..module_utils.host.system.process import Process
from ..module_utils.host.system.systemd import read_environment
from ..module_utils.host.system.unit import UnitFiles, main_process, properties

DUMPED_WITHIN = 2.0  # seconds, for a thread dump
JOURNAL_LINES = 2000
ARGUMENT_SPEC = {
    "node_id": {"required": True},
    **FOLDERS,
    **options("path", lock_path="/run/aether.lock"),
    **options(service="aether", other_services=[], management_port=8080),
}


def journal(module: AnsibleModule, *more: str) -> str:
    services = [module.params["service"], *module.params["other_services"]]
    command = ["journalctl", "--quiet", "--utc", *("--unit=" + name for name in services), *more]
    return str(module.run_command(command, errors="replace")[1])


def thread_dump(module: AnsibleModule, process: Process) -> str:
    """Of a JVM that catches SIGQUIT. It would end others, such as a JVM with -Xrs."""
    began = int(time.time())
    caught = process.field("SigCgt")
    if not caught or not int(caught, 16) >> (signal.SIGQUIT - 1) & 1:
        return ""
    os.kill(process.pid, signal.SIGQUIT)
    time.sleep(DUMPED_WITHIN)
    written = journal(module, "--output=cat", "--since=@%d" % began)
    return "".join(written.partition("Full thread dump")[1:])


def disks(paths: list[str]) -> list[dict[str, Any]]:
    """The disks of these paths, each once."""
    found: dict[int, dict[str, Any]] = {}
    for path in map(existing, paths):
        state = os.statvfs(path)
        size = state.f_blocks * state.f_frsize >> 20
        has_inodes = state.f_favail > 0 or state.f_files == 0  # some file systems count none
        disk = {"path": path, "size_mb": size, "free_mb": free_mb(path), "inodes": has_inodes}
        found.setdefault(os.stat(path).st_dev, disk)
    return list(found.values())


def lock(path: str) -> str:
    """Which play has the cluster's lock, as a sentence."""
    text = "%(owner)s has the cluster's lock since %(since)s for '%(doing)s'."
    record = read_json(path)
    return text % record if record.get("until", 0) > time.time() else ""


def main() -> None:
    began = time.time()
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given = module.params
    state, start = properties(module), service.last_start(module, 0, 0)
    is_running = state["MainPID"] != "0" and start["running"]
    is_silent = is_running and hangs(given["management_port"])
    shown = module.run_command(["systemctl", "cat", "--no-pager", given["service"]])[1]
    unit, secrets = split_unit(shown)
    secrets |= service.secrets_of_node(state)
    folder = given["config_dir"]
    paths = {*UnitFiles({"": unit}).environment_files(), *glob.glob(folder + "/*.env")}
    environment = ""
    for path in sorted(paths):
        variables = read_environment(read_text(path))
        secrets.update(secret_values("", variables, everything=True))
        environment += "%s: %s\n" % (path, ", ".join(variables))
    for name in given["other_services"]:
        secrets.update(secret_values("", read_environment(read_text(f"/etc/{name}/secrets.env"))))
    for path in glob.glob(folder + "/*.key"):
        secrets.update(secret_values("key", read_text(path)))
    files = {
        "journal.txt": journal(module, "--output=short-iso", "--lines=%d" % JOURNAL_LINES),
        "unit.txt": unit,
        "aether.toml": read_text(start["config"]),
        "environment.txt": environment,
    }
    if is_silent and not module.check_mode:
        files["threads.txt"] = thread_dump(module, main_process(state))
    found = check_start(start, {"node": given["node_id"]})
    redactor = Redactor(secrets)
    folders = [given["data_dir"], given["install_dir"], folder, "/var/log", "/tmp", "/"]
    module.exit_json(
        changed=False,
        service={name: value for name, value in state.items() if name != "ExecStart"},
        silent=is_silent,
        findings=[redactor.text(finding.sentence) for finding in found],
        disks=disks(folders),
        lock=lock(given["lock_path"]),
        files={name: redactor.text(text) for name, text in files.items() if text},
        clock={"began": began, "ended": time.time()},
    )


if __name__ == "__main__":
    main()
