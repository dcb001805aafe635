# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_verify/tasks/complete.yml:
  Wait until the cluster is complete:
    runs: {aether__run_end.awaits_members: true}
    skips: {aether__run_end.awaits_members: false}
    fails:
      - aether__health.failed: true
        aether__health.failure.restart: []
        aether__run_end.may_restart: true
      - aether__health.failure.restart: null
      - aether__health.failure.restart: [n2]
        aether__run_end.may_restart: false
    succeeds:
      - aether__health.failed: false
      - aether__health.failure.restart: [n2]

roles/aether_verify/tasks/main.yml:
  Restart members that only a restart helps:
    runs: {aether__run_end.stuck: [n2]}
    skips: {aether__run_end.stuck: []}
  Set the instance counts and their minimums:
    runs: {aether__run_end.sets_counts: true}
    skips: {aether__run_end.sets_counts: false}
  Wait for the routes after a change:
    runs: {aether__run_end.awaits_routes: true}
    skips: {aether__run_end.awaits_routes: false}
  Check that no saved state, route or subscription is lost:
    runs: {aether__run_end.msg: A saved state was not restored.}
    skips: {aether__run_end.msg: ''}
  Check that every slice is active:
    accepts: {aether__run_end.has_enough_instances: true}
    refuses: {aether__run_end.has_enough_instances: false}
  Delete the saved states of the hosts that have left:
    runs: {aether__left_host: n4, aether__run_end.left_states: {n4: true}}
    skips:
      - aether__run_end.left_states: {n4: false}
      - aether__left_host: ''
  Note that later playbooks may remove what ran before this change:
    runs: {aether__run_end.is_planned: true}
    skips: {aether__run_end.is_planned: false}

roles/aether_verify/tasks/restart_stuck.yml:
  Announce the restart:
    runs: {aether__run_end.stuck: [n2]}
    skips: {aether__run_end.stuck: []}
  Restart the member:
    runs: {aether__run_end.stuck: [n1]}
    skips: {aether__run_end.stuck: [n2]}
  Restart members of the other batches:
    runs:
      aether__item.id: n2
      aether__run_end.stuck: [n2]
      aether__item.host: h2
      aether__other_batches: [h2]
    skips:
      - aether__item.id: n3
      - aether__other_batches: null
  Wait until the cluster is complete:
    runs: {aether__run_end.stuck: [n2]}
    skips: {aether__run_end.stuck: []}
