#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_adopt_info
short_description: Private - read a node that was installed by hand
description:
  - Finds the node's process on the host, and reads its command, environment, unit and
    configuration. Changes nothing. Run it as root.
  - The result has the node's secrets. Give the task C(no_log=true).
  - M(pragmatica.aether._aether_adopt_check) compares the result with the inventory.
extends_documentation_fragment:
  - pragmatica.aether.installed_node
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.host.adopt.foreign_node import Found, find_node
from ..module_utils.host.installed.obstacles import OF_NODE

ARGUMENT_SPEC = OF_NODE


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    try:
        found = find_node(module).as_data()
    except (OSError, LookupError) as error:  # no_log would hide the reason of a failure
        text = "The node cannot be read (%s). It may have ended just now. Run the playbook again."
        found = Found(why_not=text % error).as_data()
    module.exit_json(changed=False, **found)


if __name__ == "__main__":
    main()
