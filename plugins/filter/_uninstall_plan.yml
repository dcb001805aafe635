# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _uninstall_plan
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - what is removed from which host
  description:
    - Reads what M(pragmatica.aether._aether_uninstall) has found in check mode, from the variable C(aether__installed) of each host.
