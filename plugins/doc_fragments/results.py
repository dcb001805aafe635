# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """What every operation shares besides the connection."""

    DOCUMENTATION = r"""
options:
  names_variables:
    description:
      - B(Set by the collection) in its own playbooks and roles. Messages then name their variables, and not the module's options.
    type: bool
    default: false
    version_added: 0.15.0
attributes:
  check_mode:
    support: full
    description: Asks the cluster and refuses as a real run does. Writes are only listed, in C(actions).
  diff_mode:
    support: none
    description: Has no differences to show.
"""

    WRITES = r"""
options:
  allow_starting:
    description: Make the change even while a member is still starting. That member may then come up out of sync.
    type: bool
    default: false
"""

    COMMAND = r"""
options:
  command:
    description: The beginning of the commands that the task recommends, up to the name of the playbook. By default, it names the inventory of the run.
    type: str
    default: ansible-playbook
"""
