# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Does what the module aether_lock does, without the libraries of Ansible.

It ends with an error wherever the module would. Then the module runs, and says why.
"""

from __future__ import annotations

import json
import sys
from types import SimpleNamespace

from aether.host.locking import change_lock


def main(options: str, check_mode: bool) -> None:
    """``options``: those of the module, as JSON."""
    module = SimpleNamespace(check_mode=check_mode, fail_json=lambda **_result: sys.exit(1))
    print(json.dumps(change_lock(module, **json.loads(options))))
