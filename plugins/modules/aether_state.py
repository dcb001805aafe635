#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_state
short_description: Save the state of a cluster to a directory, and restore it
version_added: 0.2.0
description:
  - Aether keeps a cluster's state in memory, and loses it when all nodes stop. This module saves
    the state to a directory, and restores it from there. A saved state has the blueprints, the
    instance counts, the thresholds, the logging levels, the configuration overrides, and the JARs
    of the slices.
  - Aether's API hides the values of secret overrides, and returns only the slices of a blueprint.
    Give the rest in O(overrides) and O(blueprint_files), or accept its loss with O(allow).
    Otherwise the task refuses to save, and lists what is missing.
  - The task verifies a saved state before it gives the directory its name. The directory is
    therefore either complete, or does not exist.
  - O(state=restored) sends only what the cluster lacks. If the cluster has something newer, the
    task refuses, and lists it.
  - Of a state that was saved from the April builds, only the settings are restored. The task warns,
    and names the applications that must be rebuilt.
options:
  path:
    description: The directory of this saved state, on the machine where the task runs.
    type: path
    required: true
  state:
    description:
      - V(saved) writes the state to O(path). If the directory already has the same state, the task
        changes nothing. It never overwrites a different one.
      - V(restored) restores the state from O(path), and waits until every slice is active.
      - V(noted) is for the playbook C(full_restart), and records its O(phase). The phase
        V(stopping) is refused if the cluster has changed since the state was saved.
      - V(fetched) is for resuming a full restart that another controller began. It copies the state
        from the file O(copy) on the host to O(path).
    type: str
    choices: [saved, restored, noted, fetched]
    default: restored
  cluster:
    description: The name of the cluster in the saved state.
    type: str
    default: aether
  source:
    description: The member whose state is saved, even if others show another one. Required if two groups of the same size show different states.
    type: str
    default: ""
  blueprint_files:
    description: Files with the applied blueprints in TOML, on the machine where the task runs. They must have the same slices as the cluster.
    type: list
    elements: path
    default: []
  overrides:
    description: >-
      The values of the configuration overrides that the API hides, by their keys. They are not
      written to the saved state, so give them both when you save and when you restore.
    type: dict
    default: {}
  allow:
    description:
      - The parts of the state whose loss you accept when they cannot be saved.
      - V(blueprint) is everything in a blueprint's file except its slices.
      - V(counts) is the wanted numbers of instances, if no member shows them.
      - V(override) is the hidden value of a configuration override.
      - V(artifact) is a JAR that cannot be read.
      - V(orphan) is a slice that belongs to no blueprint.
      - V(dormant) is a blueprint that the cluster has rejected.
      - V(nothing) is the whole state, if no member that answers is ready or shows any state.
    type: list
    elements: str
    choices: [blueprint, counts, override, artifact, orphan, dormant, nothing]
    default: []
  overwrite:
    description: >-
      Restore even if the cluster has something newer, and overwrite that. Whatever exists only in
      the cluster stays.
    type: bool
    default: false
  max_instances:
    description:
      - Restore each slice that was scaled up with at most this many instances, for example into a
        smaller cluster. V(0) sets no limit.
      - A slice never gets fewer instances than its blueprint has.
    type: int
    default: 0
    version_added: 0.7.0
  keep_newer:
    description: Restore what is missing, and keep newer state of the cluster.
    type: bool
    default: false
  allow_starting:
    description: Restore although a member is starting. That member may come up out of sync.
    type: bool
    default: false
    version_added: 0.3.0
  phase:
    description: The phase of the full restart, for O(state=noted). V(stopped) is the same as V(stopping).
    type: str
    choices: [saved, stopping, stopped, formed, restored]
  packed:
    description: Also write the saved state to one file, RV(packed), to copy it to other hosts.
    type: bool
    default: false
  copy:
    description: A file on the host that was written with O(packed), for O(state=fetched).
    type: path
    default: ""
  since:
    description: When the cluster was stopped, in seconds since 1970, for RV(downtime_seconds).
    type: float
    default: 0.0
    version_added: 0.4.0
  timeout:
    description: >-
      Seconds to wait until every slice has all its instances. After that time, the task succeeds
      with a warning if each slice has at least its minimum.
    type: float
    default: 60.0
  stable_for:
    description: Seconds for which every slice must stay active.
    type: float
    default: 0.5
