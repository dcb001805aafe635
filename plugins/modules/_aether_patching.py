#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_patching
short_description: Private - check for or install the updates of a host, and check for a reboot
description:
  - The role C(aether_reboot) uses it.
options:
  manager:
    description: The host's package manager. Without it, V(reboot_checked) does not ask the system.
    type: str
    choices: [apt, dnf]
  state:
    description:
      - How far to go with the updates. Only V(upgraded) counts as a change.
      - V(reboot_checked) only tells whether the host needs a reboot, and runs the controller.
    type: str
    choices: [checked, downloaded, upgraded, reboot_checked]
    default: checked
  refresh:
    description: Refresh the package lists first.
    type: bool
    default: true
  releasever:
    description: The option C(--releasever) of dnf.
    type: str
    default: ""
  controller: {description: Set by the action plugin., type: str, default: ""}
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import re
from tempfile import TemporaryDirectory

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.system.machine import read_text
from ..module_utils.host.system.packages import Apt, Dnf
from ..module_utils.host.system.rebooting import contains, debian_requires_reboot
from ..module_utils.host.system.runtimes import OS_RELEASE

ARGUMENT_SPEC = {
    "manager": {"choices": ["apt", "dnf"]},
    **options(state=("checked", "downloaded", "upgraded", "reboot_checked")),
    **options(refresh=True, releasever="", controller=""),
}


def manager_for(module: AnsibleModule, scratch: str = "") -> Apt | Dnf:
    if module.params["manager"] == "apt":
        return Apt(module.run_command, scratch)
    return Dnf(module.run_command, scratch, module.params["releasever"])


def update(module: AnsibleModule) -> bool:
    """Bring the updates to the requested state. Returns whether there are any."""
    if module.check_mode:
        with TemporaryDirectory(dir="/var/tmp") as scratch:  # too large for a folder in memory
            manager = manager_for(module, scratch)
            manager.refresh()
            return manager.has_updates()
    manager = manager_for(module)
    if module.params["refresh"]:
        manager.refresh()
    if not manager.has_updates():
        return False
    if module.params["state"] == "downloaded":
        manager.download()
    elif module.params["state"] == "upgraded":
        manager.upgrade()
    return True


def patch(module: AnsibleModule) -> Data:
    has_updates = update(module)
    is_amazon = re.search(r'^ID="?amzn', read_text(OS_RELEASE), re.M)
    if is_amazon and not module.params["releasever"]:
        module.warn(
            "Amazon Linux publishes its updates in new releases. To get them, set"
            " aether_dnf_releasever to latest, or to a release."
        )
    changed = has_updates and module.params["state"] == "upgraded"
    return {"changed": changed, "has_updates": has_updates}


def check_reboot(module: AnsibleModule) -> Data:
    if module.params["manager"] == "dnf":
        is_required = Dnf(module.run_command).requires_reboot()
    else:
        is_required = module.params["manager"] == "apt" and debian_requires_reboot()
    runs_controller = contains(module.params["controller"])
    return {"changed": False, "is_required": is_required, "runs_controller": runs_controller}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    work = check_reboot if module.params["state"] == "reboot_checked" else patch
    try:
        module.exit_json(**work(module))
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))


if __name__ == "__main__":
    main()
