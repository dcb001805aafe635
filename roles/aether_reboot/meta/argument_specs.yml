# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Patch and reboot a host
    version_added: 0.6.0
    description:
      - Upgrades the packages and runs your own tasks, if you ask for that. Then it reboots the host.
      - A node that runs is stopped for the reboot, if the cluster survives that. Several need C(serial=1).
    options:
      aether_reboot:
        type: str
        choices: [always, if_required, never]
        default: always
        description: >-
          When to reboot a host. V(if_required) reboots it only if C(/run/reboot-required) exists, a
          kernel was installed since the last boot, or C(dnf needs-restarting) says so.
      aether_reboot_timeout:
        type: int
        default: 600
        description: Seconds to wait for a host to come back from its reboot.
      aether_upgrade_packages:
        type: bool
        default: false
        description: Upgrade all packages with apt or dnf before the reboot.
      aether_dnf_releasever:
        type: str
        default: ""
        version_added: 0.7.0
        description: >-
          The release to which dnf upgrades, such as V(latest). Amazon Linux 2023 gets no updates without it.
      aether_maintenance_tasks:
        type: path
        default: ""
        description: A file of tasks on the controller. They run on each host after the upgrade and before the reboot.
