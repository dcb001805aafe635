# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The variables that no role has in its argument spec, because playbooks or plugins alone read them. In the form of such a spec: plugins read the types
# here (plugin_utils/inventory/variables.py).
# The page of variables is made from this file and the roles' specs (tests/tools/docs.py); tests/tree fails when one is used and in neither.
every play:
  aether_group:
    type: str
    default: aether_nodes
    description: The group of the inventory that holds the cluster. With it one inventory can have several clusters.
  aether_instance:
    type: str
    default: blue
    choices: [blue, green]
    version_added: 0.7.0
    description: >-
      For two clusters on the same hosts. V(blue) has the usual ports, services, folders and lock. V(green) has ports that are 200 higher, and
      C(aether-green) in place of C(aether) in the names. A variable that you set yourself wins.
  aether_via:
    type: str
    description: >-
      A host of the inventory through which all requests go. By default they are direct, and go through the members' hosts if only ssh gets there.
  aether_artifacts_dir:
    type: path
    description: >-
      A folder on the controller that outlasts a job of AWX or of a pipeline. Bundles and saved states go there instead of to the home folder.
      With ansible-runner, it is by default the folder of the job's artifacts.
  aether_connect_timeout:
    type: float
    default: 2
    description: Seconds until a connection to a member that is not made counts as impossible.
  aether_read_timeout:
    type: float
    default: 5
    description: Seconds without an answer until a member counts as hanging.
  aether_validate_certs:
    type: bool
    default: true
    description: Whether members with TLS must prove their identity.
  aether_use_proxy:
    type: bool
    default: false
    description: Whether proxy settings of the controller's environment apply to the members.
  aether_address:
    type: str
    description: Where the other nodes and the controller reach a node; by default C(ansible_host) or C(ansible_ssh_host), else the inventory name.
  aether_api_key:
    type: str
    description: >-
      The API key of the playbooks, from a vault. By default the environment variable C(AETHER_API_KEY), else, without
      C(aether_cluster_secret), the first key of C(aether_api_keys) with the role ADMIN.
  aether_ca_path:
    type: path
    description: A file on the controller with the authorities that certificates of the nodes are verified with; not needed with O(aether_cluster_secret).
  aether_client_cert:
    type: path
    description: The playbooks' own certificate, a file on the controller; not needed with O(aether_cluster_secret).
  aether_client_key:
    type: path
    description: The private key of O(aether_client_cert), a file on the controller.
status:
  aether_compare_hosts:
    type: bool
    default: true
    description: Whether to look at the hosts by ssh, and compare what runs there with the inventory.
capacity:
  aether_window_seconds:
    type: float
    default: 30
    description: Seconds over which the members and slices are measured, from 0.1 to 3600.
  aether_fail_on:
    type: str
    default: none
    choices: [none, warning, critical]
    description: The level of the findings at which the playbook fails, for pipelines.
  aether_capacity_file:
    type: path
    description: A file on the controller that gets the advice and what was measured as JSON.
thresholds:
  aether_thresholds:
    type: list
    default: [{metric: cpu.usage}, {metric: heap.usage}]
    description: >-
      The alert thresholds, each with C(metric), C(warning) and C(critical), or with C(metric) and C(state) C(absent). Without levels C(cpu.usage) and
      C(heap.usage) get the runbook's.
replace_node:
  aether_confirm_dead:
    type: str
    description: >-
      The id in O(aether_replace), to declare that its unreachable host never comes back. This or O(aether_old_host) is needed. For
      C(full_restart) and C(recover) the ids, with commas between them, that stand in the members' lists and not in the inventory any more.
      For C(uninstall) also those whose hosts are unreachable.
  aether_old_host:
    type: str
    description: The inventory name of the old host, which is not in C(aether_nodes) any more and is still reached; its node is stopped and kept from starting.
