# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_lock/tasks/after_failure.yml:
  Release the cluster's lock unless the run was refused earlier:
    runs:
      groups.aether_nodes: [n1, n2]
      hostvars.n1: {}
      hostvars.n2.aether__lock_first: {held: true}
    skips:
      - aether_group: misspelled
      - hostvars.n2.aether__lock_first: null

roles/aether_lock/tasks/first_host.yml:
  Take the lock on the first host:
    runs: {aether_lock: true}
    skips:
      - aether_lock: false
      - ansible_check_mode: true
      - aether__is_locked: true
    ignores_errors: always

roles/aether_lock/tasks/take.yml:
  Take the lock on every host:
    runs:
      - aether__lock_wanted: true
        aether__lock_first.held: true
      - aether__lock_first.held: null
    skips:
      - aether__lock_wanted: false
      - aether__lock_first.held: false

roles/aether_lock/tasks/take_and_inspect.yml:
  Lock and inspect the hosts of the play:
    runs:
      - aether__lock_first.held: true
      - aether__lock_first.held: null
    skips: {aether__lock_first.held: false}
  Take the lock on the hosts outside of the play:
    runs:
      - aether__lock_wanted: true
        aether__lock_first.held: true
        aether__item: n2
        aether__left_out: [n2]
      - aether__lock_first.held: null
    skips:
      - aether__lock_wanted: false
      - aether__lock_first.held: false
      - aether__item: n1
    ignores_errors: always

roles/aether_lock/tasks/verdict.yml:
  Continue only with the cluster's lock:
    runs: {aether__lock_wanted: true}
    skips: {aether__lock_wanted: false}
  Return the lock, and refuse while another run changes the cluster:
    runs: {aether__lock_verdict.inside: false}
    skips: {aether__lock_verdict.inside: true}
