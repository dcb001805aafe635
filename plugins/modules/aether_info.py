#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_info
short_description: Look at the members, the leader, the slices and the load of a cluster, and wait for conditions
version_added: 0.1.0
description:
  - Returns the status of the cluster, with its members, its leader and its slices. O(gather) adds
    more, such as the load. The task changes nothing.
  - The task asks every member, and judges each by its own answers. It succeeds even if the cluster
    is unhealthy, and lists the problems in RV(attention).
  - It fails for a cluster of an Aether version that the collection cannot operate. The message
    names that version, and what to do.
  - Use O(query) to pick a value from the result. Use O(wait_for) to wait for a condition. The task
    fails if that condition does not become true in time.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
options:
  settle_timeout:
    description: >-
      Before reporting, wait up to this many seconds until the leader shows the wanted number of
      active instances of every slice. V(0) does not wait. With O(keeper_port), the keepers then get
      up to 6 more seconds to confirm that they have saved the state.
    type: float
    default: 0.0
  keeper_port:
    description: >-
      The port of the keepers, the services that save the cluster's state on the members' hosts. The
      task asks them what they have saved. With V(0), it does not ask them.
    type: int
    default: 0
  compare:
    description:
      - Look for configuration drift. The task compares what runs on the hosts with the inventory,
        and adds the differences to RV(attention).
      - This needs O(hosts). RV(table) names the hosts that were not compared.
    type: bool
    default: false
    version_added: 0.5.0
  hosts:
    description: >-
      The facts about the hosts that O(compare) needs. By default, those that the
      collection's roles have gathered in this play.
    type: list
    elements: dict
    default: []
    version_added: 0.5.0
  slice_instances:
    description:
      - How many instances each slice runs. Give a number, a share of the members such as V(80%), or
        a dictionary of these by GROUP:ARTIFACT. The playbooks pass C(aether_slice_instances) here.
      - The task reports a slice that has a lower count in RV(attention).
    type: raw
    version_added: 0.10.0
  check_path:
    description:
      - A path of the application, such as V(/notes/count), that the task asks once with GET on every member in sync.
      - An HTTP status from 400 on, or a request without an answer, is added to RV(attention). It does not fail the task.
      - If no request can be made of the path and the headers, the task fails. See O(unusable) for the exception.
    type: str
    version_added: 0.10.0
  check_headers:
    description: Headers for these requests, such as C(Authorization). The API key is always sent.
    type: dict
    version_added: 0.10.0
  unusable:
    description:
      - Why the inventory gives no usable value for O(check_path), O(check_headers) or
        O(slice_instances), by the name of the option. The task leaves that check out, and shows the reason.
      - With O(compare), the task finds this out itself, unless it has other values than the inventory.
    type: dict
    default: {}
    version_added: 0.11.0
  gather:
    description:
      - The parts that RV(document) should contain. The task also gathers every part that O(query)
        or O(wait_for) names.
      - V(members), V(lifecycle) and V(slices) take no extra time. V(certificate) needs one more
        request to each member, and every other part needs one more request in all.
    type: list
    elements: str
    choices: [members, lifecycle, slices, blueprints, metrics, thresholds, alerts, certificate, events, deployments, all]
    default: [members, lifecycle, slices]
  query:
    description: >-
      A JMESPath expression that the task evaluates on RV(document). It returns the value as
      RV(answer). A value that the task could not read is null, so use C(not_null) where your
      expression cannot handle null.
    type: str
  wait_for:
    description:
      - JMESPath expressions on RV(document). The task waits until all of them are true at the same
        moment.
      - An expression whose value is neither true nor false is an error. The exception is null,
        which counts as false as long as values cannot be read or the cluster has no leader.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for O(wait_for).
    type: float
    default: 60.0
seealso:
  - module: pragmatica.aether.aether_quorum_check
    description: Fail unless the cluster has a majority, or is complete.
  - module: pragmatica.aether.aether_capacity_info
    description: Measure the load over some time, and get advice on scaling.
  - module: pragmatica.aether.aether_application
    description: List the deployed applications and their database migrations.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.command
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Look at the cluster
  pragmatica.aether.aether_info:
  register: aether

- name: Show the cluster
  ansible.builtin.debug:
    msg: "{{ aether.table }}"

- name: Find busy nodes
  pragmatica.aether.aether_info:
    query: metrics[?cpu > `0.7`].node

- name: Wait until the cluster is complete and has no alerts
  pragmatica.aether.aether_info:
    wait_for:
      - settled && complete
      - length(alerts.active) == `0`
    timeout: 120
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
  description: The management API of the members, which is always V(rc4).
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
  description: For branching on a failure, C(kind), which is C(bad_input), with C(expression) and C(position) of the fault, or C(not_met), with C(conditions)
    and in C(last) those that were not true.
  returned: on failure
  type: dict
  sample: {kind: not_met, conditions: [settled, majority], last: [settled is false]}
node_ids:
  description: For each member that answers, the id of its node. Each process has another one.
  returned: always
  type: dict
  version_added: 0.5.0
  sample: {n1: n1-4, n2: n2-5, n3: n3-7}
release:
  description: The Aether version that the members run. Empty if none of them shows it.
  returned: always
  type: str
  version_added: 0.5.0
  sample: 1.0.0-rc4
table:
  description: A table of the members, line by line, with what needs attention below, and the commands that fix it.
  returned: always
  type: list
  elements: str
attention:
  description: What needs attention. Each has a C(sentence), and in C(play) the play of this collection that fixes it, with its options, or an empty string.
  returned: always
  type: list
  elements: dict
  sample: [{sentence: "n3: the node hangs, also on its own host.", play: site}]
