# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a simulated rc4 node can be told to do differently."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any

FILE = "/etc/aether-sim.json"
PREFIX = "AETHER_SIM_"
TRUTH = {"1": True, "true": True, "yes": True, "0": False, "false": False, "no": False}


@dataclass
class Switches:
    """Give all nodes of a cluster the same ones, except for faults. Times are the product's."""

    time_factor: float = 1.0  # real seconds for one of the product; fixed at the start
    min_silence: float = 2.5  # real seconds until a process misses a peer, whatever the factor
    build_version: str = "1.0.0-rc4"  # rc1 and rc2 have their paths below /api

    # The open questions of docs/product.md 11, with the likelier answers.
    config_shows_file: bool = False
    keeps_instance_count: bool = True  # False: each apply sets the blueprint's number
    leader_owns_events: bool = False  # False: BLUEPRINT_DEPLOYED and BLUEPRINT_DELETED are lost
    address_reusable: bool = True
    remembers_dead: bool = True  # False: it forgets a member a minute after its death
    leader_in_lifecycle: bool = False
    loses_consumers: bool = True
    open_without_app_port: bool = False
    blank_role_is_core: bool = False
    keeps_surplus: bool = False  # a node without a seat is not drained
    replacements_get_slices: bool = True  # False: only founders get instances
    drops_dead_voters: bool = False  # as the next release does, while more than three stay
    reads_management_mode: bool = False  # [management] security_mode

    # Each changes one behaviour of the product, for a rehearsal to notice.
    accepts_returning_id: bool = False
    forms_with_majority: bool = False
    never_halts: bool = False
    never_swaps: bool = False  # a joiner gets no seat
    has_admission_hook: bool = True  # False: the adapter does not compile against the JAR
    admits_anybody: bool = False  # the adapter is not asked
    forgets_records: bool = False  # a partition with a new owner reads as empty
    ignores_logs: bool = False  # a new cluster restores its streams without their records
    drain_never_ends: bool = False
    forwards_own_status: bool = False  # the leader answers /nodes/status/{id} for all
    accepts_few_instances: bool = False
    ignores_keys: bool = False
    no_derived_key: bool = False
    ignores_bad_config: bool = False
    ignores_local_repository: bool = False
    forgets_thresholds: bool = False  # answers a write with 200, and stores nothing

    # Streams and their copies.
    streams: str = ""  # declared from the start, with their partitions: "entity:orders/4 clicks/1"
    stream_rate: float = 0.0  # records a second, to each partition of those
    copy_time: float = 5.0  # until a new copy has caught up
    damage_delay: float = 20.0  # so long a damaged copy keeps pace
    warm_up: float = 3.0  # after forming: no lifecycle states, and 500 for events and alerts

    # Faults and figures.
    never_ready: bool = False
    boot_delay: float = 0.0
    stop_delay: float = 0.0
    hang: bool = False  # no answer over HTTP; it stays a member
    forgets_routes: bool = False  # its table names no other node
    slice_fail: str = ""  # artifacts that contain this text cannot start
    slice_delay: float = 0.0
    app_errors: str = ""  # artifacts that contain this text answer with 500
    app_throws: str = ""  # the same by an exception, under steady traffic: the leader rolls back
    failed_loads: float = 0.0  # each instance fails so often, for a reason that is retried
    failed_load_reason: str = "Slice not present in SliceStore during activation"
    bad_migration: str = ""  # migrations with this text in their name fail
    stuck_migration: bool = False
    artifacts: str = ""  # artifacts that begin so need no file, and serve no route
    certificate_days: float = 7.0
    # The load.
    cpu: float = 0.12
    other_cpu: float = 0.0
    cores: float = 2.0
    heap: float = 0.25
    garbage: float = 0.0
    requests: float = 0.0
    requested: str = ""
    request_latency: float = 0.0
    request_latency_rise: float = 0.0

    def load(self) -> list[float]:
        """cpu.usage and heap.usage"""
        return [min(1.0, self.cpu + self.other_cpu), self.heap + self.garbage]

    def update(self, values: Mapping[str, Any]) -> Switches:
        """Raises ValueError for an unknown name or a wrong value, and then changes nothing."""
        for name, value in [(name, _typed(name, value)) for name, value in values.items()]:
            setattr(self, name, value)
        return self

    def is_one_of(self, *candidates: str) -> bool:
        return self.build_version.rpartition("-")[2] in candidates


KINDS = {field.name: field.type for field in fields(Switches)}


def _typed(name: str, value: Any) -> Any:
    if name not in KINDS:
        raise ValueError("There is no switch '%s'. The switches are %s." % (name, ", ".join(KINDS)))
    try:
        if KINDS[name] == "bool":
            return TRUTH[str(value).lower()]
        return float(value) if KINDS[name] == "float" else str(value)
    except (KeyError, TypeError, ValueError):
        raise ValueError("The switch %s takes a %s, not %r." % (name, KINDS[name], value)) from None


def load(packed: Mapping[str, Any], environ: Mapping[str, str]) -> Switches:
    """From the JAR, the file and the environment. The later one wins."""
    values = dict(packed)
    path = environ.get(PREFIX + "SWITCHES", FILE)
    if os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            values.update(json.load(file))
    values.update({k[len(PREFIX) :].lower(): v for k, v in environ.items() if k.startswith(PREFIX)})
    values.pop("switches", None)
    return Switches().update(values)
