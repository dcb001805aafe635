# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Part of the playbook verify and of aether_roll - check the cluster, and release its lock
    version_added: 0.9.0
    description: Fails unless every member is healthy, and every slice active and reachable.
