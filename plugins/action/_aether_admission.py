# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Visits the hosts whose admission adapter or list of members differs from the plan."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ..module_utils.basics.errors import Data
from ..module_utils.host.config.description import digest
from ..module_utils.host.installed.launcher_files import Listed
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.hosts.member_hosts import run_at_once
from ..plugin_utils.inventory.cluster import Inventory, members_of
from ..plugin_utils.inventory.variables import value_of
from ..plugin_utils.render.launcher import ADAPTER
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run_state import RunState


def wanted_lines(inventory: Inventory, names: Collection[str]) -> list[str]:
    lines = []
    for member in members_of(inventory.nodes):
        port = value_of("aether_keeper_port", inventory.variables_of(member["host"]))
        url = member["endpoint"].partition("=")[2]
        keeper_url = f"http://{member['address']}:{port}"
        if member["id"] in names:
            lines.append(Listed(member["id"], member["socket"], url, keeper_url).line)
    return lines


def _hosts_of(inventory: Inventory, names: Collection[str]) -> set[str]:
    return {member["host"] for member in members_of(inventory.nodes) if member["id"] in names}


def widened(present: Sequence[str], wanted: Sequence[str]) -> list[str]:
    """Keep the lines of members that have yet to leave or to move. The wanted ones come last."""
    if set(wanted) <= set(present):
        return list(present)
    return [*(line for line in present if line not in wanted), *wanted]


def before_steps(inventory: Inventory, run: RunState) -> dict[str, Data]:
    """Return the options of _aether_admission for each host that needs a visit."""
    plan = run.plan
    wanted = wanted_lines(inventory, plan.members)
    states = {host: run.of(host).state for host in plan.everyone}
    running = [line for state in states.values() if state.active for line in state.members]
    lines = widened(list(dict.fromkeys(running)), wanted)
    batch = inventory.variable("ansible_play_batch")  # later hosts install in their own turn
    starts = {step.host: step for step in plan.steps if step.action != "stop"}
    source = ADAPTER.read_text(encoding="utf-8")
    members = _hosts_of(inventory, plan.members)
    visits = {}
    for host, state in states.items():
        step = starts.get(host) if host in batch else None
        options: Data = {}
        has_left = host not in members and not state.active
        if (step or state.has_launcher) and not has_left and list(state.members) != lines:
            options["members"] = lines
        if step and state.adapters.get(step.start.release) != digest(source):
            java = value_of("aether_java", inventory.variables_of(host))
            options.update(release=step.start.release, java=java, source=source)
        if options:
            visits[host] = options
    return visits


def at_end(inventory: Inventory, run: RunState) -> dict[str, Data]:
    """Return the same for the members whose list has more than the members."""
    if run.has_ended or run.steps_left:
        return {}
    plan = run.plan
    wanted = wanted_lines(inventory, plan.members)
    states = {host: run.of(host).state for host in plan.everyone}
    if all(line in wanted for state in states.values() if state.active for line in state.members):
        return {}
    members = _hosts_of(inventory, plan.members)
    started = {step.host for step in plan.steps}
    return {
        host: {"members": wanted}
        for host, state in states.items()
        if host in members and (state.has_launcher or host in started)
    }


PHASES = {"before_steps": before_steps, "at_end": at_end}
PATIENCE = 120.0  # seconds for one visit


class ActionModule(DecidingAction):
    @part_of_run()
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        if not run.is_planned:
            return {"changed": False}
        visits = PHASES[self._task.args["phase"]](inventory, run)
        if self._task.check_mode:
            return {"changed": bool(visits)}
        for host, options in visits.items():
            options["install_dir"] = value_of("aether_install_dir", inventory.variables_of(host))
        module = "pragmatica.aether._aether_admission"
        results = run_at_once(self, inventory, module, visits, PATIENCE)
        changed = any(result.get("changed") for result in results.values())
        errors = [
            f"{host}: {' '.join(reason(result))}"
            for host, result in results.items()
            if result.get("failed")
        ]
        if errors:
            return {"changed": changed, "failed": True, "msg": "\n".join(errors)}
        return {"changed": changed}
