# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a playbook as a user does: with README's ansible.cfg, and the smallest inventory."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from hosts import SSH_OPTIONS, ssh_key, to_yaml

from .access import secret
from .bed import COPY_FOLDER, GROUP, ROOT, Bed, required_path

CONFIG = """\
[defaults]
stdout_callback = pragmatica.aether.progress
callbacks_enabled = pragmatica.aether.support_bundle
log_path = ansible.log
interpreter_python = auto_silent
forks = 20
collections_path = collections
# The default takes processor time from the nodes, which share this machine.
internal_poll_interval = 0.01
"""
ROLES_PLAYBOOK = "roles.yml"
DRAIN_PLAYBOOK = "drain.yml"
TARGET = "green"  # the group to which a switchover leads
HISTOGRAM = "-XX:+PrintClassHistogram"  # at SIGQUIT; the unit's restrictions keep jcmd out
FOR_SHARED_CORES = {
    "aether_gc": "g1",
    "aether_java_options": ["-XX:TieredStopAtLevel=1", "-XX:ActiveProcessorCount=8", HISTOGRAM],
    "aether_allow_overload": True,  # each host counts the nodes of the others as its own load
}


def real_jar() -> Path:
    return required_path("AETHER_JAR", "a real aether-node.jar of 1.0.0-rc4")


def next_jar() -> Path:
    return required_path("AETHER_NEXT_JAR", "a real aether-node.jar of the next release")


def of_readme(mark: str) -> str:
    """Return the block of README that has this text."""
    blocks = re.findall(r"```\w+\n(.*?)```", (ROOT / "README.md").read_text("utf-8"), re.S)
    return next(block for block in blocks if mark in block)


def write_project(bed: Bed) -> None:
    (bed.folder / "ansible.cfg").write_text(CONFIG)
    (bed.folder / ROLES_PLAYBOOK).write_text(of_readme("aether_roll"))
    (bed.folder / DRAIN_PLAYBOOK).write_text(of_readme("aether_drain:"))
    link = bed.folder / "collections/ansible_collections/pragmatica/aether"
    link.parent.mkdir(parents=True, exist_ok=True)
    link.unlink(missing_ok=True)
    link.symlink_to(Path(os.environ.get("AETHER_COLLECTION", ROOT)).resolve())


def write_inventory(
    bed: Bed,
    members: Mapping[str, str],
    others: Mapping[str, str],
    target: Mapping[str, str] | None = None,
    more: Mapping[str, str] | None = None,
) -> None:
    """Write the inventory, with ``more`` variables.

    ``target``: the members of a second cluster, which gets the next release.
    """

    def addresses(hosts: Mapping[str, str]) -> dict:
        return {name: {"ansible_host": bed.pool.ip(host)} for name, host in sorted(hosts.items())}

    variables = {
        "ansible_user": "root",
        "ansible_ssh_private_key_file": str(ssh_key()),
        "ansible_ssh_common_args": " ".join(SSH_OPTIONS),
        "aether_jar": str(next_jar() if bed.state.has_next_jar else real_jar()),
        "aether_cluster_secret": secret(bed.state.secret_number),
        "aether_slice_instances": 3,  # else the autoscaler changes the counts between two runs
        **FOR_SHARED_CORES,
        **(more or {}),
    }
    if bed.state.has_copy:
        variables["aether_state_copy"] = COPY_FOLDER
    if bed.monitoring.exists():
        variables["aether_management_from"] = [bed.pool.admitted_address()]
    if bed.state.group != GROUP or target:
        variables["aether_group"] = bed.state.group
    inventory = {bed.state.group: {"hosts": addresses(members), "vars": variables}}
    if target:
        of_target = {**variables, "aether_group": TARGET, "aether_jar": str(next_jar())}
        inventory[TARGET] = {"hosts": addresses(target), "vars": of_target}
    if others:
        inventory["ungrouped"] = {"hosts": addresses(others)}
    (bed.folder / "inventory.yml").write_text(to_yaml(inventory))


def play(
    bed: Bed,
    playbook: str,
    arguments: Sequence[str],
    log: Path,
    kill_when: Callable[[], bool] | None = None,
    is_shown: bool = False,
) -> int:
    """Return the exit code. The output goes to the log, and Ansible's details beside it."""
    write_project(bed)
    name = playbook if playbook.endswith(".yml") else f"pragmatica.aether.{playbook}"
    command = ["ansible-playbook", "-i", "inventory.yml", name, *arguments]
    if bed.state.group != GROUP:
        command += ["-e", f"aether_group={bed.state.group}"]
    began = time.monotonic()
    process = subprocess.Popen(
        command,
        cwd=bed.folder,
        env=environment(bed, log),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        start_new_session=True,
    )

    def copy_output() -> None:
        with open(log, "a", buffering=1) as file:
            file.write(f"{time.strftime('%T')} $ {' '.join(command)}\n")
            for line in process.stdout:
                stamped = f"{time.strftime('%T')} {time.monotonic() - began:5.1f} {line}"
                file.write(stamped)
                if is_shown:
                    print(stamped, end="", flush=True)

    copier = threading.Thread(target=copy_output, daemon=True)
    copier.start()
    try:
        if kill_when is None:
            process.wait()
        while process.poll() is None and not kill_when():
            time.sleep(0.2)
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
    copier.join(2)  # a worker that has survived may hold the pipe
    return process.wait()


def environment(bed: Bed, log: Path) -> dict[str, str]:
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("ANSIBLE_", "AETHER_"))
    }
    return {
        **inherited,
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "ANSIBLE_CONFIG": str(bed.folder / "ansible.cfg"),
        "ANSIBLE_LOG_PATH": str(log.with_suffix(".ansible.log")),
        "XDG_STATE_HOME": str(bed.memory / "controller"),
        "PYTHONUNBUFFERED": "1",
    }
