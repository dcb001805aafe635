# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the tasks of playbook.yml get: the documented keys of each result, and the kinds of their values.
Look at the cluster:
  actions: &id001 []
  api: str
  application: &id003
    working: []
    failing: {}
    not_checked: {}
  attention: *id001
  changed: bool
  cluster: &id004
    leader: str
    ids: [str]
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
    lifecycle:
    - {node: str, state: str}
    slices: []
  endpoints: &id002 [str]
  has_minimum: bool
  imbalance: *id001
  keepers: &id005 {}
  lists: &id006
    '*': [str]
  majority: bool
  msg: str
  node_ids: &id007 {'*': str}
  not_activated: *id001
  quorum: &id008
    needed: int
    have: int
    can_lose: int
    survives_without: {'*': bool}
    agreed: bool
    state_evidence: str
    reasons:
    - code: str
      node: null
      sentence: str
      blocks: []
  release: str
  removed_blueprints: *id001
  routes: &id009
    lost: []
    at_risk: []
    lost_messages: []
    problems: []
  settled: bool
  slice_table: *id002
  slices: &id010
    '*': []
  table: *id002
  troubles: *id001
  unfinished_deployments: *id001
  unsettled: *id001
  waited: &id011 {seconds: float, polls: int}
Show the cluster:
  changed: bool
  msg: *id002
Find busy nodes:
  actions: *id001
  answer: *id001
  api: str
  application: *id003
  attention: *id001
  changed: bool
  cluster: *id004
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
    lifecycle:
    - {node: str, state: str}
    slices: []
    metrics:
    - {node: str, cpu: float, heap: float, heap_max: float, heap_used: float, requests: float, latency: null}
  endpoints: *id002
  has_minimum: bool
  imbalance: *id001
  keepers: *id005
  lists: *id006
  majority: bool
  msg: str
  node_ids: *id007
  not_activated: *id001
  quorum: *id008
  release: str
  removed_blueprints: *id001
  routes: *id009
  settled: bool
  slice_table: *id002
  slices: *id010
  table: *id002
  troubles: *id001
  unfinished_deployments: *id001
  unsettled: *id001
  waited: *id011
Wait until the cluster is complete and has no alerts:
  actions: *id001
  api: str
  application: *id003
  attention: *id001
  changed: bool
  cluster: *id004
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
    lifecycle:
    - {node: str, state: str}
    slices: []
    alerts:
      active: []
      history: []
  endpoints: *id002
  has_minimum: bool
  imbalance: *id001
  keepers: *id005
  lists: *id006
  majority: bool
  msg: str
  node_ids: *id007
  not_activated: *id001
  quorum: *id008
  release: str
  removed_blueprints: *id001
  routes: *id009
  settled: bool
  slice_table: *id002
  slices: *id010
  table: *id002
  troubles: *id001
  unfinished_deployments: *id001
  unsettled: *id001
  waited: *id011
Check that the cluster has a majority:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  lists: *id006
  msg: str
  quorum: *id008
  restart: *id001
  settled: bool
  waited: *id011
Check that the cluster survives losing n2:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  lists: *id006
  msg: str
  quorum: *id008
  restart: *id001
  settled: bool
  waited: *id011
Decide by the reason of a failure:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  failure:
    requirement: str
    without: [str]
    codes: [str]
    reasons:
    - code: str
      node: null
      sentence: str
      blocks: [str]
    restart: []
    kind: str
  lists: *id006
  msg: str
  quorum:
    needed: int
    have: int
    can_lose: int
    survives_without: {'*': bool}
    agreed: bool
    state_evidence: str
    reasons:
    - code: str
      node: null
      sentence: str
      blocks: [str]
  restart: *id001
  waited: *id011
Wait until every member is healthy:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  lists: *id006
  msg: str
  quorum: *id008
  restart: *id001
  settled: bool
  waited: *id011
Wait until n3 is a member in sync:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  held_by: *id002
  missing_in: *id001
  msg: str
  needs_restart: bool
  node: {id: str, state: str, healthy: bool, in_sync: bool}
  only_host_of: *id001
  quorum: *id008
  restart_reason: str
  waited: *id011
Upload the JAR of a slice:
  actions: &id012
  - {method: str, path: str, node: str, why: str, sent: bool}
  api: str
  artifact: {artifact: str, sha1: str, size: int, deployed: bool}
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id008
  waited: *id011
Release an application:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: &id013
    needed: int
    have: int
    can_lose: int
    survives_without: {'*': bool}
    agreed: bool
    state_evidence: str
    reasons: []
  release:
    version: str
    id: str
    slices: {'*': int}
    former: {}
    uploaded: [str]
    migrated: {}
    changes: [str]
    missing: {}
  remarks: *id001
  requests:
    before: {requests: int, failed: int, median_ms: int, problem: str}
    meanwhile: {requests: int, failed: int, median_ms: int, problem: str}
    after: {requests: int, failed: int, median_ms: int, problem: null}
  waited: *id011
