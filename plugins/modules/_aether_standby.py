#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_standby
short_description: Private - read or change what a switchover has noted on a host
description:
  - Part of the playbook C(switchover).
  - Without O(note) and O(proof), it only inspects the host.
options:
  note:
    description: The standby note to write.
    type: dict
  proof:
    description: What a proven target was built from.
    type: dict
  empty:
    description: After writing O(note), remove the node and the keeper, and set saved states aside.
    type: bool
    default: false
  cluster_name: {description: The name of the saved states., type: str, default: aether}
extends_documentation_fragment:
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.process
  - pragmatica.aether.installed_node.needs
  - pragmatica.aether.installed_node.ports
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import json
import os
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.basics.files import replacing
from ..module_utils.basics.options import options
from ..module_utils.basics.standby import PROMOTED, Standby
from ..module_utils.host import side
from ..module_utils.host.installed.obstacles import NEEDS, OF_NODE
from ..module_utils.host.notes.standby import PROOF, write_note

ARGUMENT_SPEC = {
    **OF_NODE,
    **NEEDS,
    **options(note=dict, proof=dict, empty=False, cluster_name="aether"),
    **options(cluster_port=8090, management_port=8080, app_http_port=8070, keeper_port=9186),
}


def write(given: Data) -> bool:
    """Write the proof or the note. A proof lasts only through the promotion."""
    proof = Path(given["install_dir"], PROOF)
    if given["proof"] is not None:
        with replacing(proof) as file:
            file.write(json.dumps(given["proof"]).encode())
        return True
    note = Standby.from_data(given["note"])
    if note.phase != PROMOTED:
        proof.unlink(missing_ok=True)
    return write_note(given["install_dir"], note)


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given = module.params
    if module.check_mode or (given["note"] is None and given["proof"] is None):
        module.exit_json(changed=False, found=side.inspect(module))
    os.umask(0o022)  # the node and the keeper must get through a new folder
    try:
        changed = write(given)
        if given["empty"]:
            side.empty(module)
    except OSError as error:
        message = f"{given['install_dir']} cannot be changed: {error}. Fix the host."
        module.fail_json(msg=with_code(message, "path"))
    module.exit_json(changed=changed or given["empty"])


if __name__ == "__main__":
    main()
