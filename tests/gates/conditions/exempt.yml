# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Files whose conditions need no cases. Every other file of tasks needs them, also a new one.
exempt:
  # They prepare a host or watch the cluster. They stop no member, and restore no state.
  - roles/aether_install/*
  - roles/aether_monitoring/*
  - roles/aether_preflight/*  # its verdict has cases
  - roles/aether_service/*
  - roles/aether_tls/*
  - playbooks/monitoring.yml
  # They leave the cluster as it is.
  - playbooks/tasks/cluster_access.yml
  - playbooks/capacity.yml
  - playbooks/check_inventory.yml
  - playbooks/preflight.yml
  - playbooks/rehearse.yml
  - playbooks/status.yml
  - playbooks/support_bundle.yml
