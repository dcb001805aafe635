# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster whose slices subscribe to topics."""

from __future__ import annotations

from functools import partial
from types import SimpleNamespace
from unittest.mock import Mock

from ansible_collections.pragmatica.aether.plugins.module_utils.generations import (
    session as any_api,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    moves,
    unloading,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.keeper import (
    upkeep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import drain

from support.clusters import routed
from support.clusters.fakes import parameters
from support.clusters.routed import artifact

ORDERS = "messaging.orders.topic_name"
# Two subscribers of one topic, and one subscriber of two. The API hides names with "token".
TOPICS = {
    "publishers": "cart=messaging.orders cart=messaging.tokens",
    "subscribers": "mail=messaging.orders mail=messaging.tokens audit=messaging.orders",
}
shop = partial(routed.routed_cluster, time_factor=0.1, **TOPICS)


def connect(cluster, **options):
    return any_api.Session(parameters(drain, endpoints=cluster.endpoint_list()), **options)


def leave_override(cluster, member):
    """Do what a play does that is killed during an unload."""
    with connect(cluster) as writing:
        writing.observe()
        unloading._set(writing, member, unloading._plan(writing, member, [ORDERS]))


def unload_unnoticed(cluster):
    """Unload the subscriber on n3, with its subscription kept. n2 misses that."""
    cluster.set("n1", unloads="mail=n3")
    cluster.set("n2", misses_removals=1)
    with connect(cluster) as writing:
        writing.observe()
        moves.Moves(writing).set_count(artifact("mail"), 2)


def keeper_of(cluster, member, is_locked=False):
    host = SimpleNamespace(
        me=member, restarts=False, connect=partial(connect, cluster, watches=True)
    )
    host.may_change = lambda _look: not is_locked
    host.other_keepers = {name: SimpleNamespace(trouble=False) for name in cluster.ids}.copy
    keeper = upkeep.Upkeep(host)
    keeper.lost_parts = Mock()
    keeper.own_debt = Mock(**{"pay.return_value": False})
    keeper.node._restart_gracefully = Mock()
    return keeper


def tend(cluster, keeper):
    with connect(cluster, check_mode=True, watches=True) as reading:
        look = reading.look()
        keeper.before_saving(reading, look)
        keeper.after_saving(reading, look)
