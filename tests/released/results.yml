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
      answers: bool
      ready: bool
      has_quorum: bool
      has_state: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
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
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      has_state: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
    voters: [str]
  endpoints: &id002 [str]
  has_minimum: bool
  imbalance: *id001
  keepers: &id004 {}
  lists: &id005
    '*': [str]
  majority: bool
  msg: str
  node_ids: &id006 {'*': str}
  not_activated: *id001
  quorum: &id007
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
  routes: &id008
    lost: []
    at_risk: []
    lost_messages: []
    problems: []
    extra_instances: []
  settled: bool
  slice_table: *id002
  slices: &id009
    '*': []
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: &id010 {seconds: float, polls: int}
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
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      has_state: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
    voters: [str]
    metrics:
    - {node: str, cpu: float, heap: float, heap_max: float, heap_used: float}
  endpoints: *id002
  has_minimum: bool
  imbalance: *id001
  keepers: *id004
  lists: *id005
  majority: bool
  msg: str
  node_ids: *id006
  not_activated: *id001
  quorum: *id007
  release: str
  removed_blueprints: *id001
  routes: *id008
  settled: bool
  slice_table: *id002
  slices: *id009
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: *id010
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
    members:
    - id: str
      answers: bool
      ready: bool
      has_quorum: bool
      has_state: bool
      led: bool
      state: str
      endpoint: str
      healthy: bool
      leader: str
      cluster_size: int
      list: [str]
      in_views_of: [str]
      trouble: null
      sound: bool
    lifecycle:
    - {node: str, state: str}
    slices: []
    voters: [str]
    alerts:
      active: []
      history: []
  endpoints: *id002
  has_minimum: bool
  imbalance: *id001
  keepers: *id004
  lists: *id005
  majority: bool
  msg: str
  node_ids: *id006
  not_activated: *id001
  quorum: *id007
  release: str
  removed_blueprints: *id001
  routes: *id008
  settled: bool
  slice_table: *id002
  slices: *id009
  table: *id002
  troubles: *id001
  unsettled: *id001
  waited: *id010
Check that the cluster has a majority:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id007
  restart: *id001
  settled: bool
  waited: *id010
Check that the cluster survives losing n2:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id007
  restart: *id001
  settled: bool
  waited: *id010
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
    restart: []
    kind: str
    kinds: [str]
  lists: *id005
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
  waited: *id010
Wait until every member is healthy:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  lists: *id005
  msg: str
  quorum: *id007
  restart: *id001
  settled: bool
  waited: *id010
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
  quorum: *id007
  restart_reason: str
  waited: *id010
Upload the JAR of a slice:
  actions: &id011
  - {method: str, path: str, node: str, why: str, sent: bool}
  api: str
  artifact: {artifact: str, sha1: str, size: int, deployed: bool}
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  not_on_disks: str
  quorum: *id007
  waited: *id010
Release an application:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: &id012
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
  waited: *id010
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
  instances: &id013
    '*': {'*': str}
  msg: str
  quorum: *id012
  remarks: *id001
  restart: str
  rolled_back: null
  true_after: null
  waited: *id010
Apply a blueprint from data:
  actions: *id011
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
  instances: *id013
  msg: str
  quorum: *id012
  remarks: *id001
  restart: str
  rolled_back: null
  true_after: float
  waited: *id010
Scale one slice:
  actions: *id011
  api: str
  blueprint:
    slices:
    - {artifact: str, instances: int, minAvailable: int}
    changes: [str]
    state: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  instances: *id013
  msg: str
  quorum: *id012
  remarks: *id001
  restart: str
  rolled_back: null
  true_after: float
  waited: *id010
Only check a blueprint:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  remarks: *id001
  waited: *id010
Delete a blueprint and its slices:
  actions: *id011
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
  quorum: *id012
  remarks: *id001
  restart: str
  rolled_back: null
  true_after: float
  waited: *id010
Drain n3 for maintenance:
  abandoned: *id001
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  drain: &id014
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
  waited: *id010
