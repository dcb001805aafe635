# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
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
  Form the former cluster, unless an earlier try has:
    runs:
      - aether__try: 1
        aether__has_majority.failed: false
        aether__back.obstacle: ''
      - aether__try: 2
        aether__has_majority.failed: true
    skips:
      - aether__try: 2
      - aether__back.obstacle: n2 is unreachable.
  Stop the node for another try:
    runs: {aether__try: 2}
    skips: {aether__try: 1}
    succeeds: always
  Check that the former cluster has its majority:
    ignores_errors: always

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
