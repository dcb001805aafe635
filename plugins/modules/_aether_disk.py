#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_disk
short_description: Private - read and write JARs, notes and saved states on a member's host
description:
  - The other modules of the collection run it on the members' hosts.
options:
  disk:
    description: The node's folders, user and service.
    type: dict
    required: true
  request:
    description: What to do, a method of C(Disk) in C(module_utils/host/disk.py).
    type: str
    required: true
  arguments:
    description: The arguments of that method.
    type: dict
    default: {}
attributes:
  check_mode:
    support: none
    description: In check mode, its callers only send requests that read.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options, required
from ..module_utils.host.disk import Disk

ARGUMENT_SPEC = {**required(disk="dict", request="str"), **options(arguments={})}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    serve = getattr(Disk(**module.params["disk"]), module.params["request"])
    try:
        module.exit_json(answer=serve(**module.params["arguments"]))
    except OSError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
