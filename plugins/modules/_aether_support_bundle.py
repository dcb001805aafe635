#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_support_bundle
short_description: Private - write the bundle, without secrets
description:
  - Asks every member for its own view, and writes an archive with these views and what M(pragmatica.aether._aether_support_info) has collected on the hosts.
    Its file C(README.md) begins with what looks wrong.
  - Never fails because members or hosts do not answer. The playbook C(support_bundle) is the usual way to use it.
  - Values of inventory variables that are secret by their names, of C(aether_extra_env) and of C(aether_java_options) are replaced by C(********).
options:
  remove:
    description: Ids of the members that a stopped playbook was to remove, so that the bundle says what is left to do.
    type: list
    elements: str
    default: []
  replace:
    description: Id of the member that a stopped playbook was to replace.
    type: str
    default: ""
  directory:
    description: The directory on the controller that gets the archive.
    type: path
    default: ~/aether-support
  cluster:
    description: Name of the cluster, for the name of the archive.
    type: str
    default: aether
  stopped:
    description: A file on the controller with what a playbook showed until it stopped.
    type: path
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.hosts
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.run_operation import run_module
from ..module_utils.operations.status import support_bundle

if __name__ == "__main__":
    run_module(support_bundle)
