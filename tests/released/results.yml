# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the tasks of playbook.yml got from former releases: the documented keys of each result, and the kinds of their values. Nothing is ever removed here.
Look at the cluster:
  actions: &id001 []
  api: str
  attention: *id001
  changed: bool
  cluster: &id003
    leader: str
    ids: [str]
    members:
    - id: str
      endpoint: str
      answers: bool
      ready: bool
      healthy: bool
      has_state: bool
      has_quorum: bool
      led: bool
      leader: str
      state: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    voters: [str]
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    voters: [str]
    members:
    - id: str
      endpoint: str
      answers: bool
      ready: bool
      healthy: bool
      has_state: bool
      has_quorum: bool
      led: bool
      leader: str
      state: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
  endpoints: &id002 [str]
  imbalance: *id001
  keepers: &id004 {}
  lists: &id005
    '*': [str]
  majority: bool
  msg: str
  not_activated: *id001
  quorum: &id006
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
  removed_blueprints: *id001
  settled: bool
  slice_table: *id002
  slices: &id007
    '*': []
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: &id008 {seconds: float, polls: int}
Show the cluster:
  changed: bool
  msg: *id002
Find busy nodes:
  actions: *id001
  answer: *id001
  api: str
  attention: *id001
  changed: bool
  cluster: *id003
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    voters: [str]
    members:
    - id: str
      endpoint: str
      answers: bool
      ready: bool
      healthy: bool
      has_state: bool
      has_quorum: bool
      led: bool
      leader: str
      state: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
    metrics:
    - {node: str, cpu: float, heap: float, heap_used: float, heap_max: float}
  endpoints: *id002
  imbalance: *id001
  keepers: *id004
  lists: *id005
  majority: bool
  msg: str
  not_activated: *id001
  quorum: *id006
  removed_blueprints: *id001
  settled: bool
  slice_table: *id002
  slices: *id007
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: *id008
Wait until the cluster is complete and has no alerts:
  actions: *id001
  api: str
  attention: *id001
  changed: bool
  cluster: *id003
  complete: bool
  document:
    api: str
    leader: str
    ids: [str]
    majority: bool
    complete: bool
    settled: bool
    can_lose: int
    voters: [str]
    members:
    - id: str
      endpoint: str
      answers: bool
      ready: bool
      healthy: bool
      has_state: bool
      has_quorum: bool
      led: bool
      leader: str
      state: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
    alerts:
      active: []
      history: []
  endpoints: *id002
  imbalance: *id001
  keepers: *id004
  lists: *id005
  majority: bool
  msg: str
  not_activated: *id001
  quorum: *id006
  removed_blueprints: *id001
  settled: bool
  slice_table: *id002
  slices: *id007
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: *id008
Check that the cluster has a majority:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id006
  waited: *id008
Check that the cluster survives losing n2:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id006
  waited: *id008
Decide by the reason of a failure:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  failure:
    requirement: str
    without: [str]
    codes: [str]
    reasons:
    - code: str
      node: null
      sentence: str
      blocks: [str]
    kind: str
    kinds: [str]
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
  waited: *id008
Wait until every member is healthy:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id006
  waited: *id008
Wait until n3 is a member in sync:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  has_state: bool
  held_by: *id002
  missing_in: *id001
  msg: str
  needs_restart: bool
  node: {id: str, state: str, healthy: bool, in_sync: bool, sound: bool, has_state: bool}
  only_host_of: *id001
  quorum: *id006
  restart_reason: str
  waited: *id008
Upload the JAR of a slice:
  actions: &id009
  - {method: str, path: str, node: str, why: str, sent: bool}
  api: str
  artifact: {artifact: str, sha1: str, size: int, deployed: bool}
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id006
  waited: *id008
Release an application:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id006
  release:
    version: str
    id: str
    slices: {'*': int}
    former: {}
    uploaded: [str]
    migrated: {}
    changes: [str]
  remarks: *id001
  requests:
    before: {requests: int, failed: int, median_ms: int, problem: str}
    meanwhile: {requests: int, failed: int, median_ms: int, problem: str}
    after: {requests: int, failed: int, median_ms: int, problem: null}
  waited: *id008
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
  cluster: *id003
  endpoints: *id002
  instances: &id010
    '*': {'*': str}
  msg: str
  quorum: &id011
    needed: int
    have: int
    can_lose: int
    survives_without: {'*': bool}
    agreed: bool
    state_evidence: str
    reasons: []
  remarks: *id001
  rolled_back: null
  true_after: null
  waited: *id008
