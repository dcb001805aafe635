# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
playbooks/form_anew.yml:
  End this play if the cluster has formed anew already:
    runs: {aether__plan.plan.steps: []}
    skips: {aether__plan.plan.steps: [{node: n1}]}
  Start a scratch node with the new release and configuration:
    runs:
      - aether__step: {node: n1}
        aether__plan.plan.save: true
        aether__seen.phase: null
      - aether__plan.plan.save: false
        aether__seen.phase: stopping
    skips:
      - aether__step: {}
      - aether__plan.plan.save: false
      - aether_scratch_node: false
    ignores_errors: {aether__plan.plan.save: false}
    heeds_errors: {aether__plan.plan.save: true}
  Note the failure of the scratch node:
    runs: {aether__tried.failed: true}
    skips: {aether__tried.failed: false}
  Keep the present release and configuration for the way back:
    runs: {aether__plan.plan.save: true}
    skips: {aether__plan.plan.save: false}
  Check that the cluster can still be stopped:
    runs: {aether__plan.plan.save: true}
    skips:
      - aether__plan.plan.save: false
      - ansible_check_mode: true
  Stop when an earlier host was lost:
    accepts: {aether__lost: []}
    refuses: {aether__lost: [n2]}
  Check that the state is still the saved one:
    runs: {aether__plan.plan.save: true}
    skips:
      - aether__plan.plan.save: false
      - ansible_check_mode: true
  Make sure that the cluster is still down:
    runs:
      aether__plan.plan.save: false
      aether__seen.phase: null
    skips:
      - aether__plan.plan.save: true
      - aether__seen.phase: stopping
  Give the founders the data of the stopped nodes:
    runs: {aether__failed: false}
    skips: {aether__failed: true}
  Refuse to stop a cluster that has a majority again:
    accepts: {aether__before_stop.majority: false}
    refuses: {aether__before_stop.majority: true}
  Stop the nodes:
    runs: {aether__failed: ''}
    skips: {aether__failed: n2 does not start.}
  End this play after a failure, or if no work is left:
    runs:
      - aether__has_hook: false
        aether__maintains: false
        aether__lost: []
        aether__plan.plan.steps: [{node: n1}]
        aether__failed: ''
      - aether__has_hook: true
        aether__plan.plan.steps: []
      - aether__has_hook: true
        aether__failed: n2 does not stop.
    skips:
      - aether__has_hook: true
      - aether__maintains: true
      - aether__lost: [n2]
  Check that no host was lost while the nodes stopped:
    accepts: {aether__lost: []}
    refuses: {aether__lost: [n2]}
  Run the tasks of aether_restart_hook:
    runs: {aether_change: full_restart, aether_restart_hook: hook.yml}
    skips:
      - aether_change: add
      - aether_restart_hook: null
  Patch and reboot the host:
    runs: {aether_change: full_restart, aether_reboot: always}
    skips:
      - aether_change: add
      - aether_recover: true
      - aether_reboot: null
  Take the cluster's lock again after the reboot:
    runs: {aether__maintains: true}
    skips: {aether__maintains: false}
  End this play after a failure:
    runs: {aether__failed: n2 does not start.}
    skips: {aether__failed: ''}
  Bring the state into the new cluster:
    runs: {aether__has_state: true, aether__failed: '', aether__plan.plan.done: false}
    skips:
      - aether__has_state: false
      - aether__failed: n2 does not start.
      - ansible_check_mode: true
      - aether__plan.plan.done: true
  Show the outcome:
    runs: {aether__unserved: {}, aether__choice.from_members: true}
    skips:
      - aether__unserved: {failed: true}
      - aether__choice.from_members: false
  Go back to the former release and configuration:
    runs: {aether__failed: n2 does not start.}
    skips: {aether__failed: ''}
  Delete the files of a member that has left:
    runs: {aether_change: remove, aether_purge: true, aether__plan.plan.members: [n2]}
    skips:
      - aether_change: add
      - aether_purge: null
      - aether__plan.plan.members: [n1]

playbooks/full_restart.yml:
  Check that aether_restart_hook is a file:
    runs: {aether_change: full_restart, aether_restart_hook: hook.yml}
    skips:
      - aether_change: add
      - aether_restart_hook: null
    accepts: {aether__hook: hook.yml}
    refuses: {aether__hook: ''}
  Load the tasks of aether_restart_hook:
    runs: {aether__has_hook: true}
    skips: {aether__has_hook: false}
  Check and announce the maintenance of the hosts:
    runs:
      - aether_change: full_restart
        aether_reboot: always
      - aether_change: add
        aether_upgrade_packages: true
      - aether_change: add
        aether_maintenance_tasks: patch.yml
    skips:
      - aether_change: add
      - aether_recover: true
      - aether_reboot: null

