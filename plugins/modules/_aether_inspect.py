#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_inspect
short_description: Private - take the cluster's lock on a host, and inspect the host
description:
  - Does the work of M(pragmatica.aether._aether_lock) and M(pragmatica.aether._aether_host_info) in
    one visit, and returns what the latter does.
options:
  lock:
    description: As the options of M(pragmatica.aether._aether_lock). Without it, no lock is taken.
    type: dict
    suboptions:
      doing: {description: What the run does., type: str, required: true}
      seconds: {description: Seconds until the lock expires., type: float, required: true}
      path: {description: The file with the lock., type: path, required: true}
      instead_of: {description: Runs to take over from., type: list, elements: str, default: []}
      leaving: {description: Members that the run stops., type: list, elements: str, default: []}
      run: {description: Set by the action plugin., type: str, default: ""}
      owner: {description: Set by the action plugin., type: str, default: ""}
extends_documentation_fragment:
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.process
  - pragmatica.aether.installed_node.needs
  - pragmatica.aether.installed_node.inspection
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options, required
from ..module_utils.host.inspection import OPTIONS, inspect_host, running_keeper
from ..module_utils.host.notes.locking import change_lock

LOCK = {
    **required(doing="str", seconds="float", path="path"),
    **options(instead_of=[], leaving=[], run="", owner=""),
}
ARGUMENT_SPEC = {**OPTIONS, "lock": {"type": "dict", "options": LOCK}}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    request = module.params["lock"]
    # First, so that no other run changes what is found.
    lock = change_lock(module, "taken", **request) if request else {}
    keeper = running_keeper(module, module.params["keeper_service_name"])
    module.exit_json(changed=False, lock=lock, running_keeper=keeper, **vars(inspect_host(module)))


if __name__ == "__main__":
    main()
