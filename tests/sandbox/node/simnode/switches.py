# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a simulated node can be told to do wrong (docs/product.md 11).

From a JSON file (``AETHER_SIM_SWITCHES``, by default /etc/aether-sim.json), then ``AETHER_SIM_<NAME>`` from the
environment, then at run time by POST /sim/switches from the node's own host.
"""

from __future__ import annotations

import json
import os
from dataclasses import asdict, dataclass, fields
from typing import Any, Mapping, Optional

DEFAULT_FILE = "/etc/aether-sim.json"


@dataclass
class Switches:
    """Every switch with its default; times are seconds before ``time_factor``."""

    time_factor: float = 1.0  # multiplies every time of the protocol
    clock_ahead: float = 0.0  # seconds by which its date is ahead of the machine's, whatever the time factor; negative: behind
    seed: Optional[int] = None  # makes what is left to chance repeatable
    out_of_sync_starts: int = 0  # the next N starts of this node come up out of sync, whatever else happens (counted in counter_file)
    counter_file: str = "/var/lib/aether/.sim-starts"
    formation: str = "default"  # default | ok | fail: do nodes that connect at the same moment find each other?
    tls_forms: bool = False  # True: nodes with TLS find each other, which real ones never do
    certificate_days: float = 7.0  # with TLS, until the certificate ends that the node makes itself when it starts; real days, negative for one that has ended
    renewal_fails: bool = False  # it says that its certificate could not be renewed
    bare_majority_hangs: bool = False  # nothing is decided while no more nodes are connected than a majority needs
    overlooks_lost_majority: bool = False  # it keeps the last connection that a majority needs, as real survivors may for minutes
    lost_vote: bool = False  # this node waits for a vote that is lost: nobody decides anything until it restarts
    unled: bool = False  # it missed the vote about the leader, and knows none until it restarts
    misses_peer: str = ""  # it does not dial this node unless its peer list has it
    leads_at_once: bool = False  # it leads before it has dialled the members that its peer list lacks
    gossip_gives_up: float = 19.0  # on a member that does not answer at the address in the own peer list
    never_ready: bool = False
    boot_delay: float = 0.0  # added to the start-up time
    hang_writes: str = ""  # before | after: a write never answers, and is not / is applied
    hang: bool = False  # answers nothing at all over HTTP, stays a member
    http_503: float = 0.0  # this many seconds from when it is set every request gets 503
    error_but_applied: bool = False  # a write is applied and answered with 500
    write_every: float = 0.0  # this node writes through the consensus every so many seconds
    latency: float = 0.0  # seconds before every answer
    reject_drain: bool = False
    drain_budget: bool = True  # as the April candidate; alpha takes every drain
    stuck_drain: bool = False  # a drain never ends (v1: set it on the leader; runbook: on the node that is drained)
    ghosts: bool = False  # an instance that left with a drain stays UNLOADING in the state (set it on the leader)
    phantoms: int = 0  # so many instances are still shown as active after their blueprint has gone (set it on the leader)
    misses_removals: int = 0  # this member keeps so many entries of other members' instances that unload, and calls them
    repeats_unloads: int = 0  # so many unloads here are carried out again 30 s later, whatever the time factor
    repeats_starts: int = 0  # the same for starts: if the instance has gone by then, its entry comes back, and is called
    load_drops: bool = False  # once: the autoscaler lowers each slice that is above its minimum (set it on the leader)
    autoscaler_caps: bool = False  # it is busy: no slice is wanted more often than nodes are connected (set it on the leader)
    forgets_routes: bool = True  # when a slice with routes leaves a node, this one forgets all routes of that node
    routed: str = ""  # slices without a JAR whose coordinates contain this text serve GET /NAME
    drops_subscriptions: bool = True  # an instance that unloads here deletes its slice's subscriptions, though others still run
    publishers: str = ""  # such as "cart=messaging.orders cart=messaging.refunds": the sections of slices without a JAR
    subscribers: str = ""  # the same for subscriptions
    unloads: str = ""  # such as "cart=n1 tax=n3": where a lower count unloads first; else it goes by a hash (set it on the leader)
    forgets_scaling: bool = False  # as a new leader, it goes by the numbers in the blueprints
    reject_blueprint: bool = False  # answered "applied", but its slices are not taken
    lost_activations: int = 0  # so many instances stay LOADED, as the write that activates them is lost (set it on the leader)
    slice_fail: str = ""  # artifacts that contain this text cannot start: the product removes their blueprint
    early_activations: int = 0  # so many times a slice that calls others is activated before they have an endpoint (set it on the leader)
    early_slice: str = ""  # the text in the name of that slice
    removal_lasts: float = 0.0  # seconds for which the instances of a removed blueprint unload; one that is applied meanwhile fails
    stuck_loads: int = 0  # so many instances stay LOADING, and their nodes never load them (set it on the leader)
    slice_stays: bool = False  # the product leaves the blueprint there all the same, without instances
    slice_retry: str = ""  # these do not start for a cause that may pass: the product tries again, more and more seldom
    slice_delay: float = 0.0  # added to the time an instance takes to become active
    app_errors: str = ""  # artifacts that contain this text answer every request with 500, and are healthy to the product
    bad_migration: str = ""  # migrations with this text in their name fail
    locked_table: bool = False  # migrations wait meanwhile
    stuck_migration: bool = False  # migrations never end, as after a restart of members
    artifacts: str = "org.example"  # artifacts whose group begins so are in the local repository
    missing_artifact: str = ""  # but those that contain this text are not
    unreadable_jar: str = ""  # the content of artifacts that contain this text cannot be downloaded
    broken_jar: str = ""  # and of these comes without its first byte
    health_503: bool = False  # runbook: /health without a quorum is 503, not 200
    node_list: str = "id"  # runbook: the node list holds objects with this key, or "strings"
    cpu: Optional[float] = None  # its own share of its cores; None: what this process uses, with the host's real load average
    other_cpu: float = 0.0  # the share of other processes, which only cpu.usage has
    cores: int = 2
    heap: float = 0.25  # the live share
    garbage: float = 0.0  # a further share, which heap.usage includes
    heap_mb: int = 256
    requests: float = 0.0  # calls a second to each slice that this node runs, beside real requests
    requested: str = ""  # only artifacts that contain this text get those
    request_latency: float = 0.0  # milliseconds that it counts for a call; not how long it really takes to answer (latency)
    request_latency_rise: float = 0.0  # milliseconds by which that grows every second, from when it is set
    no_metrics: bool = False  # it answers everything but what it carries

    def update(self, values: Mapping[str, Any]) -> None:
        """Raises KeyError for a switch that does not exist and ValueError for a value of the wrong kind."""
        known = {f.name: f.type for f in fields(self)}
        for name, value in values.items():
            if name not in known:
                raise KeyError("there is no switch '%s'; the switches are %s" % (name, ", ".join(known)))
            if known[name] == "bool":
                value = value if isinstance(value, bool) else str(value).lower() in ("1", "true", "yes")
            elif known[name] == "int":
                value = int(value)
            elif "float" in known[name] and value is not None:
                value = float(value)
            setattr(self, name, value)

    def count_start(self) -> None:
        """To be called once for each start of the process: ``out_of_sync_starts`` is then what is left of it."""
        if not self.out_of_sync_starts:
            return
        starts = 0
        if os.path.exists(self.counter_file):
            with open(self.counter_file, encoding="utf-8") as file:
                starts = int(file.read() or 0)
        with open(self.counter_file, "w", encoding="utf-8") as file:
            file.write(str(starts + 1))
        self.out_of_sync_starts = max(0, self.out_of_sync_starts - starts)

    def as_data(self):
        return asdict(self)


def load(environ: Optional[Mapping[str, str]] = None) -> Switches:
    environ = os.environ if environ is None else environ
    switches = Switches()
    path = environ.get("AETHER_SIM_SWITCHES", DEFAULT_FILE)
    if os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            switches.update(json.load(file))
    prefix = "AETHER_SIM_"
    switches.update({k[len(prefix):].lower(): v for k, v in environ.items() if k.startswith(prefix) and k != "AETHER_SIM_SWITCHES"})
    return switches
