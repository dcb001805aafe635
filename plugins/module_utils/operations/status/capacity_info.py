# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_capacity_info: asks every member for its load, and advises on the nodes."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...api.client import EndpointTrouble
from ...basics.causes import by_cause, explain, once_each
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import WARNING, Finding
from ...basics.options import options
from ...cluster.capacity import CRITICAL, LEVELS, OUT, advise
from ...cluster.heap import HeapEstimate
from ...cluster.host import Host, read_hosts
from ...cluster.load import Load, Machine, in_window
from ...cluster.look import Look
from ...cluster.refusals import MOST
from ...cluster.report import columns
from ...cluster.sizing import PROFILES
from ..heap import estimate_heap
from ..session import Session, common_result

PROFILE_SPEC = {"choices": list(PROFILES)}
ARGUMENT_SPEC = {
    "profile": PROFILE_SPEC,
    **options("dict", hosts=[]),
    **options(window=30.0, fail_on=("none", WARNING, CRITICAL)),
}
HEAD = ("MEMBER", "CPU", "HEAP", "REQUESTS", "LATENCY", "CORES", "MEMORY", "LOAD", "DISK")
LIMITS_OF_MORE = (
    "More nodes help slices that then get more instances (scale_slices): each node runs one. They"
    " do not help writes to the cluster, which pass all members."
)


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``not_measured`` if no member can be measured,
    ``capacity`` if findings reach ``fail_on``.
    """
    window = params["window"]
    if not 0.1 <= window <= 3600:
        raise AetherError("bad_input", "Option 'window' must be from 0.1 to 3600 seconds.")
    look = session.look()
    loads = measure(session, look, look.ids, machines_of(read_hosts(params["hosts"])), window)
    history = estimate_heap(session)
    advice = advice_for(look, loads, params["profile"], session.generation.advice.SIZES, history)
    result = common_result(session, look, **told(advice, loads, history))
    result["history"] = history.as_data() if history else None
    if advice["cpu"] is None:
        troubles = ["%s: %s" % (load.node, load.trouble) for load in loads]
        why = " ".join(once_each(troubles, look.ids))
        text = "No member could be measured, so there is no advice: %s" % why
        raise AetherError("not_measured", text, result=result, members=result["members"])
    least = (*LEVELS, "none").index(params["fail_on"])
    reached = [f for f in advice["findings"] if LEVELS.index(f["level"]) >= least]
    if reached:
        text = explain(Finding(**finding) for finding in reached)
        about = {"level": advice["level"], "action": advice["action"]}
        codes = sorted({finding["code"] for finding in reached})
        text = "%s %s" % (advice["sentence"], text)
        raise AetherError("capacity", text, result=result, codes=codes, **about)
    return result


def advice_for(
    look: Look,
    loads: Sequence[Load],
    profile: str | None,
    sizes: tuple[int, int] = (1, MOST),
    history: HeapEstimate | None = None,
) -> Data:
    degraded = look.why_not("majority")
    return advise(loads, profile or "", look.layout.targets, degraded, sizes, history)


def told(
    advice: Mapping[str, Any], loads: Sequence[Load], history: HeapEstimate | None = None
) -> Data:
    """The part of the result that aether_capacity_info and aether_plan_info share."""
    table = [*columns([HEAD, *map(_row, loads)]), "", advice["sentence"], advice["formula"]]
    table += [LIMITS_OF_MORE] if advice["action"] == OUT else []
    table += [history.sentence()] if history and history.fits else []  # else it is a finding
    causes = by_cause(Finding(**finding) for finding in advice["findings"])
    table += ["- %s: %s" % (cause.level, cause.sentence) for cause in causes]
    return {
        "msg": ("%(sentence)s %(formula)s" % advice).strip(),
        "advice": advice,
        "members": [load.as_data() for load in loads],
        "table": table,
    }


def _row(load: Load) -> list[str]:
    """A line of the table. What is unknown is a dash."""
    said = (
        ("%.0f %%", load.cpu, 100),
        ("%.0f %%", load.heap, 100),
        ("%.1f/s", load.requests, 1),
        ("%.1f ms", load.latency, 1),
    )
    row = ["-" if value is None else form % (value * unit) for form, value, unit in said]
    if load.trouble:
        row[0] = "not measured"
    host = load.machine
    if not host:
        return [load.node, *row, *["-"] * 4]
    memory = "%.1f of %.1f GB free" % (host.available_mb / 1024, host.memory_mb / 1024)
    disk = "%.1f GB free" % (host.disk_mb / 1024)
    return [load.node, *row, str(host.cores), memory, "%.2f" % host.load, disk]


def machines_of(hosts: Sequence[Host]) -> dict[str, Machine]:
    """What aether_host_info measured on the hosts, by node id."""
    return {host.id: Machine(**host.state.machine) for host in hosts if host.state.machine}


def measure(
    session: Session,
    look: Look,
    ids: Sequence[str],
    machines: Mapping[str, Machine],
    window: float = 0.0,
) -> list[Load]:
    """What each member says of its load within ``window`` seconds."""
    asked = [node for node in ids if look.view(node)]
    said: dict[str, list[Load]] = {node: [] for node in ids}

    def ask(node: str) -> None:
        try:
            answer = session.ask(node, session.dialect.read_load)
            # A JVM answers -1 for unknown values.
            known = {k: v for k, v in answer.items() if k != "node" and v is not None and v >= 0}
            if answer["node"] != node or "cpu" not in known:
                text = "it answers as %s, or has no cpu.usage." % answer["node"]
                raise EndpointTrouble("not_aether", text)
            said[node].append(Load(node, **known))
        except EndpointTrouble as error:
            trouble = error.trouble
            if trouble.kind == "hanging":  # it is asked once
                asked.remove(node)
            said[node].append(Load(node, trouble=trouble.text, down=trouble.kind == "down"))

    for number in range(8 if window else 1):
        time.sleep(window / 7 if number else 0)
        session.client.ask_all(ask, list(asked))
    loads = []
    for node in ids:
        load = in_window(said[node] or [Load(node, trouble="no endpoint answers.", down=True)])
        machine = machines.get(node)
        # The product's cpu.usage is a load average (docs/product.md 4), so the host's own counts.
        cpu = load.cpu if machine is None or machine.cpu is None else machine.cpu
        loads.append(replace(load, cpu=cpu, machine=machine))
    return loads
