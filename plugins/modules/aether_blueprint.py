#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The action plugin of this name runs the module's code on the controller. That code is in plugins/:
#   ARGUMENT_SPEC and run()     module_utils/operations/applications/blueprint.py
#   the plan and its refusals   module_utils/cluster/applications/slice_plan.py
#   sending and waiting         module_utils/operations/applications/executor.py
#   the connection options      module_utils/api/connection.py

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_blueprint
short_description: Scale a slice, or apply or delete a blueprint, and wait until that is done
version_added: 0.1.0
description:
  - Scales a slice, or applies or deletes a blueprint. A slice is one part of an application, and a
    blueprint lists the slices of an application with their instance counts.
  - To scale a slice, give O(artifact) and O(instances). The task waits until exactly that many
    instances are active. If they already are, it changes nothing.
  - To apply a blueprint, give O(src), O(content), or O(id) with O(slices). To delete one, give
    O(id) and O(state=absent). This module copies no JARs and makes no health check. For both, use
    M(pragmatica.aether.aether_deploy).
  - The task refuses an invalid or unsafe change. It then lists all reasons, and the options that
    override them.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - O(artifact), O(id), O(src) and O(content) are mutually exclusive.
  - The task waits until the leader shows exactly the wanted active instances and none in another state.
    An instance on a member that does not answer counts as none, whatever the leader still shows.
  - The cluster may answer "applied" and reject the blueprint later. The task recognises this, removes the rejected blueprint, and fails.
options:
  artifact:
    description: >-
      The slice to scale to O(instances), as GROUP:ARTIFACT:VERSION. Scaling does not change the
      slice's blueprint. If you apply that blueprint again, the slice gets the blueprint's count
      back.
    type: str
  instances:
    description: >-
      The number of instances that O(artifact) should have. It is required with O(artifact). Each
      instance needs a node of its own that is on duty.
    type: int
  slice_instances:
    description:
      - How many instances each slice runs. Give a number, a share of the members such as V(80%), or
        a dictionary of these by GROUP:ARTIFACT. The playbooks pass C(aether_slice_instances) here.
      - With a blueprint, these counts replace those in the blueprint. With O(artifact), they have
        no effect.
      - With neither, the task scales all running slices to exactly these counts. Its result then
        describes no single blueprint, and its diff shows the counts.
    type: raw
    version_added: 0.10.0
  id:
    description: The id of a blueprint, as GROUP:ARTIFACT:VERSION, for O(slices) or with O(state=absent). V(GROUP:ARTIFACT) deletes any version.
    type: str
  slices:
    description: All slices of the blueprint O(id). Required with O(id), unless O(state=absent).
    type: list
    elements: dict
    suboptions:
      artifact:
        description: The slice, as GROUP:ARTIFACT:VERSION.
        type: str
        required: true
      instances:
        description: The number of instances. Aether needs 3 or more.
        type: int
        default: 3
      min_available:
        description: The smallest number that the slice can be scaled to. By default half of the instances, rounded up.
        type: int
        aliases: [minAvailable]
  src:
    description:
      - A file with a whole blueprint in TOML, on the machine where the task runs.
      - On the controller, a relative path starts at the working directory, or at the play as for other file tasks.
    type: path
  content:
    description: A whole blueprint in TOML.
    type: str
  state:
    description: V(absent) deletes the blueprint, and stops all its slices.
    type: str
    choices: [present, absent]
    default: present
  validate_only:
    description: Only check the blueprint or the number of instances. Nothing is changed.
    type: bool
    default: false
  prune:
    description:
      - Remove slices that are deployed with this blueprint but are not in its new version. Without
        this option, the task refuses such a blueprint, because Aether would keep running those
        slices.
      - Aether can remove a slice only together with its whole blueprint. The task therefore deletes
        the blueprint and applies it again, which also needs O(allow_downtime).
    type: bool
    default: false
  allow_downtime:
    description: >-
      Allow all slices of the blueprint to be down for some seconds. O(prune) needs that, and
      O(rollback_on_failure) may need it.
    type: bool
    default: false
  allow:
    description:
      - Codes of refusals that become warnings, as for M(pragmatica.aether.aether_deploy).
      - This module predicts only what the JARs that the cluster has show about routes, topics and
        calls, such as V(no_routes).
    type: list
    elements: str
    choices: [baseline, bound, closed_route, few_instances, lost_messages, migrating,
              newer_library, no_check_path, no_jar, no_routes, no_section, no_subscriber]
    default: []
    version_added: 0.8.0
  allow_swap:
    description: >-
      Allow a new version of a slice to replace all running instances at once, which interrupts the
      slice.
    type: bool
    default: false
  allow_unplaceable:
    description: Allow more instances than there are nodes on duty. The task only waits for those that have room.
    type: bool
    default: false
  rollback_on_failure:
    description:
      - Restore the previous count or blueprint if an instance fails, or if the task times out. The
        task does not do that if something else has changed the count in the meantime.
      - If a slice cannot start, Aether removes its whole blueprint. The task then restores the
        previous blueprint even without this option.
      - The rollback removes slices that were new only with O(allow_downtime), because it has to
        delete the blueprint and apply it again for that.
    type: bool
    default: false
  timeout:
    description: >-
      Seconds to wait at each stage. If no member shows the blueprint by then, the task waits 10
      more seconds to find out whether Aether has rejected it.
    type: float
    default: 60.0
  stable_for:
    description: Seconds for which the result must stay stable, in addition to O(timeout).
    type: float
    default: 1.0
