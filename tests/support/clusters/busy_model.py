# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The model of order_model.py, with a slice on every member."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Want

from support.clusters.order_model import Model

BUSY = Want("add", drains=True, new_node_first=True, allow_even=True)


class Busy(Model):
    """Its slice wants so many instances. The leader spoils the sync of a node that it lacks."""

    def __init__(self, members, leader=None, instances=None):
        super().__init__(dict.fromkeys(members, members), leader or min(members))
        self.targets = {"org.example:cart:1.0.0": instances or len(members)}

    def observe(self, ids):
        look = super().observe(ids)
        views = [replace(v, targets=self.targets) if v.answers else v for v in look.views]
        return replace(look, views=tuple(views))

    def follow(self, step):
        if step.action == "restart":
            leader = self.leader
            if leader == step.node:
                leader = min(self.lists.keys() - {step.node})
            assert step.node in self.lists[leader], "the leader would spoil its sync"
        super().follow(step)

    def may_join(self, step):
        return super().may_join(step) or self.leader not in step.peers

    def has_room_for(self, step):
        return step.action != "restart" or max(self.targets.values()) < len(self.lists)

    def is_named_by_all(self, node):
        return all(node in listed for listed in self.lists.values())
