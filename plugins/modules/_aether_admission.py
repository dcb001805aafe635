#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_admission
short_description: Private - keep the admission adapter and its list of members
description:
  - Roles run it once for the cluster. Its action plugin visits each host that
    lacks something, and sets all options but O(phase).
options:
  phase:
    description:
      - V(before_steps) compiles the adapter where a node will start, and adds the new members.
      - V(at_end) takes those off the list that have left.
    type: str
    choices: [before_steps, at_end]
    default: before_steps
  install_dir:
    description: Where the releases and the launcher are.
    type: path
    default: /opt/aether
  members:
    description: The lines of the list.
    type: list
    elements: str
    default: []
  release:
    description: The Aether build against which the adapter is compiled. If empty, none is.
    type: str
    default: ""
  java:
    description: The node's Java.
    type: str
    default: java
  source:
    description: The source of the adapter.
    type: str
    default: ""
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.installed.adapter import compile_adapter, compiled_source
from ..module_utils.host.installed.launcher_files import LauncherFiles, parse_members
from ..module_utils.host.system.runtimes import find_java

ARGUMENT_SPEC = {
    **options(phase=("before_steps", "at_end"), members=[], release="", java="java", source=""),
    **options("path", install_dir="/opt/aether"),
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    given = module.params
    os.umask(0o022)  # the node's user reads these files
    release = Path(given["install_dir"], "releases", given["release"])
    compiles = bool(given["release"]) and compiled_source(release) != given["source"]
    files = LauncherFiles(given["install_dir"])
    members = parse_members(given["members"])
    is_other_list = bool(members) and members != files.members()
    try:
        if compiles:
            java, _version = find_java(module.run_command, given["java"])
            compile_adapter(module.run_command, java, release, given["source"])
        if is_other_list:
            files.write_members(members)
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))
    except OSError as error:
        module.fail_json(msg=with_code(f"{error}.", "path"))
    module.exit_json(changed=compiles or is_other_list)


if __name__ == "__main__":
    main()
