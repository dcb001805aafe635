# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_roll/tasks/change.yml:
  Count the probes:
    runs: {aether__changed.probes: {sent: 9}}
    skips: {aether__changed.probes: null}

roles/aether_roll/tasks/finish.yml:
  Return the member to service:
    runs: {aether__member_step: {node: n1}}
    skips: {aether__member_step: {}}

roles/aether_roll/tasks/healthy.yml:
  Wait for the members that were healthy in the plan:
    fails: {aether__between.failed: true, aether__between.failure.kind: null}
    succeeds:
      - aether__between.failed: false
      - aether__between.failure.kind: not_met
  Stop after a member that has not come back:
    runs: {aether__between.failure: {kind: timeout}}
    skips: {aether__between.failure: null}

roles/aether_roll/tasks/last_host.yml:
  Keep the cluster's state on the hosts:
    runs:
      aether__batch.end.verifies: true
      hostvars.n1.aether__plan.plan: {at: 1, everyone: [n1], steps: [{host: n1}]}
      hostvars.n1.groups: {aether_nodes: [n1]}
      hostvars.n1.group_names: [aether_nodes]
    skips:
      - aether__batch.end.verifies: false
      - hostvars.n1.aether__left: {members: [n1]}
  Verify the cluster, and release its lock:
    runs: {aether__batch.end.verifies: true}
    skips: {aether__batch.end.verifies: false}
  Name the members that are still down:
    runs: {aether__batch.end.left_down: [n3]}
    skips: {aether__batch.end.left_down: []}
  Release the lock of a cluster that is stopped or not complete:
    runs: {aether__batch.end.verifies: false}
    skips: {aether__batch.end.verifies: true}

roles/aether_roll/tasks/main.yml:
  Roll the member:
    heeds_errors: always
  Plan, and change the member:
    runs: {aether__batch.needs_nothing: false}
    skips: {aether__batch.needs_nothing: true}
  Check the members before your next tasks:
    runs: {aether__batch.end.checks_members: true}
    skips:
      - aether__batch.end.checks_members: false
      - ansible_check_mode: true
  End the run on the last host:
    runs: {aether__batch.end.is_last: true}
    skips: {aether__batch.end.is_last: false}
  Release the cluster's lock after a failure:
    runs: {aether__is_rolling: true}
    skips: {aether__is_rolling: null}

roles/aether_roll/tasks/plan_and_change.yml:
  Check the members after your tasks on the previous host:
    runs: {aether__batch.before.healthy: [n2]}
    skips:
      - aether__batch.before.healthy: []
      - ansible_check_mode: true
  Plan on the first host, and prepare each:
    runs: {aether__batch.needs_preparation: true}
    skips: {aether__batch.needs_preparation: false}
  Carry out the host's step:
    runs: {aether__batch.planned.has_step: true}
    skips: {aether__batch.planned.has_step: false}

roles/aether_roll/tasks/reboot.yml:
  Note that the maintenance has succeeded:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}
  Gather the facts of the patched host for aether_after_member:
    runs: {aether__member_step.parts: [after_hook]}
    skips: {aether__member_step.parts: []}
    succeeds: always

roles/aether_roll/tasks/return.yml:
  Run the tasks of aether_after_member:
    runs: {aether__member_step.parts: [after_hook]}
    skips: {aether__member_step.parts: []}
  Put the member back into the load balancer:
    runs: {aether__member_step.parts: [enter_balancer]}
    skips: {aether__member_step.parts: []}
  Remove the note of the unfinished step, except what this run cannot finish:
    runs:
      aether__member_step.unfinished_at_start: restart
      aether__member_step.unfinished_at_end: ''
    skips: {aether__member_step.unfinished_at_end: restart}

roles/aether_roll/tasks/sequence.yml:
  Check the quorum before the change:
    runs: {aether__member_step.parts: [quorum_before]}
    skips: {aether__member_step.parts: []}
  Renew the cluster's lock:
    runs: {aether__member_step.parts: [renew_lock]}
    skips: {aether__member_step.parts: []}
  Start a scratch node with the new configuration:
    runs: {aether__member_step.parts: [scratch_node]}
    skips: {aether__member_step.parts: []}
  Prepare the patches while the member still serves:
    runs: {aether__member_step.parts: [reboot]}
    skips: {aether__member_step.parts: []}
  Note that the step is unfinished:
    runs: {aether__member_step.parts: [note_start]}
    skips: {aether__member_step.parts: []}
  Take the member out of the load balancer:
    runs: {aether__member_step.parts: [leave_balancer]}
    skips: {aether__member_step.parts: []}
  Run the tasks of aether_before_member:
    runs: {aether__member_step.parts: [before_hook]}
    skips: {aether__member_step.parts: []}
  Wait for a load balancer that the hook has told:
    runs: {aether__member_step.parts: [balancer_delay]}
    skips: {aether__member_step.parts: []}
  Change the member:
    runs: {aether__member_step.parts: [change]}
    skips: {aether__member_step.parts: []}
  Stop the member for patches and a reboot:
    runs: {aether__member_step.parts: [reboot]}
    skips: {aether__member_step.parts: []}
  Start the keeper of a new member:
    runs: {aether__member_step.parts: [start_keeper]}
    skips: {aether__member_step.parts: []}
  End the maintenance of a member whose change has failed:
    runs: {aether__member_step.graceful: {mark: /mark}, aether__member_step.built_at: now}
    skips:
      - aether__member_step.graceful: {}
      - aether__finished: now
  Remove the note that a restart goes on with this member:
    runs: {aether__member_step.parts: [end_pause]}
    skips: {aether__member_step.parts: []}

roles/aether_roll/tasks/step.yml:
  Wait for aether_pause and aether_window:
    runs: {aether__member_step.parts: [wait]}
    skips: {aether__member_step.parts: []}
  Drain and change the member, with its hooks and the load balancer:
    runs: {aether__member_step.is_plain: false}
    skips: {aether__member_step.is_plain: true}
  Change a member that needs none of that:
    runs: {aether__member_step.is_plain: true, aether__member_step.parts: [change]}
    skips:
      - aether__member_step.is_plain: false
      - aether__member_step.parts: []
  Check the quorum after the change:
    runs: {aether__member_step.parts: [quorum_after]}
    skips: {aether__member_step.parts: []}

roles/aether_roll/tasks/wait.yml:
  Wait for aether_pause:
    runs:
      aether__member_step.play: 1
      hostvars.n1.aether_pause: '5'
      hostvars.n1.aether__plan.plan.change: restart
      hostvars.n1.aether__plan.plan.steps: [{host: n2, number: 1, action: restart}, {host: n1, number: 2, action: restart}]
    skips: {hostvars.n1.aether_pause: null}
  Note when the restart began:
    runs: {aether__left.since: yesterday}
    skips: {aether__left.since: null}
  End the changes outside of aether_window:
    runs: {aether__left: {members: [n1]}, aether__only_step: true}
    skips:
      - aether__left: {}
      - aether__only_step: null
  Drop the step outside of aether_window:
    runs: {aether__left: {members: [n1]}}
    skips: {aether__left: {}}