Apply a blueprint from a file:
  actions: *id001
  api: str
  blueprint:
    id: str
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: []
    state: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  instances: &id014
    '*': {'*': str}
  msg: str
  quorum: *id013
  remarks: *id001
  rolled_back: null
  true_after: null
  waited: *id011
Apply a blueprint from data:
  actions: *id012
  api: str
  blueprint:
    id: str
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: [str]
    state: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  instances: *id014
  msg: str
  quorum: *id013
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id011
Scale one slice:
  actions: *id012
  api: str
  blueprint:
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: [str]
    state: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  instances: *id014
  msg: str
  quorum: *id013
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id011
Only check a blueprint:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  remarks: *id001
  waited: *id011
Delete a blueprint and its slices:
  actions: *id012
  api: str
  blueprint:
    slices: []
    changes: [str]
    state: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  instances:
    '*': {}
  msg: str
  quorum: *id013
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id011
Drain n3 for maintenance:
  abandoned: *id001
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  drain: &id015
    node: str
    state: str
    left: []
    made_room: {}
    restore: {}
    started_again: int
  endpoints: *id002
  msg: str
  quorum:
    needed: int
    have: int
    can_lose: int
    survives_without: {'*': bool}
    agreed: bool
    state_evidence: str
    reasons:
    - code: str
      node: str
      sentence: str
      blocks: []
  waited: *id011
Put n3 back on duty:
  abandoned: *id001
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  drain: *id015
  endpoints: *id002
  msg: str
  quorum: *id013
  waited: *id011
Finish or undo interrupted drains:
  abandoned: *id001
  actions: *id001
  api: str
  changed: bool
  drain:
    node: null
    state: null
    left: []
    made_room: {}
    restore: {}
    started_again: int
  endpoints: *id002
  msg: str
  waited: *id011
Change the greeting of a slice, and log more of the API:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  settings: &id016
    config: {'*': str}
    logging: {'*': str}
  waited: *id011
List the settings of the cluster:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  settings: *id016
  waited: *id011
Remove both again:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  settings:
    config: {'*': str}
    logging: {}
  waited: *id011
Warn at the heap usage that the runbook names:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  threshold: &id017 {metric: str, warning: float, critical: float}
  waited: *id011
Warn earlier about busy processors:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  threshold: *id017
  waited: *id011
Remove a threshold:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  threshold: {metric: str, warning: null, critical: null}
  waited: *id011
Save the state:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  losses: *id001
  members: *id002
  missing_jars: *id001
  msg: str
  others: *id001
  path: str
  quorum: *id013
  state: &id018
    blueprints:
    - id: str
      slices:
      - {artifact: str, instances: int, minimum: int}
      dependencies: []
      further: []
    counts: {'*': int}
    thresholds:
      '*': {warning: float, critical: float}
    levels: {}
    overrides: [str]
    artifacts:
      '*': {sha1: str, size: int}
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id011
Restore the state:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  downtime_seconds: null
  endpoints: *id002
  losses: *id001
  members: *id002
  msg: str
  others: *id001
  path: str
  quorum: *id013
  restored: *id001
  saved: {summary: str, at: str}
  state: *id018
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id011
Release what Maven has built, with migrations of the databases:
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  msg: str
  quorum: *id013
  release:
    version: str
    id: str
    slices: {'*': int}
    former: {'*': int}
    uploaded: [str]
    migrated:
      database: [str]
    changes: [str]
    missing: {}
  remarks: *id001
  requests:
    before: {requests: int, failed: int, median_ms: int, problem: null}
    meanwhile: {requests: int, failed: int, median_ms: int, problem: str}
    after: {requests: int, failed: int, median_ms: int, problem: null}
  waited: *id011
Measure the load:
  actions: *id001
  advice:
    action: str
    level: str
    now: int
    nodes: int
    instances: {}
    plays: []
    cpu: float
    carried:
    - {nodes: int, cpu: float}
    formula: str
    findings: []
    sentence: str
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  members:
  - {node: str, cpu: float, heap: float, heap_max: int, requests: float, latency: float, latency_rise: float, trouble: str, down: bool, samples: int, missed: int,
    machine: null, cores: float, measured: bool, host_cpu: null}
  msg: str
  quorum: *id013
  slices:
  - {artifact: str, instances: int, requests: float, latency: null, latency_rise: null}
  table: *id002
  waited: *id011
Show the advice:
  changed: bool
  msg: *id002
Test whether the host can use the databases of its node:
  changed: bool
  refused: *id001
  short: *id001
Show why not:
  changed: bool
  msg: *id001
Use the filters:
  changed: bool
  msg:
    members:
    - {id: str, host: str, address: str, cluster_port: int, management_port: int, endpoint: str, peer: str, socket: str}
    planned: []
