#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_packages
short_description: Private - check for, download or install the updates of a host
description:
  - The role C(aether_reboot) uses it.
options:
  manager:
    description: The host's package manager.
    type: str
    choices: [apt, dnf]
    default: apt
  state:
    description: How far to go. Only V(upgraded) counts as a change.
    type: str
    choices: [checked, downloaded, upgraded]
    default: checked
  refresh:
    description: Refresh the package lists first.
    type: bool
    default: true
  releasever:
    description: The option C(--releasever) of dnf.
    type: str
    default: ""
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import re
from tempfile import TemporaryDirectory

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.system.machine import read_text
from ..module_utils.host.system.packages import Apt, Dnf
from ..module_utils.host.system.runtimes import OS_RELEASE

ARGUMENT_SPEC = options(
    manager=("apt", "dnf"), state=("checked", "downloaded", "upgraded"), refresh=True, releasever=""
)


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


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    try:
        has_updates = update(module)
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))
    is_amazon = re.search(r'^ID="?amzn', read_text(OS_RELEASE), re.M)
    if is_amazon and not module.params["releasever"]:
        module.warn(
            "Amazon Linux publishes its updates in new releases. To get them, set"
            " aether_dnf_releasever to latest, or to a release."
        )
    changed = has_updates and module.params["state"] == "upgraded"
    module.exit_json(changed=changed, has_updates=has_updates)


if __name__ == "__main__":
    main()