Put n3 back on duty:
  abandoned: *id001
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  drain: *id014
  endpoints: *id002
  intent: null
  msg: str
  quorum: *id012
  waited: *id010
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
  quorum: *id012
  waited: *id010
Change the greeting of a slice, and log more of the API:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  settings: &id015
    config: {'*': str}
    logging: {'*': str}
  waited: *id010
List the settings of the cluster:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  settings: *id015
  waited: *id010
Remove both again:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  settings:
    config: {'*': str}
    logging: {}
  waited: *id010
Repair the routes after another tool has scaled a slice down:
  actions: *id001
  changed: bool
  msg: str
Warn at the heap usage that the runbook names:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  threshold: &id016 {metric: str, warning: float, critical: float}
  waited: *id010
Warn earlier about busy processors:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  threshold: *id016
  waited: *id010
Remove a threshold:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
  threshold: {metric: str, warning: null, critical: null}
  waited: *id010
Save the state:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  losses: *id001
  members: *id002
  missing_jars: *id001
  msg: str
  others: *id001
  path: str
  quorum: *id012
  state: &id017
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
  waited: *id010
Restore the state:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  downtime_seconds: null
  endpoints: *id002
  losses: *id001
  members: *id002
  msg: str
  others: *id001
  path: str
  quorum: *id012
  restored: *id001
  saved: {summary: str, at: str}
  state: *id017
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id010
Compare the state of the members:
  actions: *id001
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  losses: *id001
  members: *id002
  msg: str
  others: *id001
  quorum: *id012
  saved: *id001
  state: *id017
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id010
Show the state:
  changed: bool
  msg: *id002
Release what Maven has built, with migrations of the databases:
  actions: *id011
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  msg: str
  quorum: *id012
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
    meanwhile: {requests: int, failed: int, median_ms: int, problem: null}
    after: {requests: int, failed: int, median_ms: int, problem: null}
  waited: *id010
Measure the load:
  actions: *id001
  advice:
    action: str
    level: str
    now: int
    nodes: int
    cpu: float
    carried:
    - {nodes: int, cpu: float}
    formula: str
    findings: []
    sentence: str
  api: str
  changed: bool
  cluster: *id003
  endpoints: *id002
  history: {history_mb: int, previous_mb: int, heap_mb: int, fits: bool, fitting_heap: str}
  members:
  - {node: str, cpu: float, heap: float, heap_max: int, requests: float, latency: float, latency_rise: float, trouble: str, down: bool, samples: int, missed: int,
    machine: null, measured: bool}
  msg: str
  quorum: *id012
  table: *id002
  waited: *id010
Show the advice:
  changed: bool
  msg: *id002
Check the configuration of a node:
  changed: bool
  findings: *id001
  msg: str
Check the inventory:
  changed: bool
  role_folders: *id001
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
  expiring: *id001
  held: bool
  holder: {run: str, owner: str, doing: str, since: str, left: float}
  msg: str
Return the lock:
  boot: str
  changed: bool
  expiring: *id001
  held: bool
  holder: *id004
  msg: str
Look at every host:
  active: bool
  boot_id: str
  changed: bool
  changed_since_start: *id001
  command: *id002
  configured_ports: *id004
  credentials: *id004
  default_group: str
  digests: *id006
  drains: *id001
  drop_ins: *id001
  enabled: bool
  fenced: bool
  foreign: *id001
  full_restart: str
  group_exists: bool
  hangs: bool
  has_drains: bool
  has_secrets: bool
  has_states: bool
  jar_releases: *id004
  java: str
  java_version: int
  keeper_collection: str
  last_id: str
  left_behind: *id001
  machine: {cores: int, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null}
  maintained_at: str
  makes_group: bool
  marker: str
  node_id: str
  obstacles: *id001
  other_nodes: *id001
  paths: *id004
  peers: *id001
  permissions: *id006
  python: str
  release: str
  releases: *id001
  reload_needed: bool
  removable: *id001
  repositories: *id001
  restart_since: str
  restarted_for: str
  running_jar: str
  saved_states: *id004
  secret_digest: str
  shared_folders: *id001
  slice_jars: *id004
  stale_lock: *id004
  standby: {phase: str, other: str, blueprint: str}
  unfinished_step: str
  unit_digests: *id004
  user_exists: bool
