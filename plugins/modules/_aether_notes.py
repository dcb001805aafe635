# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_notes
short_description: Private - write or remove notes of a step on a host
description:
  - Role C(aether_roll) runs it. Everybody may read the files.
options:
  notes:
    description: The files, in the order in which they are written.
    type: list
    elements: dict
    required: true
    suboptions:
      path: {description: The file., type: path, required: true}
      text: {description: "Its line. Without one, the file is removed.", type: str}
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.files import replacing
from ..module_utils.basics.options import options, required

NOTE = {**required(path="path"), **options(text=str)}
ARGUMENT_SPEC = {"notes": {"type": "list", "elements": "dict", "required": True, "options": NOTE}}


def write_note(path: str, text: str | None) -> None:
    if text is None:
        Path(path).unlink(missing_ok=True)
        return
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with replacing(path, durable=False) as file:
        os.fchmod(file.fileno(), 0o644)  # the keeper reads the mark, as another user
        file.write(f"{text}\n".encode() if text else b"")


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    notes = module.params["notes"]
    changed = any(note["text"] is not None or os.path.lexists(note["path"]) for note in notes)
    try:
        for note in () if module.check_mode else notes:
            write_note(note["path"], note["text"])
    except OSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
