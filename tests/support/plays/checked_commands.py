# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the action _aether_inventory_check without a play."""

from __future__ import annotations

from types import SimpleNamespace

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.pragmatica.aether.plugins.action._aether_inventory_check import (
    ActionModule,
)


class HostVars(dict):
    """As Ansible has them."""

    raw_get = dict.__getitem__


def checked(change="restart", check_mode=False, play=None, **variables):
    """The task's result for a cluster of one host. ``play``: further variables of the task."""
    task = SimpleNamespace(
        action="pragmatica.aether._aether_inventory_check",
        args={"hosts": ["n1"], "change": True},
        async_val=0,
        check_mode=check_mode,
        tags=["always"],
    )
    connection = SimpleNamespace(_shell=SimpleNamespace(tmpdir="/nowhere"))
    action = ActionModule(task, connection, None, None, Templar(loader=DataLoader()), None)
    return action.run(
        task_vars={
            "aether_change": change,
            "ansible_run_tags": ["all"],
            "groups": {"aether_nodes": ["n1"]},
            "hostvars": HostVars(n1=variables),
            "inventory_hostname": "n1",
            **(play or {}),
        }
    )
