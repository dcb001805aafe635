# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_end
short_description: Private - say how the playbook verify ends a run
version_added: 0.8.0
description:
  - The playbook C(verify) reads the result. It runs on the controller. Any version may change it.
extends_documentation_fragment:
  - pragmatica.aether.read_only
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
run_end:
  description: The fields of C(RunEnd) in C(plugin_utils/run/run_end.py).
  returned: success
  type: dict
"""
