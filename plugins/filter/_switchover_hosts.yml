# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _switchover_hosts
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the hosts that run a stage now
  description:
    - A stage has no hosts if the plan lacks it, or if an earlier one has failed.
    - The stages that return the traffic have hosts only after a failure.