full_restart:
  aether_cluster_name:
    type: str
    description: >-
      The name of the cluster in confirmations and saved states. By default that of its group in C(aether_group), without one C(aether).
  aether_state_dir:
    type: path
    default: ~/aether-state
    description: Where saved states are, on the controller.
  aether_state_allow:
    type: list
    default: []
    choices: [blueprint, counts, override, artifact, orphan, dormant, nothing]
    description: What may be lost of the state, as M(pragmatica.aether.aether_state) has it.
  aether_state_source:
    type: str
    description: The member whose state is saved, whatever the others show; needed where two groups of members are as large.
  aether_state_overwrite:
    type: bool
    default: false
    description: Whether what was saved takes the place of something newer.
  aether_blueprint_files:
    type: list
    elements: path
    default: []
    description: Files on the controller with the cluster's blueprints, as they were applied; without one what it has besides its slices cannot be restored.
  aether_overrides:
    type: dict
    default: {}
    description: The values of the configuration overrides that the API hides, by their keys, from a vault.
  aether_restore_timeout:
    type: float
    default: 60
    description: Seconds to wait until every slice is active again.
  aether_restart_hook:
    type: path
    description: A file of tasks on the controller that are run on each host while all nodes are stopped.
  aether_scratch_node:
    type: bool
    default: true
    description: Whether a scratch node must start on each host with the new JAR and configuration, before a full restart stops a node,
      and before a member of 1.0.0-rc4 is replaced.
  aether_go_back:
    type: bool
    default: true
    description: Whether to roll back the Aether version, configuration and state when a full restart fails.
  aether_tls_before:
    type: bool
    description: Whether the nodes speak TLS now, where a full restart changes it; by default O(aether_tls).
restore_state:
  aether_state_path:
    type: path
    description: >-
      The directory of one saved state. C(save_state) makes a new one by default. C(restore_state) restores the newest one that the keepers have saved on
      the hosts.
  aether_state_host:
    type: str
    description: The host whose directory O(aether_state_path) names; without it, the directory is on the controller.
support_bundle:
  aether_bundle:
    type: bool
    default: true
    description: >-
      Whether the callback plugin C(support_bundle) gathers a bundle when a playbook stops while it changes members.
  aether_bundle_dir:
    type: path
    default: ~/aether-support
    description: The directory on the controller that gets the bundles, and the file of a rehearsal.
  aether_bundle_lines:
    type: int
    default: 2000
    description: How many of the last lines of each journal are in the bundle.
rehearse:
  aether_rehearsal_java_options:
    type: list
    elements: str
    default: []
    description: Options of Java for the three nodes. They do not get those of the members, which may name ports and files.
deploy:
  aether_check_path:
    type: str
    description: >-
      A path of the application, such as C(/notes/count), that is asked on every member before and after the change. Without it, a new version that answers
      with errors is not noticed. Playbooks that change members probe it, too, and end with the number of failures.
      C(status) and the exporter ask it on every member, so it should change nothing.
  aether_check_headers:
    type: dict
    description: Headers for these requests, such as C(Authorization), from a vault.
  aether_jars:
    type: list
    elements: path
    description: >-
      Directories on the controller with the JARs of the slices, also Maven repositories and projects. By default the directory of O(aether_blueprint).
  aether_min_healthy_time:
    type: float
    default: 10
    description: Seconds for which a new version must answer as well as the previous one.
  aether_healthy_deadline:
    type: float
    default: 60
    description: Seconds until a new version must be healthy.
  aether_revert_after:
    type: float
    default: 3
    description: Seconds for which a member may give no good answer at all, until the new version counts as bad.
  aether_auto_revert:
    type: bool
    default: true
    description: Whether to roll back a failed deployment.
  aether_stand_in:
    type: bool
    default: true
    description: Whether a copy of the previous version serves while the new one replaces it, so that hardly any request fails.
  aether_release_file:
    type: path
    description: A file on the controller that gets the outcome as JSON, also of a failed deployment.
  aether_migration_timeout:
    type: float
    default: 600
    description: Seconds that migrations of databases may take. The previous version serves meanwhile.
  aether_allow_closed_routes:
    aliases: [allow_closed_routes]
    type: bool
    default: false
    description: Whether routes may be deployed that the application's port closes to their users, or opens to everybody.
  aether_deploy_allow:
    type: list
    elements: str
    default: []
    description: Codes of refusals that become warnings, such as V(no_section). The refusal names this variable if it helps.
  aether_allow_standby:
    type: bool
    default: false
    version_added: 0.7.0
    description: Whether to deploy to a cluster that a switchover has left in standby, where no client sees the new version.