Apply a blueprint from data:
  actions: *id009
  api: str
  blueprint:
    id: str
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: [str]
    state: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  instances: *id010
  msg: str
  quorum: *id011
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id008
Scale one slice:
  actions: *id009
  api: str
  blueprint:
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: [str]
    state: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  instances: *id010
  msg: str
  quorum: *id011
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id008
Only check a blueprint:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  remarks: *id001
  waited: *id008
Delete a blueprint and its slices:
  actions: *id009
  api: str
  blueprint:
    slices: []
    changes: [str]
    state: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  instances:
    '*': {}
  msg: str
  quorum: *id011
  remarks: *id001
  rolled_back: null
  true_after: float
  waited: *id008
Drain n3 for maintenance:
  abandoned: *id001
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  drain: &id012
    node: str
    state: str
    left: []
    made_room: {}
    restore: {}
    started_again: int
  endpoints: *id002
  intent: null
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
  waited: *id008
Put n3 back on duty:
  abandoned: *id001
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  drain: *id012
  endpoints: *id002
  intent: null
  msg: str
  quorum: *id011
  waited: *id008
Finish or undo interrupted drains:
  abandoned: *id001
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  drain:
    node: null
    state: null
    left: []
    made_room: {}
    restore: {}
    started_again: int
  endpoints: *id002
  intent: null
  msg: str
  quorum: *id011
  waited: *id008
Change the greeting of a slice, and log more of the API:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  settings: &id013
    config: {'*': str}
    logging: {'*': str}
  waited: *id008
List the settings of the cluster:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  settings: *id013
  waited: *id008
Remove both again:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  settings:
    config: {}
    logging: {}
  waited: *id008
Warn at the heap usage that the runbook names:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  threshold: &id014 {metric: str, warning: float, critical: float}
  waited: *id008
Warn earlier about busy processors:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  threshold: *id014
  waited: *id008
Remove a threshold:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  threshold: {metric: str, warning: null, critical: null}
  waited: *id008
Save the state:
  missing_jars: []
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  losses: &id015
  - {code: str, sentence: str, option: str}
  members: *id002
  msg: str
  others: *id001
  path: str
  quorum: *id011
  state: &id016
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
    overrides: []
    artifacts:
      '*': {sha1: str, size: int}
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id008
Restore the state:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  downtime_seconds: null
  endpoints: *id002
  losses: *id015
  members: *id002
  msg: str
  others: *id001
  path: str
  quorum: *id011
  restored: *id001
  saved: {summary: str, at: str}
  state: *id016
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id008
Compare the state of the members:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  losses: *id015
  members: *id002
  msg: str
  others: *id001
  quorum: *id011
  saved: *id001
  state: *id016
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id008
Show the state:
  changed: bool
  msg: *id002
Release what Maven has built, with migrations of the databases:
  actions: *id009
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id011
  release:
    version: str
    id: str
    slices: {'*': int}
    former: {'*': int}
    uploaded: [str]
    migrated:
      database: [str]
    changes: [str]
  remarks: *id001
  requests:
    before: {requests: int, failed: int, median_ms: int, problem: null}
    meanwhile: {requests: int, failed: int, median_ms: int, problem: null}
    after: {requests: int, failed: int, median_ms: int, problem: null}
  waited: *id008
Measure the load:
  actions: *id001
  advice:
    action: str
    level: str
    nodes: int
    now: int
    cpu: float
    formula: str
    carried:
    - {nodes: int, cpu: float}
    findings: []
    sentence: str
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  members:
  - {heap: float, requests: float, latency: float, cpu: float, node: str, measured: bool, samples: int, missed: int, trouble: str, latency_rise: float,
    heap_max: int, machine: null}
  msg: str
  quorum: *id011
  table: *id002
  waited: *id008
Show the advice:
  changed: bool
  msg: *id002
Check the configuration of a node:
  changed: bool
  findings: *id001
  msg: str
Check the inventory:
  changed: bool
  translated: *id001
Test whether the host can use the databases of its node:
  changed: bool
  refused: *id001
  short: *id001
Show why not:
  changed: bool
  msg: *id001
Take the lock on this host:
  boot: str
  changed: bool
  held: bool
  holder: {run: str, owner: str, doing: str, since: str, left: float}
  msg: str
Return the lock:
  boot: str
  changed: bool
  held: bool
  holder: *id004
  msg: str
