#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_adopt
short_description: Private - prepare a host whose node was installed by hand
description:
  - Keeps a copy of the node's unit and configuration in C(/var/backups/SERVICE-before-adopt).
  - Copies the JAR that runs to the builds in O(install_dir), and every JAR of the node's Maven
    repository to O(data_dir). That folder and O(user) must exist.
  - A node without a unit gets one with its present command, which is not started.
  - The node runs on as it is. The playbook C(adopt) restarts it afterwards.
  - Does nothing on a host that is adopted, or on which no node runs. Run it as root.
extends_documentation_fragment:
  - pragmatica.aether.installed_node
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import with_code
from ..module_utils.host.adopt.foreign_node import find_node
from ..module_utils.host.adopt.takeover import NoRoom, Takeover
from ..module_utils.host.installed.obstacles import OF_NODE

ARGUMENT_SPEC = OF_NODE


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    os.umask(0o022)
    changed: list[str] = []
    try:
        node = find_node(module).node
        changed = Takeover(node).prepare() if node else []
    except (NoRoom, OSError, ValueError) as error:
        text = "The host cannot be prepared: %s. No member was changed." % str(error).rstrip(".")
        module.fail_json(msg=with_code(text, "not_prepared"))
    module.exit_json(changed=bool(changed), changed_files=changed)


if __name__ == "__main__":
    main()