switchover:
  aether_from:
    type: str
    version_added: 0.7.0
    description: The inventory group of the source, the cluster that has the traffic.
  aether_to:
    type: str
    version_added: 0.7.0
    description: The inventory group of the target, the cluster that gets the traffic.
  aether_stop_before_switch:
    type: bool
    default: false
    version_added: 0.7.0
    description: Whether to end when the target is built and checked. It stays in standby, for your own tests.
  aether_keep_source:
    type: bool
    default: false
    version_added: 0.7.0
    description: Whether the source keeps running in standby after the switch, for a rollback.
  aether_rollback:
    type: bool
    default: false
    version_added: 0.7.0
    description: Whether to return the traffic to a cluster that was kept running. It serves with its own state.
  aether_observe_seconds:
    type: float
    default: 30
    version_added: 0.7.0
    description: Seconds after the switch in which the traffic returns by itself if the target turns bad.
scale_slices:
  aether_artifact:
    aliases: [artifact]
    type: str
    description: The slice to scale, as GROUP:ARTIFACT:VERSION; this with O(aether_instances), or O(aether_blueprint).
  aether_instances:
    aliases: [instances]
    type: int
    description: How many instances of O(aether_artifact) there are to be.
  aether_blueprint:
    aliases: [blueprint]
    type: path
    description: A file on the controller with a whole blueprint in TOML.
  aether_prune:
    aliases: [prune]
    type: bool
    default: false
    description: Whether slices go that the cluster has from this blueprint and the file has not.
  aether_allow_downtime:
    aliases: [allow_downtime]
    type: bool
    default: false
    description: Whether all slices of the blueprint may be down for some seconds, for O(aether_prune) or O(aether_rollback_on_failure).
  aether_allow_lost_routes:
    type: bool
    default: false
    description: Whether C(scale_slices) lowers a count even if members may lose routes for some seconds.
  aether_allow_swap:
    aliases: [allow_swap]
    type: bool
    default: false
    description: Whether another version of a slice may take the place of the running one at once.
  aether_allow_unplaceable:
    aliases: [allow_unplaceable]
    type: bool
    default: false
    description: Whether more instances may be wanted than nodes are on duty.
  aether_allow_starting:
    aliases: [allow_starting]
    type: bool
    default: false
    description: Whether to write although a member answers and is not ready, which may leave it out of sync.
  aether_rollback_on_failure:
    aliases: [rollback_on_failure]
    type: bool
    default: false
    description: Whether the count or blueprint from before is restored when an instance fails or the time is over.
  aether_scale_timeout:
    type: float
    default: 60
    description: Seconds to wait in each step that waits.
  aether_cli:
    type: str
    default: aether-cli
    description: The runbook's API only. The program that scales there, a name or a path on the controller.
migrations:
  aether_migration_retry:
    aliases: [retry]
    type: str
    description: The database whose failed migration is to run again, such as C(database.stock).
  aether_migration_baseline:
    aliases: [baseline]
    type: str
    description: The database whose migrations count as done, up to O(aether_migration_version). This ends one that hangs.
  aether_migration_version:
    aliases: [version]
    type: int
    description: The version for O(aether_migration_baseline). By default the one that the cluster shows.
uninstall:
  aether_remove_states:
    type: bool
    default: false
    description: Whether the saved states on the hosts are removed, too. Else they move to the folder C(uninstalled) in O(aether_keeper_dir).
