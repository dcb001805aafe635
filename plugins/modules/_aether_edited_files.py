#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_edited_files
short_description: Private - keep a copy of managed files that were edited on the host
description:
  - Part of the role C(aether_monitoring).
  - Call it before the files are written. It does not write them.
options:
  record:
    description: The file with the checksums of what the collection has written.
    type: path
    required: true
  files:
    description: The wanted files, as for M(pragmatica.aether._aether_service).
    type: list
    elements: dict
    default: []
    suboptions:
      path: {description: Path of the file., type: path, required: true}
      content: {description: Content of the file., type: str}
      secret_content: {description: Content with secrets in Base64., type: str}
      owner: {description: Not used., type: str, default: root}
      group: {description: Not used., type: str, default: root}
      mode: {description: Not used., type: str, default: "0644"}
      shared: {description: Not used., type: bool, default: false}
  prometheus_files:
    description: More of them, as P(pragmatica.aether._alert_rules#filter) returns them.
    type: list
    elements: dict
    default: []
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import with_code
from ..module_utils.basics.options import required
from ..module_utils.host.config.edited_files import keep_copies
from ..module_utils.host.installed.running import text_of
from ..module_utils.host.installed.written_files import FILE

ARGUMENT_SPEC = {
    **required(record="path"),
    "files": {"type": "list", "elements": "dict", "default": [], "options": FILE},
    "prometheus_files": {"type": "list", "elements": "dict", "default": []},
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given = module.params
    wanted = {file["path"]: text_of(file) for file in given["files"]}
    wanted.update({file["dest"]: file["content"] for file in given["prometheus_files"]})
    os.umask(0o022)  # the exporter must get through a new folder
    try:
        copies = keep_copies(wanted, given["record"], module.check_mode)
    except OSError as error:
        message = f"No copy of the edited files can be kept: {error}. Fix the host."
        module.fail_json(msg=with_code(message, "path"))
    module.exit_json(changed=bool(copies), notes=[copy.sentence() for copy in copies])


if __name__ == "__main__":
    main()
