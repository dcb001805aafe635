# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
playbooks/switchover.yml:
  Release the locks of both clusters:
    runs: {aether__lock_verdict: {inside: true}}
    skips: {aether__lock_verdict: null}
  Fail if the switchover has not finished:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}
  Show the outcome:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}

playbooks/switchover_plan.yml:
  Read the configuration of the exporter:
    succeeds: always
    ignores_errors: always
  Ask the members and the keepers of both clusters:
    runs: {aether_from: blue, aether_to: green, groups: {blue: [b1], green: [n1, n2]}}
    skips: {inventory_hostname: n2}
  Check the state and the databases for a new target:
    runs: {aether__planned.switchover.stages: [build]}
    skips: {aether__planned.switchover.stages: [stop]}
  Check the hooks:
    runs: {aether__hook_files: [hook.yml], aether__side_facts.found: true}
    skips:
      - aether__hook_files: []
      - aether__side_facts.found: null
  Ask for the name of the target:
    runs: {aether__planned.switchover.asks: true}
    skips: {aether__planned.switchover.asks: false}

playbooks/tasks/switchover/clear.yml:
  Remove what the target has restored from its own backup:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
  Check that the target's JAR accepts the applications:
    runs: {aether__is_first_host: true}
    skips:
      - aether__is_first_host: false
      - aether_scratch_node: false

playbooks/tasks/switchover/close.yml:
  Run the tasks of aether_before_member:
    runs: {aether_before_member: hook.yml}
    skips: {aether_before_member: null}
  Wait until the load balancer has taken the cluster out:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
  Pause the scheduled tasks for the standby:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}

playbooks/tasks/switchover/compare.yml:
  Compare the source with the state that was copied:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}

playbooks/tasks/switchover/match.yml:
  Pause the scheduled tasks of the target:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
  Compare the target with the source:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}

playbooks/tasks/switchover/note.yml:
  Note the phase of the switchover on the host:
    runs: {aether__switchover.unreachable: [n2]}
    skips: {aether__switchover.unreachable: [n1]}

playbooks/tasks/switchover/observe.yml:
  Observe the cluster under traffic:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}

playbooks/tasks/switchover/open.yml:
  Run the tasks of aether_after_member:
    runs: {aether_after_member: hook.yml}
    skips: {aether_after_member: null}
  Resume the scheduled tasks that the standby has paused:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
  Wait until the load balancer uses the cluster:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}

playbooks/tasks/switchover/prepare.yml:
  Save the state of the source on the controller:
    runs: {aether_from: blue, groups.blue: [n1, n2]}
    skips: {inventory_hostname: n2}
  Count the database connections of both clusters:
    runs: {aether_to: green, groups.green: [n1, n2]}
    skips: {inventory_hostname: b1}

playbooks/tasks/switchover/prove.yml:
  Scale the slices to aether_slice_instances:
    runs:
      aether__is_first_host: true
      aether__switchover.stages: [build]
      aether_slice_instances: 3
    skips:
      - aether__is_first_host: false
      - aether__switchover.stages: [stop]
      - aether_slice_instances: null
  Pause the scheduled tasks of the new version:
    runs: {aether__is_first_host: true, aether__switchover.stages: [deploy]}
    skips:
      - aether__is_first_host: false
      - aether__switchover.stages: [stop]
  Check the members, the routes and the application:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
  Note what the target was built from:
    runs: {aether__is_first_host: true, aether__switchover.stages: [build]}
    skips:
      - aether__is_first_host: false
      - aether__switchover.stages: [stop]
  Wait until the load balancer checks every member:
    runs: {aether__is_first_host: true, aether__switchover.stages: [open]}
    skips:
      - aether__is_first_host: false
      - aether__switchover.stages: [stop]

playbooks/tasks/switchover/stop.yml:
  Let the last requests finish:
    runs: {aether__switchover.drain_seconds: 1}
    skips: {aether__switchover.drain_seconds: 0}
  Stop and disable the node:
    runs: {aether__side_facts.found.is_installed: true}
    skips: {aether__side_facts.found.is_installed: null}
  Name the members that are stopped:
    runs: {aether__is_first_host: true}
    skips: {aether__is_first_host: false}
