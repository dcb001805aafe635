# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_plan/tasks/ask.yml:
  Let the user confirm the plan:
    runs: {aether_yes: false}
    skips:
      - aether_yes: true
      - ansible_check_mode: true
  Ask for a confirmation:
    runs:
      - aether__inventory.job.can_ask: true
      - aether__inventory.job.can_ask: null
    skips: {aether__inventory.job.can_ask: false}
  Refuse without a confirmation:
    accepts: {aether__answer: shop, aether__typed.user_input: shop}
    refuses: {aether__typed.user_input: 'yes'}

roles/aether_plan/tasks/batch.yml:
  Check a host for which an earlier batch has planned:
    runs: {aether__batch.needs_plan: false}
    skips: {aether__batch.needs_plan: true}
  Plan for all hosts of the play:
    runs: {aether__batch.needs_plan: true}
    skips: {aether__batch.needs_plan: false}
  Prepare the host:
    runs: {aether__host_plan.parts: [prepare_host]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/before_steps.yml:
  Update the keepers before the first member stops:
    runs: {aether__host_plan.parts: [update_keeper]}
    skips: {aether__host_plan.parts: []}
  Finish the step that an earlier run began:
    runs: {aether__host_plan.parts: [finish_step]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/compare.yml:
  Look at the hosts of the other batches:
    runs: {aether__batch.others: [n2]}
    skips: {aether__batch.others: []}

roles/aether_plan/tasks/confirm.yml:
  Prepare the downtime:
    runs: {aether_change: add, aether__plan.plan.anew: true}
    skips:
      - aether_change: full_restart
      - aether__plan.plan.anew: false
  Confirm the change:
    runs: {aether__host_plan.confirmation: shop}
    skips: {aether__host_plan.confirmation: ''}
  Save the state on the controller and the hosts:
    runs: {aether__plan.plan.save: true}
    skips: {aether__plan.plan.save: false}
  Copy the saved state to the hosts:
    runs: {aether__host.unreachable: null}
    skips:
      - ansible_check_mode: true
      - aether__host.unreachable: true

roles/aether_plan/tasks/databases.yml:
  Sign in to the databases of the nodes:
    runs: {aether__host_plan.parts: [databases]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/for_play.yml:
  Verify the JAR, unless aether_install has just done that:
    runs: {aether__checked.is_inspected: null}
    skips: {aether__checked.is_inspected: true}
  Prepare the cluster:
    runs: {aether__host_plan.parts: [prepare_cluster]}
    skips: {aether__host_plan.parts: []}
  Keep the lock for your tasks, although nothing changes:
    runs: {aether__host_plan.parts: []}
    skips: {aether__host_plan.parts: [prepare_cluster]}
  Publish the order of the plan as a group:
    runs: {aether__batch.is_serial: false}
    skips: {aether__batch.is_serial: true}

roles/aether_plan/tasks/further_checks.yml:
  Check the hooks and the maintenance tasks:
    runs: {aether__host_plan.hook_files: [hook.yml], aether__host.active: true}
    skips:
      - aether__host_plan.hook_files: []
      - aether__host.active: null
  Find out what the maintenance needs:
    runs: {aether__reboots: true, aether__host.active: true}
    skips:
      - aether__reboots: null
      - aether__host.active: null
  Read the API keys of the exporters:
    runs: {aether__item: m1, aether__host_plan.exporters: [m1]}
    skips: {aether__item: n1}
    succeeds: always
    ignores_errors: always

roles/aether_plan/tasks/further_preparation.yml:
  Install Java, the user and the folders without the inventory's JAR:
    runs: {aether__host_plan.prepares_for_build: 0123456789ab}
    skips: {aether__host_plan.prepares_for_build: ""}
  Install nftables for the packet filter:
    runs: {aether__host_plan.parts: [nftables]}
    skips: {aether__host_plan.parts: []}
  Install git for Aether's own backup:
    runs: {aether__host_plan.parts: [git]}
    skips: {aether__host_plan.parts: []}
  Copy the release that the members run:
    runs: {aether__host_plan.release_from: n2}
    skips:
      - aether__host_plan.release_from: ''
      - ansible_check_mode: true
  Keep needrestart from restarting the nodes:
    runs: {aether__host_plan.parts: [needrestart]}
    skips: {aether__host_plan.parts: []}
  Prepare the step of the old host:
    runs: {aether__host_plan.parts: [hand_over]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/later_host.yml:
  Do the host's part of the planning:
    runs: {aether__batch.needs_plan: false}
    skips: {aether__batch.needs_plan: true}
  Check the hooks:
    runs: {aether__host_plan.hook_files: [hook.yml]}
    skips: {aether__host_plan.hook_files: []}
  Finish the step that an earlier run began:
    runs: {aether__host_plan.parts: [finish_step]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/main.yml:
  Check the hosts of the play:
    heeds_errors: always
  Plan the change, and prepare the hosts:
    heeds_errors: always
  Release the cluster's lock after a failure:
    runs: {aether__due.is_prepared: null}
    skips: {aether__due.is_prepared: true}

roles/aether_plan/tasks/plan.yml:
  Check hooks and exporters:
    runs: {aether__host_plan.parts: [further_checks]}
    skips: {aether__host_plan.parts: []}
  Prepare a full restart or a replacement:
    runs:
      - aether__host_plan.parts: [fence]
        aether_change: add
      - aether__host_plan.parts: []
        aether_change: full_restart
    skips: {aether__host_plan.parts: []}
  Check that roles can carry out the plan:
    runs: {aether__own_play: {hosts: [n1]}}
    skips: {aether__own_play: {}}
  Check the new hosts:
    runs: {aether__host_plan.parts: [check_new_hosts]}
    skips: {aether__host_plan.parts: []}
  Show or refuse the plan:
    accepts:
      - aether__plan.plan.refusals: []
        aether__ready.ready: true
      - aether__ready.ready: null
    refuses:
      - aether__plan.plan.refusals: [no_majority]
      - aether__ready.ready: false

roles/aether_plan/tasks/prepare_cluster.yml:
  Prepare the downtime, or confirm the change:
    runs: {aether__host_plan.parts: [confirm]}
    skips: {aether__host_plan.parts: []}
  Renew the cluster's lock:
    runs:
      - aether__own_play: {hosts: [n1]}
        aether__plan.plan.done: true
        aether__plan.plan.counts_last: {}
      - aether__own_play: {}
        aether__plan.plan.done: false
      - aether__own_play: {}
        aether__plan.plan.counts_last: {cart: 5}
    skips: {aether__own_play: {}}
  Update the keepers, and finish an earlier step:
    runs:
      - aether__host_plan.parts: [update_keeper]
      - aether__host_plan.parts: [finish_step]
    skips: {aether__host_plan.parts: []}
  Copy missing JARs of slices:
    runs: {aether__plan.plan.copies_jars: true, aether__changes_tls: false}
    skips:
      - aether__plan.plan.copies_jars: false
      - aether__changes_tls: true

roles/aether_plan/tasks/prepare_host.yml:
  Install Aether where a node starts:
    runs: {aether__host_plan.parts: [install]}
    skips: {aether__host_plan.parts: []}
  Prepare the host beyond the installation:
    runs: {aether__host_plan.parts: [further_preparation]}
    skips: {aether__host_plan.parts: []}

roles/aether_plan/tasks/replace.yml:
  Refuse an unknown old host:
    accepts: {aether_old_host: old, groups: {all: [n1, old], aether_nodes: [n1]}}
    refuses: {aether_old_host: n1}
  Refuse to stop a node that is not the member to replace:
    accepts: {aether__problem: ''}
    refuses: {aether__problem: It runs n2.}
  Check that the cluster survives losing the old member:
    runs: {aether__old.active: true}
    skips: {aether__old.active: false}
  Refuse to stop a member whose successor could not join:
    accepts:
      - {aether__old.lacks_adapter: false, aether__old.active: true}
      - {aether__old.lacks_adapter: true, aether__old.active: false}
    refuses: {aether__old.lacks_adapter: true, aether__old.active: true}
  Refuse a successor with another cluster secret:
    runs: {aether__old.last_id: n3-1}
    skips: {aether__old.last_id: null}
    accepts:
      - aether_cluster_secret: abc
        aether__old.secret_digest: ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad
      - aether__old.secret_digest: ''
    refuses: {aether_cluster_secret: other}
  Stop an old node that gets no step:
    runs: {aether__host_plan.parts: []}
    skips: {aether__host_plan.parts: [hand_over]}

roles/aether_plan/tasks/state.yml:
  Refuse a downtime outside of aether_window:
    runs:
      aether__plan.plan.save: true
      hostvars.n1.aether_window: '{{ ''02:00-03:00'' if now().hour > 12 else ''20:00-21:00'' }}'
    skips:
      - aether__plan.plan.save: null
      - hostvars.n1.aether_window: null
  Show the state:
    runs: {aether_change: add}
    skips: {aether_change: start}
  Fetch the state of the interrupted restart:
    runs: {aether__seen.fetch_from: n1}
    skips: {aether__seen.fetch_from: n2}
  Refuse to overwrite changes since the interrupted restart:
    runs: {aether__choice.compares_cluster: true}
    skips: {aether__choice.compares_cluster: false}
    refuses_newer: {aether_state_overwrite: null}
    accepts_newer: {aether_state_overwrite: true}

roles/aether_plan/tasks/stop_old_member.yml:
  Gather facts for the hooks:
    runs:
      - aether_before_member: hook.yml
      - aether_before_member: null
        aether_after_member: hook.yml
    skips: {aether_before_member: null}
    succeeds: always
  Lock the old host:
    runs: {aether_lock: null, ansible_check_mode: false}
    skips:
      - aether_lock: false
      - ansible_check_mode: true
  Release the lock of the old host:
    runs: {aether_lock: null, ansible_check_mode: false}
    skips:
      - aether_lock: false
      - ansible_check_mode: true
  Wait until no member is connected to the old node:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}

roles/aether_plan/tasks/verify_jar.yml:
  Verify the JAR before a host is touched:
    runs: {aether__brings_jar: true, aether_jar: ""}
    skips:
      - aether__brings_jar: false
      - aether_jar: missing.jar
