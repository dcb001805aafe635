#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_deploy
short_description: Deploy a new version of an application, and roll back if it is bad
version_added: 0.3.0
description:
  - Deploys a blueprint together with the JARs of its slices, checks that the new version works, and
    rolls back if it does not. Give the blueprint in O(src), and a path for the health check in
    O(check_path).
  - First, the task reads from the JARs what the slices need. If something cannot run on this
    cluster, it refuses, and lists all reasons at once. It also refuses a version that would lose
    all routes.
  - It reports which routes and subscriptions the new version adds or removes, and which topics lose
    messages while their subscriber is replaced.
  - It copies the JARs to the hosts, migrates the databases, replaces the previous version, and
    waits until the new one runs.
  - It then requests O(check_path) on every member, and compares the answers with those of the
    previous version. If the new version does not start, answers with errors, or has become slow,
    the task brings the previous one back.
  - A new version of a blueprint may have a new id. The task keeps the id that is deployed, because
    Aether keeps the previous id, and a new leader could start its slices again.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
options:
  src:
    description:
      - The blueprint, a file in TOML, or the JAR of a blueprint with migrations of its
        databases. On the machine where the task runs.
      - On the controller, a relative path starts at the working directory, or at the play as
        for other file tasks.
    type: path
    required: true
  jars:
    description:
      - Directories with the JARs of the slices, also Maven repositories. By default the
        directory of O(src).
    type: list
    elements: path
  check_path:
    description:
      - A path of the application, such as V(/notes/count). The task requests it with GET on every
        member, before and after the change.
      - Without it, the task knows only that the slices have started. It cannot notice a version
        that answers every request with an error.
    type: str
  check_headers:
    description: Headers for these requests, such as C(Authorization). The API key is always sent.
    type: dict
  min_healthy_time:
    description: >-
      The new version counts as healthy when it has answered as well as the previous one for this
      many seconds.
    type: float
    default: 10.0
  healthy_deadline:
    description: The deployment fails if the new version is not healthy after this many seconds.
    type: float
    default: 60.0
  revert_after:
    description: >-
      The deployment fails before O(healthy_deadline) if a member gives no good answer at all for
      this many seconds.
    type: float
    default: 3.0
  auto_revert:
    description: >-
      Roll back if the new version is bad. If Aether itself has removed the blueprint, the task
      restores the previous version even with V(false).
    type: bool
    default: true
  has_clients:
    description: >-
      Whether clients use this cluster. With V(false), the task does not warn of an outage or of
      lost messages, and its message counts no failed requests. The playbook C(switchover) sets that
      for its target.
    type: bool
    default: true
    version_added: 0.7.0
  slice_instances:
    description:
      - How many instances each slice runs. Give a number, a share of the members such as V(80%), or
        a dictionary of these by GROUP:ARTIFACT. The playbooks pass C(aether_slice_instances) here.
      - These counts replace those in the blueprint.
    type: raw
    version_added: 0.10.0
  migration_timeout:
    description: Seconds that the migrations may take. The previous version serves meanwhile.
    type: float
    default: 600.0
  prune:
    description: >-
      Remove slices that are deployed with this blueprint but are not in its new version. This also
      needs O(allow_downtime).
    type: bool
    default: false
  allow_downtime:
    description: >-
      Allow all slices of the blueprint to be down for some seconds, which O(prune) needs.
    type: bool
    default: false
  allow_unplaceable:
    description: Allow more instances than there are nodes on duty.
    type: bool
    default: false
  allow:
    description:
      - Codes of refusals that become warnings. These checks predict what the cluster does with
        the application, and may be wrong for your build of Aether.
      - V(no_check_path) replaces a running slice that has routes without O(check_path).
        V(lost_messages) replaces a running subscriber. A rollback needs neither. They were added
        in version 0.15.0.
      - V(baseline) states that the table C(aether_schema_history) has a row for each migration
        that a baseline has marked as done. It was added in version 0.15.0.
    type: list
    version_added: 0.6.0
    elements: str
    choices: [baseline, bound, closed_route, few_instances, lost_messages, migrating,
              newer_library, no_check_path, no_jar, no_routes, no_section, no_subscriber]
    default: []
attributes:
  diff_mode:
    support: full
    description: Shows the slices before and after, as YAML.
seealso:
  - module: pragmatica.aether.aether_blueprint
    description: >-
      Scale a slice, or apply a blueprint without copying JARs or checking the application.
  - module: pragmatica.aether.aether_application
    description: List the deployed applications, and repair a failed migration.
  - module: pragmatica.aether.aether_artifact
    description: Only copy the JAR of a slice.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Release an application
  pragmatica.aether.aether_deploy:
    src: shop.toml
    check_path: /notes/count

- name: Release what Maven has built, with migrations of the databases
  pragmatica.aether.aether_deploy:
    src: target/shop-1.1.0-blueprint.jar
    jars: [~/.m2/repository]
    check_path: /notes/count
    min_healthy_time: 30
"""

RETURN = r"""
msg:
  description: What was done, or why the new version is bad and what runs now, in some lines.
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
  description:
    - The leader, and what each member says of itself, as M(pragmatica.aether.aether_info)
      returns it.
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
release:
  description:
    - C(version), the id in the file; C(id), the one that the cluster keeps; C(slices) and
      C(former), artifact and number of instances.
    - C(uploaded) (copied to the hosts), C(migrated) and C(changes), what was done, or in check
      mode would be.
    - C(missing), artifact and number of instances that did not start, although each slice has its
      minimum.
  returned: when nothing was refused
  type: dict
  sample:
    version: org.example:shop:1.1.0
    id: org.example:shop:1.0.0
    slices: {"org.example:notes:1.1.0": 3}
    former: {"org.example:notes:1.0.0": 3}
    uploaded: ["org.example:notes:1.1.0"]
    migrated: {database: [V002__index.sql]}
    changes: ["org.example:notes:1.0.0 -> 1.1.0"]
requests:
  description:
    - What the application answered to O(check_path), C(before), C(meanwhile) and C(after) the
      change. Null without O(check_path).
    - Each has the number of C(requests), those that C(failed), C(median_ms), and the most
      frequent C(problem).
  returned: when the change was made
  type: dict
  sample:
    before: {requests: 24, failed: 0, median_ms: 4, problem: null}
    meanwhile: {requests: 12, failed: 2, median_ms: 5, problem: 404 No route found}
    after: {requests: 120, failed: 0, median_ms: 4, problem: null}
remarks:
  description: Remarks that are no reason to fail. They are at the end of RV(msg), too.
  returned: when a member was asked
  type: list
  elements: str
failure:
  description:
    - For branching on a failure, C(kind) and what belongs to it; C(refusals) with C(code),
      C(sentence) and C(option); C(rolled_back), whether the previous
      version runs again.
    - C(kind) is C(bad_input), C(refused), C(not_migrated), C(bad_version), or one of
      M(pragmatica.aether.aether_artifact) and
      M(pragmatica.aether.aether_blueprint).
  returned: on failure
  type: dict
  sample: {kind: bad_version, node: n1, rolled_back: true}
"""

from ..module_utils.operations.applications import deploy
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(deploy)
