# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """The option of operations that judge the hosts, too."""

    DOCUMENTATION = r"""
options:
  hosts:
    description: What the hosts showed of themselves. By default, what the roles have gathered.
    type: list
    elements: dict
    default: []
"""
