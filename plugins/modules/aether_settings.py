#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_settings
short_description: List, set or remove configuration overrides and logging levels
version_added: 0.2.0
description:
  - Sets configuration overrides and logging levels through Aether's API, without a restart. The
    task sends only what differs, and waits until every member shows it.
  - An override takes precedence over the configuration file. A slice reads most values only once,
    when it is loaded, so a running instance may keep the old value.
  - Without O(config) and O(logging), the task lists the settings and changes nothing.
options:
  config:
    description:
      - The configuration overrides to set, as keys with their values. V(null) removes an override.
      - Aether hides the value of a key that contains C(password), C(secret), C(key) or C(token).
        The task cannot compare such a value, so it sets it on every run.
    type: dict
    default: {}
  logging:
    description:
      - Logging levels, each logger with V(TRACE), V(DEBUG), V(INFO), V(WARN), V(ERROR), V(FATAL) or
        V(OFF). V(null) removes the level.
    type: dict
    default: {}
  node:
    description:
      - The task refuses this option, because Aether loses an override for one node when the node's
        process ends. Set C(aether_host_config) for that host instead.
    type: str
  timeout:
    description: Seconds to wait until every member shows the change.
    type: float
    default: 30.0
attributes:
  diff_mode:
    support: full
    description: Shows the settings before and after. Values that the cluster hides are left out.
seealso:
  - module: pragmatica.aether.aether_threshold
    description: Set an alert threshold.
  - module: pragmatica.aether.aether_state
    description: Save and restore the settings with the rest of the cluster's state.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Change the greeting of a slice, and log more of the API
  pragmatica.aether.aether_settings:
    config:
      app.greet.text: Good evening
    logging:
      org.pragmatica.aether.api: DEBUG

- name: List the settings of the cluster
  pragmatica.aether.aether_settings:
  register: found

- name: Remove both again
  pragmatica.aether.aether_settings:
    config:
      app.greet.text: null
    logging:
      org.pragmatica.aether.api: null
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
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
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
quorum:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
actions:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: dict
waited:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
failure:
  description:
    - For branching on a failure, C(kind), and what belongs to it.
    - C(kind) is C(bad_input), C(refused), C(write_failed), C(not_shown), C(no_member_answers) or
      C(cannot).
  returned: on failure
  type: dict
  sample: {kind: bad_input, findings: ["'a b' is no name of a setting."]}
settings:
  description:
    - C(config) and C(logging) as they are now, or in check mode would be.
    - The value is null where the cluster hides it.
  returned: when the members were asked
  type: dict
  sample:
    config: {app.greet.text: Good evening}
    logging: {org.pragmatica.aether.api: DEBUG}
"""

from ..module_utils.operations.state import settings
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(settings)