Look at every host:
  configured_ports: {}
  shared_folders: []
  left_behind: []
  secret_digest: str
  active: bool
  changed: bool
  default_group: str
  enabled: bool
  fenced: bool
  full_restart: str
  group_exists: bool
  has_secrets: bool
  has_states: bool
  java_version: int
  machine: {cores: int, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null}
  makes_group: bool
  marker: str
  node_id: str
  obstacles: *id001
  paths: *id004
  peers: *id001
  release: str
  releases: *id001
  reload_needed: bool
  removable: *id001
  restart_since: str
  restarted_for: str
  user_exists: bool
Plan a restart of every member:
  actions: *id001
  api: str
  capacity:
    advice:
      action: str
      level: str
      nodes: int
      now: int
      cpu: float
      formula: str
      carried:
      - {nodes: int, cpu: float}
      findings:
      - {code: str, level: str, node: str, sentence: str}
      sentence: str
    members:
    - heap: float
      requests: float
      latency: float
      cpu: float
      node: str
      measured: bool
      samples: int
      missed: int
      trouble: str
      latency_rise: null
      heap_max: int
      machine: {cores: int, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null}
    table: [str]
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  plan:
    change: str
    api: str
    at: float
    steps:
    - node: str
      action: str
      reason: str
      peers: [str]
      earlier: []
      number: int
      next: str
      play: int
      host: str
      entries: [str]
      endpoints: [str]
      new: bool
      drain: bool
      running: [str]
      releases: {}
      disk_lists: {}
    members: [str]
    retired: []
    new: []
    baseline: [str]
    leader: str
    refusals: []
    notes: []
    summary: [str]
    since: str
    save: bool
    done: bool
    artifacts: {'*': str}
    everyone: [str]
    operation: str
    nodes:
      '*': {action: str, leads: bool, why: str}
    to_start: []
    to_add: []
    to_roll: [str]
    to_stop: []
    to_finish: []
    to_heal: []
    to_write: []
  quorum: *id011
  slices: *id005
  waited: *id008
Show the plan:
  changed: bool
  msg: *id002
Look at each host:
  old_systemd: str
  active: bool
  apt: bool
  changed: bool
  clock: &id017 {began: float, ended: float, sent: float, received: float}
  cores: int
  disks:
  - {path: str, free_mb: int, jar: bool}
  java_version: int
  listen_errors: *id001
  memory_mb: int
  node_id: str
  nonce: str
  obstacles: *id001
  peers: *id001
  ports:
  - {name: str, protocol: str, port: int, state: str, process: str, pid: int, unit: str}
  releases: *id001
  spare_port: int
  unprivileged_port_start: int
Check whether the hosts are ready:
  changed: bool
  findings:
  - {code: str, level: str, host: str, message: str, peer: str}
  lines: *id002
  msg: str
  ready: bool
Show the findings:
  changed: bool
  msg: *id002
Check that n2 answers on its management port:
  changed: bool
  probes:
  - {host: str, name: str, result: str, detail: str}
Look at the last start of the node:
  changed: bool
  changed_files: *id001
  start:
    running: bool
    exit_code: null
    invocation: str
    listening: bool
    ports:
      cluster: {held_by: str, holder: str}
      gossip: {held_by: str, holder: str}
    lines: []
    truncated: bool
    command: [str]
    jar: str
    sha256: str
    release: str
    config: str
    placeholders: []
    keys: bool
Show the first lines of its journal:
  changed: bool
  msg: *id001
Check that the node runs with its configuration:
  actions: *id001
  answered: bool
  api: str
  changed: bool
  endpoints: *id002
  findings: *id001
  msg: str
  node: {id: str}
  waited: *id008
Collect journal, configuration and measurements:
  changed: bool
  clock: *id017
  disks:
  - {path: str, size_mb: int, free_mb: int, inodes: bool}
  files: {'*': str}
  findings: *id001
  lock: str
  service: {LoadState: str, ActiveState: str, SubState: str, MainPID: str, ExecMainCode: str, ExecMainStatus: str, Result: str, NRestarts: str, InvocationID: str,
    ControlGroup: str, WorkingDirectory: str}
  silent: bool
Write a support bundle:
  changed: bool
  findings: *id001
  msg: str
  path: str
Show what looks wrong:
  changed: bool
  msg: *id001
May this run change the cluster?:
  changed: bool
  msg: {inside: bool, msg: str, run: str}
Use the filters:
  changed: bool
  msg:
    command_line: str
    environment_lines: str
    jar_checksum: str
    members:
    - {id: str, host: str, address: str, cluster_port: int, management_port: int, endpoint: str, peer: str, socket: str}
    newest_state:
      host: str
      path: str
      number: int
      at: str
      hosts: [str]
    plain_value: str
    planned: []
