# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_reboot/tasks/main.yml:
  Find the package manager:
    runs:
      - aether_upgrade_packages: true
        aether_reboot: never
      - aether_upgrade_packages: false
        aether_reboot: if_required
    skips: {aether_upgrade_packages: false}
  Check for running members before the patches:
    runs: {aether_reboot: always}
    skips:
      - aether__node_is_stopped: true
      - aether_reboot: if_required
  Check the host's identity before the patches:
    runs: {aether_reboot: never}
    skips:
      - aether__node_is_stopped: true
      - aether_reboot: always
  Patch the host:
    runs: {aether_upgrade_packages: true}
    skips:
      - aether_upgrade_packages: false
      - ansible_check_mode: true
  Maintain the host:
    runs: {aether_maintenance_tasks: patch.yml}
    skips: {aether_maintenance_tasks: ''}
  Ask the system whether a reboot is required:
    runs: {aether_reboot: if_required}
    skips: {aether_reboot: never}
  Check for running members whose hosts require a reboot:
    runs: {aether_reboot: if_required, aether__reboot_is_due: true}
    skips:
      - aether__node_is_stopped: true
      - aether_reboot: always
      - aether__reboot_is_due: false
  Stop a running member, if the cluster survives that:
    runs:
      - aether_reboot: always
        aether__reboot_check.is_required: null
        aether__runs_in: aether_nodes
      - aether_reboot: if_required
        aether__reboot_check.is_required: true
    skips:
      - aether_reboot: if_required
      - aether__runs_in: null
  Reboot the host:
    runs: {aether__reboot_is_due: true}
    skips: {aether__reboot_is_due: false}
  Find Python and Java again:
    runs: {aether__reboot_is_due: true}
    skips: {aether__reboot_is_due: false}
  Bring back the member that ran:
    runs: {aether__runs_in: aether_nodes}
    skips: {aether__runs_in: null}
  Start the member and wait for sync:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}

roles/aether_reboot/tasks/look.yml:
  Look at the node, and refuse one that the inventory does not name:
    heeds_errors: always

roles/aether_reboot/tasks/plan.yml:
  Find the package manager:
    runs:
      - aether_upgrade_packages: true
        aether_reboot: never
      - aether_upgrade_packages: false
        aether_reboot: if_required
    skips: {aether_upgrade_packages: false}
  Check whether the host must and may reboot:
    runs: {aether_reboot: always}
    skips: {aether_reboot: never}
  Refresh the package lists, and check for updates:
    runs: {aether_upgrade_packages: true}
    skips: {aether_upgrade_packages: false}
  Refuse to reboot the controller:
    skips:
      - aether_reboot: if_required
        aether__reboot_check.runs_controller: true
        aether__maintenance.packages: false
        aether__maintenance.tasks: false
      - aether_reboot: never
        aether__maintenance.tasks: true
      - aether_reboot: always
        aether__reboot_check.runs_controller: false
    runs:
      - aether_reboot: always
      - aether__reboot_check.is_required: true
      - aether__maintenance.packages: true
      - aether__maintenance.tasks: true

roles/aether_reboot/tasks/prepare.yml:
  Download the updates:
    runs: {aether_upgrade_packages: true}
    skips:
      - aether_upgrade_packages: false
      - ansible_check_mode: true

roles/aether_reboot/tasks/running.yml:
  Refuse to reboot several running members at once:
    runs: {aether__runs_in: shop, aether__clusters: [shop, shop, '', '']}
    skips:
      - aether__runs_in: ''
      - aether__clusters: [shop, blog]

roles/aether_reboot/tasks/runtimes.yml:
  Find Python and Java again:
    runs: {ansible_check_mode: false}
    skips: {ansible_check_mode: true}

roles/aether_reboot/tasks/system.yml:
  Find the package manager:
    runs: {ansible_facts.pkg_mgr: null}
    skips: {ansible_facts.pkg_mgr: true}
  Refuse a host without apt or dnf:
    accepts: {ansible_facts.pkg_mgr: dnf5}
    refuses: {ansible_facts.pkg_mgr: zypper}