seealso:
  - module: pragmatica.aether.aether_blueprint
    description: Apply a single blueprint.
  - module: pragmatica.aether.aether_settings
    description: Set configuration overrides and logging levels.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Save the state
  pragmatica.aether.aether_state:
    state: saved
    path: states/before-the-upgrade
    blueprint_files: [shop.toml]

- name: Restore the state
  pragmatica.aether.aether_state:
    state: restored
    path: states/before-the-upgrade
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
  returned: always
  type: str
missing_jars:
  description: The artifacts whose JARs the saved state lacks. If there are any, the backup is incomplete, and the task warns.
  returned: when O(state=saved) succeeds
  type: list
  version_added: 0.6.0
  elements: str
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
  description: For branching on a failure, C(kind), which is C(bad_input), C(no_member_answers), C(refused), C(other_state), C(newer_state),
    C(incomplete), C(unwritable), C(write_failed), C(not_settled), C(differs) or C(late_change), and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: newer_state, newer: ["threshold cpu.usage: 0.5/0.8, not 0.6/0.9"]}
path:
  description: The directory.
  returned: always
  type: str
state:
  description:
    - What counts. C(blueprints), each C(id) with C(slices) of C(artifact), C(instances), C(minimum); C(counts), artifact to the instances that are wanted now,
      null if unknown; C(thresholds), metric to C(warning) and C(critical); C(levels), logger to level; C(overrides), keys alone;
      C(artifacts), those of the blueprints that the repository has, with C(sha1) and C(size).
    - Null if no member answers.
  returned: when the members were asked
  type: dict
  sample:
    blueprints: [{id: "org.example:shop:1.0.0", slices: [{artifact: "org.example:cart:1.0.0", instances: 3, minimum: 2}], dependencies: [], further: []}]
    counts: {"org.example:cart:1.0.0": 3}
    thresholds: {cpu.usage: {warning: 0.6, critical: 0.9}}
    levels: {}
    overrides: []
    artifacts: {}
members:
  description: The members that show this state, the largest group that agrees.
  returned: when the members were asked
  type: list
  elements: str
  sample: [n1, n2]
others:
  description: Groups of other members, each with C(members) and C(difference), the state that they show instead.
  returned: when the members were asked
  type: list
  elements: dict
  sample: [{members: [n3], difference: [nothing at all]}]
tied:
  description: Members of another group of the same size. Then set O(source).
  returned: when the members were asked
  type: list
  elements: str
losses:
  description: What cannot be restored, each with C(code), C(sentence), and the C(option) that allows it.
  returned: when the members were asked
  type: list
  elements: dict
  sample:
    - code: override
      sentence: "The API hides the value of the configuration override my.key. Give it in aether_overrides."
      option: aether_state_allow=override
troubles:
  description: Sentences about members that answer, but whose state cannot be read.
  returned: when the members were asked
  type: list
  elements: str
table:
  description: A table of each member's state, line by line.
  returned: when the members were asked
  type: list
  elements: str
packed:
  description: One file with the whole saved state. It is deleted at the end of the playbook.
  returned: when O(packed) and the state was saved
  type: str
restored:
  description: What was restored, or in check mode would be.
  returned: when O(state=restored)
  type: list
  elements: str
saved:
  description: The saved state in O(path), with C(summary) and date (C(at)).
  returned: when O(state=restored)
  type: dict
  sample: {summary: "blueprints: 1, slices: 1, thresholds: 2, logging levels: 0, configuration overrides: 0, artifacts: 0", at: "2026-11-29T02:45:00Z"}
journal:
  description: The phases so far, each with C(phase) and C(at), seconds since 1970.
  returned: when O(state=noted)
  type: list
  elements: dict
  sample: [{phase: stopping, at: 1795920000.0, ids: [n1, n2, n3]}]
downtime_seconds:
  description: Seconds from the first stop until every slice was active. Null before that.
  returned: when O(state) is V(restored) or V(noted)
  type: float
  sample: 27.4
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.state import state

if __name__ == "__main__":
    run_module(state)
