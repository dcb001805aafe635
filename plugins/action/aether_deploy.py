# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets aether_deploy write the JARs of slices to the hosts' disks."""

from __future__ import annotations

from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    needs_disks = True
