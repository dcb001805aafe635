# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_keeper/tasks/after_start.yml:
  Show why the keeper does not start:
    runs: {aether__kept.start.listening: false}
    skips:
      - aether__kept.start.listening: true
      - aether__kept.start.listening: null
  Restore the chosen state:
    runs: {aether__choice.host: n2}
    skips: {aether__choice.host: ''}
  Remove the copy of the state for a full restart:
    runs:
      - aether__earlier.full_restart: stopping
        aether__earlier.brings_state: false
      - aether__earlier.full_restart: ''
        aether__earlier.brings_state: true
    skips: {aether__earlier.full_restart: ''}
  Name a host without a keeper:
    runs: {aether__kept.unreachable: true, aether__keeper_members: [{host: n1}]}
    skips:
      - aether__kept.unreachable: null
      - inventory_hostname: n2
    fails: {aether__earlier.is_planned: false}
    succeeds: {aether__earlier.is_planned: true}

roles/aether_keeper/tasks/all_batches.yml:
  Install the keepers of the other hosts:
    runs: {aether__other_batches: [n2]}
    skips: {aether__other_batches: []}

roles/aether_keeper/tasks/inspect.yml:
  Look for saved states on the hosts that can be reached:
    ignores_errors: always

roles/aether_keeper/tasks/restore.yml:
  Restore the state and wait until every slice is active:
    keeps_newer: always

roles/aether_keeper/tasks/service.yml:
  Refuse a node that the collection has not installed:
    runs: {aether__earlier.inspected: {}}
    skips: {aether__earlier.inspected: {active: true}}
  Report a keeper that does not start, or restore the state:
    runs:
      - aether__keeper_fails: true
        aether__earlier.may_lack_state: false
        aether__copied: false
        aether__kept.unreachable: null
      - aether__keeper_fails: false
        aether__earlier.may_lack_state: true
      - aether__keeper_fails: false
        aether__copied: true
      - aether__keeper_fails: false
        aether__kept.unreachable: true
    skips: {aether__keeper_fails: false}

roles/aether_keeper/tasks/update.yml:
  Update the keepers of the other batches:
    runs: {aether__other_batches: [n2]}
    skips: {aether__other_batches: null}

playbooks/keeper.yml:
  Say what has changed:
    runs: {aether_change: null, aether__kept.unreachable: null, aether__kept.start.listening: true}
    skips:
      - aether_change: start
      - aether__kept.unreachable: true
      - aether__kept.start.listening: false