attributes:
  diff_mode:
    support: full
    description: Shows the slices concerned with counts and minimums, before and after.
seealso:
  - module: pragmatica.aether.aether_deploy
    description: Deploy a new version with its JARs, a health check and a rollback.
  - module: pragmatica.aether.aether_artifact
    description: Copy the JAR of a slice to the members before you apply a blueprint.
  - module: pragmatica.aether.aether_info
    description: See which slices run on which members.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Apply a blueprint from a file
  pragmatica.aether.aether_blueprint:
    src: shop.toml

- name: Apply a blueprint from data
  pragmatica.aether.aether_blueprint:
    id: org.example:backoffice:1.0.0
    slices:
      - artifact: org.example:invoices:1.0.0
        instances: 4
        min_available: 2
      - artifact: org.example:reports:1.0.0
    rollback_on_failure: true

- name: Scale a slice up
  pragmatica.aether.aether_blueprint:
    artifact: org.example:reports:1.0.0
    instances: 5

- name: Scale a slice down
  pragmatica.aether.aether_blueprint:
    artifact: org.example:invoices:1.0.0
    instances: 3

- name: Only check a blueprint
  pragmatica.aether.aether_blueprint:
    src: shop.toml
    validate_only: true

- name: Delete a blueprint and its slices
  pragmatica.aether.aether_blueprint:
    id: org.example:old:1.0.0
    state: absent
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
    - For branching on a failure, C(kind) and what belongs to it; C(refusals) with C(code), C(sentence) and C(option); C(findings), what is wrong with the
      blueprint.
    - C(kind) is C(bad_input), C(refused), C(rejected), C(failed), C(not_settled), C(overruled), C(write_failed), C(no_member_answers), C(lost_routes)
      or C(cannot).
  returned: on failure
  type: dict
  sample: {kind: refused, refusals: [{code: unplaceable, option: "allow_unplaceable: true", sentence: You need to increase slice capacity by 2 nodes.}]}
blueprint:
  description: C(id) (of a whole blueprint), its C(slices) as they are or in check mode would be, and C(changes) as sentences; C(state), C(present) or
    C(absent).
  returned: when the members were compared
  type: dict
  sample:
    slices: [{artifact: "org.example:my-slice:1.0.0", instances: 5, minAvailable: 2}]
    changes: ["org.example:my-slice:1.0.0: 3 -> 5"]
    state: present
instances:
  description: For each slice concerned, the nodes it has an instance on, with its state.
  returned: when the members were compared
  type: dict
  sample: {"org.example:my-slice:1.0.0": {n1: ACTIVE, n2: ACTIVE, n3: ACTIVE}}
remarks:
  description: Remarks that are no reason to fail, such as unknown keys in the file. They are at the end of RV(msg), too.
  returned: when a member was asked
  type: list
  elements: str
true_after:
  description: Seconds from the first status poll after the write until every member showed the change. Null without a change.
  returned: when the members were compared
  type: float
  sample: 1.4
rolled_back:
  description: Whether the previous blueprint or number was restored. Null if that was not necessary.
  returned: when the members were compared
  type: bool
"""

from ..module_utils.operations.applications import blueprint
from ..module_utils.run_operation import run_module


def main() -> None:
    run_module(blueprint)


if __name__ == "__main__":
    main()
