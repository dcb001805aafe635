# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_copies_info
short_description: Private - find the damaged copies of partitions on a host
description:
  - Reads the names and sizes of the logs of a node. Run it as root.
options:
  data_dir:
    description: The node's data folder.
    type: path
    default: /var/lib/aether
  node_id:
    description: The id of the process.
    type: str
    required: true
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options, required
from ..module_utils.host.installed.copy_logs import read_copy_logs

ARGUMENT_SPEC = {**required(node_id="str"), **options("path", data_dir="/var/lib/aether")}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    logs = read_copy_logs(module.params["data_dir"], module.params["node_id"])
    module.exit_json(changed=False, has_history=logs)


if __name__ == "__main__":
    main()
