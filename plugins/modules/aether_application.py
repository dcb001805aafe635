# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_application
short_description: Show what is released, and repair migrations of databases
version_added: 0.4.0
description:
  - Returns the deployed applications, and the migration version of each of their databases. The
    task changes nothing unless you give O(retry).
  - Use O(retry) to run a failed migration again. If a migration hangs, cancel its statement in the
    database, and then use O(retry).
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
options:
  retry:
    description: >-
      Run the failed migration of this database again. Name its configuration section, such as
      V(database.stock).
    type: str
  timeout:
    description: Seconds that the migration may take.
    type: float
    default: 600.0
seealso:
  - module: pragmatica.aether.aether_deploy
    description: Deploy an application, and run its migrations.
  - module: pragmatica.aether.aether_database_info
    description: Test whether a host can use its databases.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Show the applications and their databases
  pragmatica.aether.aether_application:
  register: released

- name: Run a failed migration again
  pragmatica.aether.aether_application:
    retry: database
  when: released.databases | selectattr('status', 'eq', 'failed') | list | length > 0
"""

RETURN = r"""
msg:
  description: What was found or done, as a sentence.
  returned: always
  type: str
endpoints:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: str
api:
  description: The API of the members, always V(rc4).
  returned: when a member was asked
  type: str
cluster:
  description: What each member says, as M(pragmatica.aether.aether_info) returns it.
  returned: when the members were asked
  type: dict
quorum:
  description: Whether the cluster has its majority, as M(pragmatica.aether.aether_info) returns it.
  returned: when the members were asked
  type: dict
actions:
  description: The writes that were sent, each with C(method), C(path), C(node), C(why) and C(sent).
  returned: when the members were asked
  type: list
  elements: dict
waited:
  description: How long the task waited in C(seconds), and how often it asked (C(polls)).
  returned: when the members were asked
  type: dict
applications:
  description:
    - C(blueprint), the id in the cluster; C(version), the released one; C(since) when it runs;
      C(outcome) of the last deployment; C(slices), artifact and number of instances.
    - C(since) and C(outcome) are null for what other tools have applied.
  returned: success
  type: list
  elements: dict
  sample:
    - blueprint: org.example:shop:1.0.0
      version: org.example:shop:1.1.0
      since: 2026-12-21 14:03 UTC
      outcome: released
      slices: {"org.example:cart:1.1.0": 3}
databases:
  description:
    - C(name), C(version), the last C(migration), its C(status), and the C(reason) if it failed.
  returned: success
  type: list
  elements: dict
  sample:
    - {name: database, version: 2, migration: V002__index.sql, status: completed, reason: null}
application_table:
  description: The applications as lines of text.
  returned: success
  type: list
  elements: str
database_table:
  description: The databases as lines of text.
  returned: success
  type: list
  elements: str
slice_table:
  description: Which node runs which slice, as lines of text.
  returned: success
  type: list
  elements: str
failure:
  description:
    - For branching on a failure, C(kind) and what belongs to it; C(refusals) with C(code),
      C(sentence) and C(option).
    - C(kind) is C(refused), C(not_migrated), C(write_failed) or C(no_member_answers).
  returned: on failure
  type: dict
  sample: {kind: not_migrated}
"""

from ..module_utils.operations.applications import application
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(application)
