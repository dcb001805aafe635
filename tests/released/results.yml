# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the tasks of playbook.yml got from former releases: the documented keys of each result, and the kinds of their values. Nothing is ever removed here.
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
    extra_instances: []
  settled: bool
  slice_table: *id002
  slices: &id010
    '*': []
  table: *id002
  troubles: *id001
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
    kinds: [str]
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
  has_state: bool
  held_by: *id002
  missing_in: *id001
  msg: str
  needs_restart: bool
  node: {id: str, state: str, healthy: bool, in_sync: bool, sound: bool, has_state: bool}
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
  not_on_disks: str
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
  restart: str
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
  restart: str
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
  restart: str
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
  instances: &id019
    '*': {}
  msg: str
  quorum: *id013
  remarks: *id001
  restart: str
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
  waited: *id011
Put n3 back on duty:
  abandoned: *id001
  actions: *id012
  api: str
  changed: bool
  cluster: *id004
  drain: *id015
  endpoints: *id002
  intent: null
  msg: str
  quorum: *id013
  waited: *id011
Finish or undo interrupted drains:
  abandoned: *id001
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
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
  quorum: *id013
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
Repair the routes after another tool has scaled a slice down:
  actions: *id001
  changed: bool
  msg: str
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
Compare the state of the members:
  actions: *id001
  api: str
  changed: bool
  cluster: *id004
  endpoints: *id002
  losses: *id001
  members: *id002
  msg: str
  others: *id001
  quorum: *id013
  saved: *id001
  state: *id018
  table: *id002
  tied: *id001
  troubles: *id001
  waited: *id011
Show the state:
  changed: bool
  msg: *id002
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
  history: {history_mb: int, previous_mb: int, heap_mb: int, fits: bool, fitting_heap: str}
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
  holder: *id005
  msg: str
Look at every host:
  active: bool
  boot_id: str
  changed: bool
  changed_since_start: *id001
  command: *id002
  configured_ports: *id005
  crashes: *id005
  credentials: *id005
  default_group: str
  digests: *id007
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
  interrupted_run: *id005
  jar_releases: *id005
  java: str
  java_version: int
  keeper_collection: str
  keeper_disabled: bool
  last_id: str
  left_behind: *id001
  machine: {cores: int, cpu_limit: null, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null}
  maintained_at: str
  makes_group: bool
  marker: str
  masked: *id001
  node_id: str
  obstacles: *id001
  other_nodes: *id001
  paths: *id005
  peers: *id001
  permissions: *id007
  ports_of_others:
    tcp: [int]
    udp: []
  python: str
  release: str
  releases: *id001
  reload_needed: bool
  removable: *id001
  repositories: *id001
  restart_since: str
  restarted_for: str
  running_jar: str
  saved_states: *id005
  secret_digest: str
  setting_digests: *id019
  shared_folders: *id001
  slice_jars: *id005
  stale_lock: *id005
  standby: {phase: str, other: str, blueprint: str}
  state_reports: *id005
  unfinished_step: str
  unit_digests: *id005
  unprivileged_port_start: int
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
      instances: {}
      plays: []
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
      machine: {cores: int, memory_mb: int, available_mb: int, load: float, disk_mb: int, cpu: null, cpu_limit: null}
      cores: float
      measured: bool
      host_cpu: null
    slices:
    - {artifact: str, instances: int, requests: float, latency: null, latency_rise: null}
    table: [str]
  changed: bool
  cluster: *id004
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
      has_short_list: bool
      number: int
      count: int
      play: int
      host: str
      new: bool
      drain: bool
      precedes_stop: bool
      most_instances: int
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
      skips_drain: bool
      is_urgent: bool
      precedes_urgent: bool
      raised_counts: {}
      disk_lists: {}
      numbers:
        '*': [int]
      ids: []
      has_started: bool
      successor: str
      seats: int
      next: str
      releases: {}
    fallback: []
    members: [str]
    retired: []
    new: []
    everyone: [str]
    baseline: [str]
    left_down: []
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
    previous_release: str
    copies_jars: bool
    moved: []
    slice_instances: null
    counts_first: {}
    counts_last: {}
  quorum: *id013
  slices: *id006
  waited: *id011
Show the plan:
  changed: bool
  msg: *id002
Look at each host:
  active: bool
  apt: bool
  boot_id: str
  changed: bool
  clock: &id020 {began: float, ended: float, sent: float, received: float}
  cores: int
  disks:
  - {path: str, free_mb: int, jar: bool}
  jar_releases: *id005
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
  waited: *id011
Collect journal, configuration and measurements:
  changed: bool
  clock: *id020
  disks:
  - {path: str, size_mb: int, free_mb: int, inodes: bool}
  files: *id007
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
