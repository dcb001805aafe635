#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_reboot_info
short_description: Private - find out whether a host needs a reboot, and runs the controller
description:
  - The role C(aether_reboot) uses it.
options:
  manager:
    description: The host's package manager. Without it, the system is not asked.
    type: str
    choices: [apt, dnf]
  controller:
    description: Set by the action plugin.
    type: str
    default: ""
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.system.packages import Dnf
from ..module_utils.host.system.rebooting import contains, debian_requires_reboot

ARGUMENT_SPEC = {"manager": {"choices": ["apt", "dnf"]}, **options(controller="")}


def is_required(module: AnsibleModule) -> bool:
    if module.params["manager"] == "dnf":
        return Dnf(module.run_command).requires_reboot()
    return module.params["manager"] == "apt" and debian_requires_reboot()


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    try:
        module.exit_json(
            changed=False,
            is_required=is_required(module),
            runs_controller=contains(module.params["controller"]),
        )
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))


if __name__ == "__main__":
    main()