Plan a restart of every member:
  actions: *id001
  api: str
  capacity:
    msg: str
    advice:
      action: str
      level: str
      now: int
      nodes: int
      cpu: float
      carried:
      - {nodes: int, cpu: float}
      formula: str
      findings:
      - {code: str, level: str, node: str, sentence: str}
      sentence: str
    members:
    - node: str
      cpu: float
      heap: float
      heap_max: int
      requests: float
      latency: float
      latency_rise: null
      trouble: str
      down: bool
      samples: int
      missed: int
      machine: {cores: int, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null}
      measured: bool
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
      peers: [str]
      reason: str
      earlier: []
      all_stopped: bool
      number: int
      count: int
      play: int
      host: str
      new: bool
      drain: bool
      precedes_stop: bool
      trial: float
      untried: str
      node_id: str
      entries: [str]
      endpoints: [str]
      former: str
      release: str
      release_from: str
      running: [str]
      ran: [str]
      disk_lists: {}
      numbers:
        '*': [int]
      ids: []
      has_started: bool
      successor: str
      seats: int
      next: str
      releases: {}
    members: [str]
    retired: []
    new: []
    everyone: [str]
    baseline: [str]
    ran: {'*': int}
    leader: str
    refusals: []
    notes: []
    summary: [str]
    since: str
    save: bool
    anew: bool
    done: bool
    stays_stopped: bool
    to_start: []
    to_add: []
    to_roll: [str]
    to_stop: []
    to_finish: []
    to_heal: []
    to_write: []
    operation: str
    nodes:
      '*': {action: str, why: str, leads: bool}
    artifacts: {}
    generation: str
    remaining: []
    copies_jars: bool
    moved: []
  quorum: *id012
  slices: *id005
  waited: *id010
Show the plan:
  changed: bool
  msg: *id002
Look at each host:
  active: bool
  apt: bool
  boot_id: str
  changed: bool
  clock: &id018 {began: float, ended: float, sent: float, received: float}
  cores: int
  disks:
  - {path: str, free_mb: int, jar: bool}
  jar_releases: *id004
  java: str
  java_version: int
  keeper_without_httpx: str
  lacks_java_package: bool
  listen_errors: *id001
  memory_mb: int
  node_id: str
  nonce: str
  obstacles:
  - {code: str, message: str}
  old_systemd: str
  package_manager: str
  peers: *id001
  ports:
  - {name: str, protocol: str, port: int, state: str, process: str, pid: int, unit: str}
  releases: *id001
  spare_port: int
  unprivileged_port_start: int
Check whether the hosts are ready:
  changed: bool
  findings:
  - {code: str, level: str, peer: str, host: str, message: str}
  lines: *id002
  msg: str
  ready: bool
Show the findings:
  changed: bool
  msg: *id002
Check that n2 answers on its management port:
  changed: bool
  probes:
  - {host: str, address: str, name: str, protocol: str, port: int, method: str, nonce: str, result: str, detail: str}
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
  waited: *id010
Collect journal, configuration and measurements:
  changed: bool
  clock: *id018
  disks:
  - {path: str, size_mb: int, free_mb: int, inodes: bool}
  files: *id006
  findings: *id001
  lock: str
  service: {Id: str, LoadState: str, ActiveState: str, SubState: str, MainPID: str, ExecMainCode: str, ExecMainStatus: str, InvocationID: str, ControlGroup: str,
    WorkingDirectory: str, Result: str, NRestarts: str, UnitFileState: str, NeedDaemonReload: str, ExecMainStartTimestamp: str, InactiveEnterTimestamp: str,
    FragmentPath: str}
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
  msg:
    inside: bool
    hosts: {'*': str}
    at: float
    run: str
    msg: str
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