playbooks/restore_state.yml:
  Check that the state can be restored, before any node stops:
    runs: {aether__data.path: /backup/shop-7}
    skips: {aether__data.path: ''}
  Show what happens to the data:
    runs: {aether__data.lines: [The cluster restarts with the saved data.]}
    skips: {aether__data.lines: []}
  Look for saved states on the hosts:
    runs:
      - aether_state_path: null
        aether_state_discard: null
      - aether_state_path: /backup
        aether_state_discard: true
    skips: {aether_state_path: /backup}
  Discard the saved state:
    runs: {aether__choice.discards: [n1]}
    skips: {aether__choice.discards: [n2]}
  Show the choice:
    runs: {aether__choice.lines: [The cluster gets state 7.]}
    skips: {aether__choice.lines: []}
  Restore the state and wait until every slice is active:
    runs: {aether__choice.path: /backup}
    skips: {aether__choice.path: ''}
  Show the outcome:
    runs: {aether__choice.path: /backup}
    skips: {aether__choice.path: ''}

playbooks/save_state.yml:
  Find out why the cluster has no application:
    runs: {aether__seen.state: {blueprints: []}}
    skips: {aether__seen.state: {blueprints: [shop]}}
  Check that the saved state has the JAR of each slice:
    refuses: {aether__saved.missing_jars: [cart], aether_state_allow: [blueprint]}
    accepts:
      - aether__saved.missing_jars: []
      - aether_state_allow: [artifact]

playbooks/tasks/announce_maintenance.yml:
  Say that the hosts are not patched:
    runs: {aether__maintains: false}
    skips: {aether__maintains: true}
  Check the maintenance before any node stops:
    runs: {aether__maintains: true}
    skips: {aether__maintains: false}
  Check the host, and download its updates:
    runs: {aether__pinged.unreachable: null}
    skips: {aether__pinged.unreachable: true}
  Load the tasks of aether_maintenance_tasks:
    runs: {aether_maintenance_tasks: patch.yml}
    skips: {aether_maintenance_tasks: null}

playbooks/tasks/bootstrap_previous.yml:
  Check that the former cluster has its majority:
    succeeds: always

playbooks/tasks/restore_after_restart.yml:
  Check that the members are healthy and in sync:
    ignores_errors: always
  Restore what the hosts have saved:
    runs: {aether__formed.failed: false, aether__choice.host: n2}
    skips:
      - aether__formed.failed: true
      - aether__choice.host: ''
    ignores_errors: always
  Restore the state and wait until every slice is active:
    runs:
      aether__formed.failed: false
      aether__restored.failed: false
      aether__choice.from_members: true
    skips:
      - aether__formed.failed: true
      - aether__restored.failed: true
      - aether__choice.from_members: false
    ignores_errors: always
    keeps_newer: {aether__choice.host: n2}
    compares_newer: {aether__choice.host: ''}

playbooks/tasks/rollback.yml:
  Fail without going back:
    runs:
      - aether__has_state: false
        aether__is_in_use: false
      - aether__has_state: true
        ansible_check_mode: true
      - aether__has_state: true
        aether__is_in_use: true
      - aether__has_state: true
        aether_go_back: false
    skips: {aether__has_state: true}
  Read what the host ran before:
    succeeds: always
  Fail if the former cluster cannot form:
    runs: {aether__back.obstacle: n2 is unreachable.}
    skips: {aether__back.obstacle: ''}
  Form the former cluster:
    runs: {aether__back.obstacle: ''}
    skips: {aether__back.obstacle: n2 is unreachable.}
  Fail if too few former members have started:
    runs: {aether__back.obstacle: n2 is unreachable.}
    skips: {aether__back.obstacle: ''}
  Fail without the state:
    runs: {aether__unserved: {failed: true}}
    skips: {aether__unserved: {}}

playbooks/tasks/start_previous.yml:
  Start a former member:
    runs: {aether__starting: n1, aether__back.steps: [n1]}
    skips:
      - aether__starting: n2
      - aether__back.steps: [n2]
