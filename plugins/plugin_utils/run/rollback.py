# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The way back of a full restart: what a host notes for it, and what the play does with that.

A rollback starts the files that the hosts had, because the inventory describes only the new
cluster. Nothing records a rollback: the next run tries the inventory again, which may have been
corrected.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

from ...module_utils.basics.errors import AetherError, Data
from ...module_utils.cluster.members.host import fields_in
from ...module_utils.cluster.members.rollback import Former, plan_rollback
from ..hosts.installed_ids import with_names
from ..inventory.cluster import member_of
from ..inventory.variables import HostVariables
from ..plain import plain
from ..render.node_files import NodeFiles
from ..run_state import RunState
from .build_step import build_step


def note_for_way_back(hostvars: Any, host: str, endpoints: Sequence[str]) -> Data:
    """See plugins/filter/_note_for_way_back.yml."""
    run = RunState(hostvars, host)
    variables = HostVariables(hostvars, host)
    node = member_of(variables)["id"]
    seen = with_names(run.own.inspection, run.inspections.values())
    entries = seen["peers"]
    # The host of a member that was removed still has its unit. Where no unit is ever enabled, the
    # list tells the members.
    is_wanted = seen["active"] or seen["enabled"] or seen.get("lacks_adapter")
    is_member = seen["node_id"] == node and is_wanted and _has(entries, node)
    former = Former(
        node=node,
        entries=tuple(entries) if is_member and not seen["fenced"] else (),
        endpoint=next(e for e in endpoints if e.startswith(node + "=")),
        release=seen["release"],
        enabled=seen["enabled"],
        at=time.time(),
        has_launcher=bool(seen.get("has_launcher")),
    )
    paths = []
    planned = run.plan.step_of(host)
    if planned:
        files = NodeFiles(variables, build_step(run, planned))
        service = files.service()
        paths = [file["path"] for file in service["files"] if not file.get("directory")]
        paths += [*service["absent"], files["install_dir"] + "/current"]
    return {"paths": paths, "note": {**asdict(former), "entries": list(former.entries)}}


def _has(entries: Sequence[str], node: str) -> bool:
    return any(entry.startswith(node + ":") for entry in entries)


def _used_ids(run: RunState) -> list[str]:
    """Of the former processes, and of those that this run may have started."""
    looks = run.inspections.values()
    with_ids = [look for look in looks if look.get("lacks_adapter")]
    listed = [entry.partition(":")[0] for look in with_ids for entry in look["peers"]]
    noted = [look["last_id"] for look in looks]
    return [*listed, *noted, *(step.start.node_id for step in run.plan.steps)]


def way_back(hostvars: Any, hosts: Sequence[str]) -> Data:
    """See plugins/filter/_way_back.yml."""
    run = RunState(hostvars, hosts[0])
    notes = {host: run.of(host).rollback_note for host in hosts}
    noted = {host: Former(**fields_in(Former, plain(note))) for host, note in notes.items() if note}
    stops = run.own.restart_journal or [asdict(former) for former in noted.values()]
    since = min((stop["at"] for stop in stops), default=0)
    down = "The cluster has been down for %.0f s." % (time.time() - since)
    found: dict[str, Any] = {
        "steps": {},
        "since": since,
        "down": down if since else "The cluster is down.",
    }
    usable = [host for host in hosts if not run.of(host).rollback_failure]
    left_out = [run.of(host).rollback_failure for host in hosts if host not in usable]
    try:
        steps = plan_rollback(noted, usable, _used_ids(run))
    except AetherError as error:
        return {**found, "obstacle": " ".join([*left_out, error.message])}
    members, formers = [step.node for step in steps], [noted[step.host] for step in steps]
    endpoints = [former.endpoint for former in formers]
    own = [member_of(HostVariables(hostvars, step.host))["endpoint"] for step in steps]
    lost = [host for host in run.plan.everyone if host not in usable]
    text = "The previous Aether build (%s) and configuration are back on %s."
    text %= (", ".join(sorted({former.release for former in formers})), ", ".join(members))
    if lost:
        text += " %s failed or is unreachable, and may have the new ones." % ", ".join(lost)
    connection = {"members": members}
    return {
        **found,
        "obstacle": "",
        "steps": {step.host: step.as_data() for step in steps},
        # A task with endpoints of its own cannot copy JARs between the hosts.
        "connection": connection if endpoints == own else {**connection, "endpoints": endpoints},
        "msg": " ".join([text, *left_out]),
    }
