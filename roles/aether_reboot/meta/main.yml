# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Galaxy shows this, and warns of a role without it.
galaxy_info:
  standalone: false
  description: Patch and reboot a host
