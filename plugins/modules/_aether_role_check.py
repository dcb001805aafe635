# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_role_check
short_description: Private - check the variables of the role that runs it
version_added: 0.9.0
description:
  - Each role begins with it. It runs on the controller. Any version may change it.
options:
  gathered:
    description: Whether the role has tried to gather the facts that the variables use.
    type: bool
    default: false
extends_documentation_fragment:
  - pragmatica.aether.read_only
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
needs_facts:
  description: Whether the role has to gather or set facts, or to keep this result for later roles.
  returned: success
  type: bool
checks_all_hosts:
  description: Whether this host does the preflight of all hosts, which do not run in lockstep.
  returned: for the role aether_preflight with the strategy C(free) or C(host_pinned)
  type: bool
is_inspected:
  description: Whether the roles directly before this one have only inspected the host.
  returned: success
  type: bool
translated:
  description: The facts that the role needs, each with C(host), C(name) and C(value).
  returned: success
  type: list
  elements: dict
new:
  description: Those of them that are not set yet.
  returned: success
  type: list
  elements: dict
parameters:
  description: The names of the variables that this role and earlier ones were given.
  returned: success
  type: list
  elements: dict
"""
