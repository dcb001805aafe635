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
    description: >-
      The inventory group that holds the cluster. Set it to keep several clusters in one inventory.
  aether_instance:
    type: str
    default: blue
    choices: [blue, green]
    version_added: 0.7.0
    description: >-
      Keeps two clusters on the same hosts apart. C(green) has other ports, services, folders and
      another lock than C(blue), unless you set these yourself.
  aether_via:
    type: str
    description: >-
      A host of the inventory through which the playbooks send all requests to the members.
  aether_artifacts_dir:
    type: path
    description: >-
      A folder on the controller that outlasts a job of AWX or of a pipeline, for support bundles
      and saved states.
  aether_connect_timeout:
    type: float
    default: 2
    description: >-
      Seconds to wait for a connection to a member. After that, the member counts as unreachable.
  aether_read_timeout:
    type: float
    default: 5
    description: Seconds to wait for a member's answer. After that, the member counts as hanging.
  aether_previous_cluster_secret:
    type: str
    version_added: 0.16.0
    description: >-
      The secret that the nodes still run with, after you have changed O(aether_cluster_secret).
      Remove it when the full restart has given them the new one.
  aether_validate_certs:
    type: bool
    default: true
    description: Verify the TLS certificates of the members.
  aether_use_proxy:
    type: bool
    default: false
    description: >-
      Send requests to the members through the proxy that the controller's environment names.
  aether_address:
    type: str
    description: >-
      The address at which the other nodes and the controller reach this host's node. The default is
      C(ansible_host) or C(ansible_ssh_host), and otherwise the host's name in the inventory.
  aether_api_key:
    type: str
    description: >-
      The API key that the playbooks send, unless the environment has C(AETHER_API_KEY). The default
      is the ADMIN key that follows from the secret, or else the first ADMIN key of
      C(aether_api_keys).
  aether_ca_path:
    type: path
    description: >-
      A file on the controller with the certificate authorities (CAs) by which the playbooks verify
      the nodes. You do not need it with O(aether_cluster_secret).
  aether_client_cert:
    type: path
    description: >-
      A file on the controller with a client certificate, for a proxy that asks for one.
  aether_client_key:
    type: path
    description: A file on the controller with the private key of O(aether_client_cert).
status:
  aether_compare_hosts:
    type: bool
    default: true
    description: >-
      Let C(status) log in to the hosts, and compare what runs there with the inventory. With
      V(false), it only asks the members' API, and finds no configuration drift.
capacity:
  aether_window_seconds:
    type: float
    default: 30
    description: How many seconds C(capacity) measures the members and slices, from 0.1 to 3600.
  aether_fail_on:
    type: str
    default: none
    choices: [none, warning, critical]
    description: >-
      Make C(capacity) fail if it has a finding of this level or a higher one. This is useful in a
      pipeline.
  aether_capacity_file:
    type: path
    description: >-
      A file on the controller to which C(capacity) writes its advice and measurements as JSON.
thresholds:
  aether_thresholds:
    type: list
    default: [{metric: cpu.usage}, {metric: heap.usage}]
    description: >-
      The alert thresholds to set. Each entry has the keys C(metric), C(warning) and C(critical). To
      remove a threshold, give C(metric), and set C(state) to C(absent). If you leave out the levels
      of C(cpu.usage) or C(heap.usage), they get the levels that Aether's scaling runbook
      recommends.
replace_node:
  aether_confirm_dead:
    type: str
    description: >-
      The ids of members whose hosts will never come back, separated by commas. C(replace_node),
      C(full_restart), C(recover) and C(uninstall) need this declaration to go on without them.
  aether_old_host:
    type: str
    description: >-
      The inventory name of the host that C(replace_node) replaces, if that host is still reachable.
      It must be outside of C(aether_nodes).
