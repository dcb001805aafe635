# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What nodes share. No value is ever changed in place, so nodes in one process need no copies."""

from __future__ import annotations

from typing import Any, NamedTuple

Table = dict[str, Any]
DEFAULT_THRESHOLDS = {
    "cpu.usage": [0.7, 0.9],
    "heap.usage": [0.7, 0.85],
    "entity.checkpoint.lag.max": [5000.0, 10000.0],
}


class State(NamedTuple):
    """The replicated state. Only the leader writes it, and the others copy the newest one."""

    origin: str = ""  # the token of the node that formed this cluster
    lineage: str = ""  # the origin of the first cluster of its backup
    incarnation: int = 1  # rises with each restore of that backup
    term: int = 0
    index: int = 0
    leader: str = ""
    voters: list[str] = []
    epoch: int = 0
    settled_at: float = 0.0  # until then new voters catch up
    founders: list[str] = []
    ever_voted: list[str] = []
    wanted: int = 0  # the number of voters
    config_version: int = 1
    core_min: int = 0
    core_max: int = 0
    formed_at: float = 0.0
    auto_heal: bool = True
    unconfirmed: Table = {}  # id of a voter that has left -> whether its mark is open
    drains: list[str] = []
    streams: Table = {}  # see copies.py
    damaged: list[list] = []  # stream, partition, id
    log_faults: list[list] = []  # stream, partition, id, and one of streams.LOG_FAULTS
    blueprints: Table = {}  # id -> slices, succeeded, previous
    outcomes: Table = {}  # id of a blueprint that failed -> status, cause, slices, at
    targets: Table = {}  # artifact -> instances, min, owner, previous, since
    instances: Table = {}  # artifact -> node -> state, since
    routes: Table = {}  # artifact -> list of method, path, security
    handlers: Table = {}  # category/section/artifact/method -> its entry
    schemas: Table = {}
    databases: Table = {}  # see database.py
    uploads: Table = {}  # path in the cluster's repository -> size, checksums, content
    thresholds: Table = DEFAULT_THRESHOLDS
    overrides: Table = {}
    levels: Table = {}
    events: list[Table] = []
    event_count: int = 0

    @property
    def majority(self) -> int:
        return len(self.voters) // 2 + 1


class Beacon(NamedTuple):
    """What a node tells those that it reaches."""

    node_id: str
    token: str
    realm: str
    address: str
    role: str
    admits: list[str]  # the nodes without a state that may have its own
    runtime: str
    build_version: str
    leader: str
    tokens: Table  # id -> the token under which it knows that node
    retired: list[str]
    addresses: list[str]  # of its live members
    candidates: list[str]  # all that it has seen while it waits to form
    loaded: Table  # artifact -> routes, or error
    load: list[float]  # processor, heap
    origin: str
    version: list[int]  # term and index of its state
    state: State | None  # a transport may leave it out for a node that has it


def without(table: Table, *keys: str) -> Table:
    return {key: value for key, value in table.items() if key not in keys}
