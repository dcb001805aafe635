# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _steps_left
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: Private - what is left of the newest plan because aether_window has closed
  description:
    - Says whether the next step may not begin now, or afterwards what was left in this run.
    - Steps that only help may begin at any time, such as the start of a member that is down.
  positional: host, play
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    host:
      description: The inventory name of the host whose step is next. Without one, the filter returns what was left.
      type: str
      default: ""
    play:
      description: The number of the host's step, from 1.
      type: int
      default: 1
    group:
      description: Without O(host), the group of the cluster. By default the cluster that was planned last.
      type: str
      default: ""