full_restart:
  aether_cluster_name:
    type: str
    description: >-
      The name of the cluster. You type it to confirm a downtime, and saved states are named after
      it. The default is the value of C(aether_group) if you have set that, and otherwise C(aether).
  aether_state_dir:
    type: path
    default: ~/aether-state
    description: The folder on the controller in which saved states are stored.
  aether_state_allow:
    type: list
    default: []
    choices: [blueprint, counts, override, artifact, orphan, dormant, nothing]
    description: >-
      The parts of the state whose loss you accept when they cannot be saved. A refusal names the
      value to add.
  aether_state_source:
    type: str
    description: >-
      The id of the member whose state is saved, even if other members show a different one. You
      need it when two equally large groups of members disagree.
  aether_state_overwrite:
    type: bool
    default: false
    description: >-
      Restore the saved state even if the cluster has something newer, and overwrite that.
  aether_blueprint_files:
    type: list
    elements: path
    default: []
    description: >-
      The blueprint files on the controller, exactly as they were applied. You need them only for
      blueprints that this collection has not applied.
  aether_overrides:
    type: dict
    default: {}
    description: >-
      The values of the configuration overrides that Aether's API hides, such as passwords, by their
      keys. Keep them in a vault.
  aether_restore_timeout:
    type: float
    default: 60
    description: Seconds to wait after a restore until every slice is active again.
  aether_restart_hook:
    type: path
    description: >-
      A file of tasks on the controller. C(full_restart) runs them on each host while all nodes are
      stopped.
  aether_scratch_node:
    type: bool
    default: true
    description: >-
      Try the new JAR and configuration on an isolated, temporary node on each host. The playbooks
      do that before a full restart stops any node, and before a member restarts with new files.
  aether_go_back:
    type: bool
    default: true
    description: >-
      Roll back to the previous Aether version, configuration and state if a full restart fails.
      With V(false), the failed nodes stay as they are, so that you can examine them.
  aether_tls_before:
    type: bool
    description: >-
      Whether the running nodes use TLS, for a full restart that switches it. Usually the playbooks
      find that out themselves.
restore_state:
  aether_state_path:
    type: path
    description: >-
      The directory of one saved state. By default, C(save_state) creates a new directory in
      O(aether_state_dir), and C(restore_state) takes the newest state that the keepers have saved
      on the hosts.
  aether_state_host:
    type: str
    description: >-
      The host on which C(restore_state) finds the directory O(aether_state_path). By default, the
      directory is on the controller. Give both to C(recover) to choose the state that it restores.
  aether_state_discard:
    type: bool
    default: false
    version_added: 0.12.0
    description: >-
      Give up the lost state that O(aether_state_host) and O(aether_state_path) name, instead of
      restoring it. The playbooks then no longer report it, and the keepers may delete it.
support_bundle:
  aether_bundle:
    type: bool
    default: true
    description: >-
      Gather a support bundle when a playbook fails while it changes members. This needs the
      callback plugin C(support_bundle) in your C(ansible.cfg).
  aether_bundle_dir:
    type: path
    default: ~/aether-support
    description: >-
      The folder on the controller for support bundles and for the results of C(rehearse).
  aether_bundle_lines:
    type: int
    default: 2000
    description: How many lines from the end of each journal go into a support bundle.
  aether_bundle_timeout:
    type: int
    default: 120
    version_added: 0.16.0
    description: Seconds that a slow host gets for each of the two tasks of a support bundle.
authority:
  aether_access_dir:
    type: path
    default: ~/aether-access
    version_added: 0.16.0
    description: >-
      The folder on the controller that gets, for each cluster, the certificate of its CA and the
      ADMIN key for Aether's CLI.
rehearse:
  aether_rehearsal_java_options:
    type: list
    elements: str
    default: []
    description: >-
      JVM options for the temporary nodes of C(rehearse). These nodes do not get
      O(aether_java_options), because those may name ports and files of a real member.
