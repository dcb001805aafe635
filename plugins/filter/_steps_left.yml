# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _steps_left
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - what is left of the newest plan because aether_window has closed
  description:
    - Says whether the next step may not begin now, or afterwards what was left in this run.
    - Steps that only help may begin at any time, such as the start of a member that is down.
