#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_routes
short_description: Repair lost routes and subscriptions
version_added: 0.7.0
description:
  - When an instance unloads, Aether 1.0.0-alpha and the April candidate can forget the routes or
    subscriptions of slices that still run. Members then answer 404, or messages are lost. This
    module finds such losses and repairs them.
  - The task compares the routes of the running slices with the route table of each member. It sends
    no request to your application.
  - An instance that starts registers its routes and subscriptions again. So on these Aether
    versions, the task gives each affected slice one more instance. It then removes the extra
    instances where that is safe. For that, it may drain members and put them back on duty.
  - While an instance unloads, the playbooks override the names of its topics. If a killed playbook
    has left such an override behind, the task restores the name.
  - The task fails if a route or subscription is still lost at the end.
attributes:
  diff_mode:
    support: none
    description: The message names the routes that were lost.
seealso:
  - module: pragmatica.aether.aether_info
    description: Report lost routes and subscriptions without repairing them.
  - module: pragmatica.aether.aether_blueprint
    description: Scale a slice down without losing routes.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Repair the routes after another tool has scaled a slice down
  pragmatica.aether.aether_routes:
"""

RETURN = r"""
msg:
  description: The routes that were lost, and the extra instances that stay.
  returned: always
  type: str
actions:
  description: The writes that were sent, each with C(method), C(path), C(node), C(why) and C(sent).
  returned: when the members were asked
  type: list
  elements: dict
failure:
  description: C(kind), which is C(lost_routes), C(no_member_answers), C(write_failed) or C(cannot).
  returned: on failure
  type: dict
"""

from ..module_utils.operations.applications import routes
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(routes)
