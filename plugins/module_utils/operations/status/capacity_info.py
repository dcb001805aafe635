# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_capacity_info: asks every member for its load, and advises on the nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...basics.causes import by_cause, explain, in_words
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import WARNING, Finding
from ...basics.option_names import named
from ...basics.options import options
from ...cluster.load.capacity import ADD_NODE, CRITICAL, LEVELS, OK, advise
from ...cluster.load.member_load import Load, Machine, milliseconds
from ...cluster.load.sizing import PROFILES
from ...cluster.load.slice_load import SliceLoad, slice_loads
from ...cluster.look import Look
from ...cluster.members.host import Host, read_hosts
from ...cluster.remedies import command_for
from ...cluster.report import columns
from ...saving.keepers import ask_keepers
from ..measuring import measure
from ..session import Session, common_result
from .forecast import forecast_lines
from .member_advice import outdated_line

PERIODS = 7
ARGUMENT_SPEC = {
    "profile": {"choices": list(PROFILES)},
    **options("dict", hosts=[]),
    **options(window=30.0, fail_on=("none", WARNING, CRITICAL)),
    **options(command="ansible-playbook", keeper_port=0),
}
OF_NODE = ("MEMBER", "CPU", "HEAP", "REQUESTS", "LATENCY")
OF_HOST = ("HOST CPU", "CORES", "MEMORY", "LOAD", "DISK")
OF_SLICE = ("SLICE", "INSTANCES", "REQUESTS", "LATENCY")
KEEP_COUNTS = "Then measure again. To keep a count in the next deploy, set aether_slice_instances."
OF_FORMULA = "The number of nodes (n) that keeps the CPU usage of each below 70 %:"
LIMITS_OF_MORE = (
    "More nodes help slices that then get more instances (scale_slices): each node runs one. They"
    " do not help writes to the cluster, which pass all members."
)
VARIABLES = {"window": "aether_window_seconds"}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``not_measured`` if no member can be measured,
    ``capacity`` if findings reach ``fail_on``.
    """
    window = params["window"]
    if not 0.1 <= window <= 3600:
        raise AetherError("bad_input", f"{named('window')} must be from 0.1 to 3600 seconds.")
    look = session.look()
    machines = machines_of(read_hosts(params["hosts"]))
    loads = measure(session, look, look.ids, machines, window, PERIODS)
    report, findings = _report(params, look, loads)
    if port := params["keeper_port"]:
        report["table"] += forecast_lines(ask_keepers(session.endpoints, port))
    advice = report["advice"]
    result = common_result(session, look, **report)
    if advice["cpu"] is None:
        why = in_words(load.trouble.of(load.node) for load in loads if load.trouble)
        text = "No member could be measured, so there is no advice: %s" % why
        raise AetherError("not_measured", text, result=result, members=result["members"])
    least = (*LEVELS, "none").index(params["fail_on"])
    reached = [finding for finding in findings if LEVELS.index(finding.level) >= least]
    if reached:
        about = {"level": advice["level"], "action": advice["action"]}
        codes = sorted({finding.code for finding in reached})
        text = "%s %s" % (advice["sentence"], explain(reached))
        raise AetherError("capacity", text, result=result, codes=codes, **about)
    return result


def _report(params: Options, look: Look, loads: Sequence[Load]) -> tuple[Data, list[Finding]]:
    """Return the module's own part of the result, and the findings."""
    slices = slice_loads(look.layout, loads)
    degraded = look.why_not("majority")
    wanted = look.layout.targets
    advice, findings = advise(loads, params["profile"] or "", wanted, degraded, slices)
    table = outdated_line(look) + columns([(*OF_NODE, *OF_HOST), *map(_member_row, loads)])
    if slices:
        table += ["", *columns([OF_SLICE, *map(_slice_row, slices)])]
    table += ["", advice["sentence"], *_what_to_type(advice, slices, params["command"])]
    table += [OF_FORMULA, advice["formula"]] if advice["formula"] else []
    for cause in by_cause(findings):
        label = "note" if cause.level == OK else cause.level
        table.append(f"- {label}: {cause.sentence}")
    report = {
        "msg": ("%(sentence)s %(formula)s" % advice).strip(),
        "advice": advice,
        "members": [load.as_data() for load in loads],
        "slices": [one.as_data() for one in slices],
        "table": table,
    }
    return report, findings


def _what_to_type(
    advice: Mapping[str, Any], slices: Sequence[SliceLoad], command: str
) -> list[str]:
    lines = [
        f"{one.artifact} has one instance. Raise it only if it is no singleton."
        for one in slices
        if one.instances == 1 and one.artifact in advice["instances"]
    ]
    if ADD_NODE in advice["plays"]:
        lines += [LIMITS_OF_MORE, "Add the new hosts to the inventory, and run:"]
    lines += [f"    {command_for(play, command)}" for play in advice["plays"]]
    return [*lines, KEEP_COUNTS] if advice["instances"] else lines


def _member_row(load: Load) -> list[str]:
    """A line of the table. What is unknown is a dash."""
    cpu = "not measured" if load.trouble else _percent(load.cpu)
    row = [load.node, cpu, _percent(load.heap), *_call_cells(load.requests, load.latency)]
    host = load.machine
    if not host:
        return row + ["-"] * len(OF_HOST)
    cores = f"{host.cpu_limit or host.cores:g}"
    memory = f"{host.available_mb / 1024:.1f} of {host.memory_mb / 1024:.1f} GB free"
    disk = f"{host.disk_mb / 1024:.1f} GB free"
    return [*row, _percent(host.cpu), cores, memory, f"{host.load:.2f}", disk]


def _slice_row(load: SliceLoad) -> list[str]:
    calls = _call_cells(load.requests, milliseconds(load.latency))
    return [load.artifact, str(len(load.hosts)), *calls]


def _call_cells(requests: float | None, latency: float | None) -> list[str]:
    return [
        "-" if requests is None else f"{requests:.1f}/s",
        "-" if latency is None else f"{latency:.1f} ms",
    ]


def _percent(share: float | None) -> str:
    return "-" if share is None else f"{100 * share:.0f} %"


def machines_of(hosts: Sequence[Host]) -> dict[str, Machine]:
    """What _aether_host_info measured on the hosts, by node id."""
    return {host.id: Machine(**host.state.machine) for host in hosts if host.state.machine}