application:
  description:
    - C(working), the members that answer O(check_path) without an error.
    - C(failing) and C(not_checked), the others, each with its reason. A member whose port cannot be reached is not checked.
  returned: always, with empty values without O(check_path)
  type: dict
  version_added: 0.10.0
  sample: {working: [n1], failing: {n2: 500 Internal Server Error}, not_checked: {n3: not in sync}}
keepers:
  description: For each member whose host has a saved state C(number), date (C(at)), and whether the cluster still shows this state (C(current)).
  returned: always, empty without O(keeper_port)
  type: dict
  sample: {n1: {number: 12, at: "2026-12-17T18:20:16Z", current: true}}
archives:
  description:
    - For each member whose keeper has one, the archive of entities, streams and topics on its host.
    - C(generation), and the numbers of C(partitions), C(entities), C(records) of streams and topics, and C(bytes).
      With more than three members, a host has only some of the partitions.
    - C(behind_seconds), the time since the archive last had everything that its node has written.
    - C(trouble), a sentence if something is wrong, and C(needs_restart), whether the node must restart before its data can be archived.
    - C(refusal), why a halted cluster does not form by itself. Only the first member has it.
  returned: always, empty without O(keeper_port)
  type: dict
  version_added: 0.17.0
  sample:
    n1: {generation: 1, partitions: 8, entities: 1167, records: 40, bytes: 2097152, behind_seconds: 0.4, trouble: "", needs_restart: false, refusal: ""}
slices:
  description: For each node the artifacts of its active slice instances.
  returned: always
  type: dict
  sample: {n1: ["org.example:cart:1.0.0"], n2: []}
lists:
  description: For each member that answers, the ids in its peer list.
  returned: always
  type: dict
  sample: {n1: [n1, n2, n3]}
settled:
  description: Whether every slice has the wanted number of active instances, and no others.
  returned: always
  type: bool
routes:
  description:
    - C(lost), the routes that a member answers with 404, each entry with C(artifact), C(node) and C(routes).
    - C(lost_messages), slices that have lost a consumer of a stream or a scheduled task (added in 0.8.0).
    - C(problems), sentences about both, and about members that cannot be checked. Empty if requests and messages reach every slice.
    - C(at_risk), slices that are known on only one of their hosts.
  returned: always
  type: dict
  version_added: 0.7.0
unsettled:
  description: Sentences about the slices that have not.
  returned: always
  type: list
  elements: str
unfinished_deployments:
  description: A sentence for each deployment that is still running, or was interrupted.
  returned: always
  type: list
  elements: str
  version_added: 0.15.0
has_minimum:
  description: Whether the members run at least the minimum of each slice, which is C(minAvailable) of its blueprint.
  returned: always
  type: bool
  version_added: 0.5.0
not_activated:
  description: Members with an instance that is loaded and not active. If it stays so, restart the member.
  returned: always
  type: list
  elements: str
  sample: []
removed_blueprints:
  description:
    - Blueprints that the cluster has removed by itself, with all their slices, because a slice could not start.
    - Each has its C(id), the C(artifact) that failed on C(node), the C(reason), and the time C(at).
  returned: always
  type: list
  elements: dict
  sample: []
slice_table:
  description: A table of slices by nodes for people, line by line; C(!) marks a slice that is not as wanted and a node with two or more instances above the
    fewest.
  returned: always
  type: list
  elements: str
imbalance:
  description: Nodes on duty with two or more active instances above the fewest.
  returned: always
  type: list
  elements: str
document:
  description:
    - The data for O(query) and O(wait_for). Always has C(api), C(leader), C(ids), C(majority), C(complete), C(settled) and C(can_lose), and the parts
      in O(gather). Unknown values are null.
    - C(members), as in RV(ignore:cluster.members). C(lifecycle), each C(node) with its C(state).
    - C(slices), each C(artifact) with its short C(name), C(wanted), C(minimum) and C(active) instances, whether it is C(settled),
      and C(instances) with C(node), C(state), C(reason).
    - C(blueprints), each C(id) with C(slices) of C(artifact), C(instances), C(dependency). C(deployments), each with C(id), C(blueprint), C(strategy),
      C(state), C(in_progress).
    - C(metrics), each C(node) with C(heap_used) and C(heap_max) in bytes, and with C(cpu), C(heap), C(requests) and C(latency) as
      M(pragmatica.aether.aether_capacity_info) measures them, but within one second.
    - C(thresholds), each C(metric) with C(warning) and C(critical).
    - C(alerts) with the lists C(active) and C(history). C(events), each with C(timestamp), C(type), C(severity), C(summary), C(details).
    - C(certificate), each C(node) with C(renewal), C(expires_at), C(seconds_left) and C(last_renewal), null without a certificate. C(renewal) comes from the
      node. For a certificate in a file it is C(BY_HAND), or C(DUE) near its end.
    - C(own_certificates), the same for each C(file) of O(ca_path) and O(client_cert).
  returned: always
  type: dict
  sample:
    api: rc4
    leader: n1
    ids: [n1, n2, n3]
    majority: true
    complete: true
    settled: true
    can_lose: 1
    lifecycle: [{node: n1, state: ON_DUTY}]
    slices: [{artifact: "org.example:cart:1.0.0", name: cart, wanted: 1, minimum: 1, active: 1, settled: true, instances: [{node: n1, state: ACTIVE, reason:
      ""}]}]
answer:
  description: The value of O(query).
  returned: when O(query) is given
  type: raw
troubles:
  description: Sentences about values that could not be read.
  returned: always
  type: list
  elements: str
majority:
  description: Whether the cluster has a majority.
  returned: always
  type: bool
complete:
  description: Whether every member is healthy, and peer lists, views and state are equal everywhere.
  returned: always
  type: bool
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.status import info

if __name__ == "__main__":
    run_module(info)