deploy:
  aether_check_path:
    type: str
    description: >-
      A path of your application that changes nothing, such as C(/notes/count). C(deploy),
      C(status), the exporter and the playbooks that change members request it to check the
      application.
  aether_check_headers:
    type: dict
    description: >-
      HTTP headers for the requests to O(aether_check_path), such as C(Authorization). Keep them in
      a vault.
  aether_jars:
    type: list
    elements: path
    description: >-
      Directories on the controller in which to look for the JARs of the slices. They may be Maven
      repositories or Maven projects. The default is the directory of O(aether_blueprint).
  aether_min_healthy_time:
    type: float
    default: 10
    description: >-
      A new version counts as healthy when it has answered as well as the previous one for this many
      seconds.
  aether_healthy_deadline:
    type: float
    default: 60
    description: The deployment fails if the new version is not healthy after this many seconds.
  aether_revert_after:
    type: float
    default: 3
    description: >-
      The deployment fails early if a member gives no good answer at all for this many seconds.
  aether_auto_revert:
    type: bool
    default: true
    description: Roll back to the previous version if the deployment fails.
  aether_release_file:
    type: path
    description: >-
      A file on the controller to which the playbook writes the outcome of the deployment as JSON,
      even if it has failed.
  aether_migration_timeout:
    type: float
    default: 600
    description: >-
      Seconds that the database migrations may take. The previous version serves in that time.
  aether_deploy_allow:
    type: list
    elements: str
    default: []
    description: >-
      Codes of refusals that you want treated as warnings, such as C(no_section). A refusal names
      this variable if it can be overridden.
  aether_allow_standby:
    type: bool
    default: false
    version_added: 0.7.0
    description: >-
      Deploy to a cluster that a switchover has left in standby, although no client will see the new
      version there.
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
    description: >-
      End the playbook when the target is built and checked. The target stays in standby, so that
      you can test it before it gets traffic.
  aether_keep_source:
    type: bool
    default: false
    version_added: 0.7.0
    description: >-
      Keep the source running in standby after the switch, so that you can roll back to it.
  aether_rollback:
    type: bool
    default: false
    version_added: 0.7.0
    description: >-
      Return the traffic to a cluster that was kept running. That cluster serves with its own state,
      and nothing is copied to it.
  aether_observe_seconds:
    type: float
    default: 30
    version_added: 0.7.0
    description: >-
      How many seconds the playbook watches the target after the switch. If the target fails its
      checks in that time, the traffic returns to the source.
scale_slices:
  aether_artifact:
    type: str
    description: >-
      The slice to scale, as GROUP:ARTIFACT:VERSION. Give its number of instances in
      O(aether_instances).
  aether_instances:
    type: int
    description: The number of instances that O(aether_artifact) should have.
  aether_blueprint:
    type: path
    description: >-
      A blueprint file in TOML on the controller, for C(deploy), C(switchover) or C(scale_slices).
      C(deploy) also takes a blueprint JAR with migrations, and C(undeploy) the id of a blueprint.
  aether_prune:
    type: bool
    default: false
    description: >-
      Remove slices that are deployed with this blueprint but are no longer in its file. This also
      needs O(aether_allow_downtime).
  aether_allow_downtime:
    type: bool
    default: false
    description: >-
      Allow all slices of the blueprint to be down for some seconds. O(aether_prune) needs that, and
      O(aether_rollback_on_failure) needs it to remove slices that were new.
  aether_allow_swap:
    type: bool
    default: false
    description: >-
      Allow a new version of a slice to replace all running instances at once, which interrupts the
      slice.
  aether_allow_unplaceable:
    type: bool
    default: false
    description: >-
      Allow a slice to ask for more instances than there are members on duty. A member runs at most
      one instance of a slice.
  aether_allow_starting:
    type: bool
    default: false
    description: >-
      Change the cluster even while a member is still starting. That member may then come up out of
      sync.
  aether_rollback_on_failure:
    type: bool
    default: false
    description: >-
      Restore the previous instance count or blueprint if an instance fails to start, or if the
      playbook times out. If Aether has removed the new blueprint, the previous one is restored even
      without this option.
  aether_scale_timeout:
    type: float
    default: 60
    description: >-
      Seconds that C(scale_slices) waits at each stage, for example until the new instances are
      active.
migrations:
  aether_migration_retry:
    type: str
    description: >-
      Run the failed migration of this database again. Name its configuration section, such as
      C(database.stock).
uninstall:
  aether_remove_states:
    type: bool
    default: false
    description: >-
      Let C(uninstall) delete the saved states on the hosts, too. Otherwise it moves them to the
      folder C(uninstalled) in O(aether_keeper_dir).
