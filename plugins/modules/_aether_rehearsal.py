# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_rehearsal
short_description: Private - try a JAR with temporary nodes on one host
description:
  - Starts three nodes of a JAR on the host, and does with them what the playbooks do with a
    cluster.
    It forms one, reads, writes, changes a member, does a full restart and restores the state.
  - It also grows the cluster to five nodes, shrinks it, and reads records back.
  - After a halt, it takes those records through the archive to a new cluster.
  - The nodes run as those of M(pragmatica.aether._aether_scratch) do. They reach no member and no
    database, and systemd removes them and the JAR also if this task is killed.
  - The task only reports. The playbook C(rehearse) fails if C(not_good) is not empty.
  - Run it as root. The host needs systemd, Java and git. It takes some minutes.
options:
  jar:
    description: The JAR of the node, on the controller. A task must give it.
    type: path
  directory:
    description: The directory on the controller that gets the file with the exchanges.
    type: path
    default: ~/aether-support
  nodes:
    description: The nodes, as for M(pragmatica.aether._aether_scratch), in JSON. The action makes
      them.
    type: str
  adapter:
    description: The source of the admission adapter. The action sets it.
    type: str
    default: ""
  api_key:
    description: The key of the nodes. The action makes a new one.
    type: str
  cluster_secret:
    description: The secret of the nodes. The action makes a new one.
    type: str
  folder:
    description: The folder on the host that has the JAR. The action makes it.
    type: path
attributes:
  check_mode:
    support: none
    description: Is skipped, because it starts nodes and writes a file.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import fcntl
import grp
import json
import os
import pwd
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.installed.obstacles import lacks_git
from ..module_utils.host.scratch import Scratch
from ..module_utils.host.system.runtimes import find_java
from ..module_utils.operations.ending import end_with_reader
from ..module_utils.operations.rehearsal import run as rehearsal

LONGEST = 3600.0  # seconds, after which systemd ends the nodes by itself
NO_GIT = (
    "The host has no git, without which the nodes do not start. Install git there: a rehearsal"
    " installs nothing."
)
ARGUMENT_SPEC = {
    **{name: {"type": "str", "no_log": True} for name in ("api_key", "cluster_secret", "nodes")},
    **options("path", jar=str, folder=str, directory="~/aether-support"),
    **options(adapter=""),
}


def on_this_host(module: Any, node: Data) -> Data:
    """The node with the group that its user has here. Makes its folders."""
    java, version = find_java(module.run_command, node["command"][0])
    if not version:
        text = "The host has no program %s. Install Java 25, or set aether_java to its path."
        raise AetherError("java", text % java)
    node = {**node, "command": [java, *node["command"][1:]]}
    user = pwd.getpwnam(node["user"])
    group = grp.getgrgid(user.pw_gid).gr_name
    for folder in node["folders"]:
        os.makedirs(folder)
        os.chown(folder, user.pw_uid, user.pw_gid)
    files = [{**file, "group": group} for file in node["files"]]
    return {**node, "group": group, "files": files}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    folder = Path(module.params["folder"])
    # The unit of the folder waits for this lock, so the folder ends with this process.
    fcntl.flock(os.open(folder / "user", os.O_CREAT, 0o600), fcntl.LOCK_EX)
    module.run_command(["systemctl", "stop", "--no-block", folder.name])
    end_with_reader()
    os.umask(0o022)  # the node's user has to enter the folders
    name = module.params["service"] = folder.name + "-nodes"
    try:
        if lacks_git({"keeper": True}):  # the nodes run as if they had one
            raise AetherError("no_git", NO_GIT)
        params = {**module.params}
        params["nodes"] = [on_this_host(module, node) for node in json.loads(params["nodes"])]
        with Scratch(module, name, LONGEST) as scratch:
            result = scratch.inside(lambda: rehearsal.run(params, scratch, str(folder), module.log))
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
