# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_plan does on one host, before the first member changes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ...module_utils.cluster.members.plan import Start
from ..hosts.former_ports import former_ports
from ..hosts.inventory_jar import jar_problem
from ..inventory.cluster import Inventory, cluster_name, members_of
from ..inventory.monitoring import MONITORING, watching
from ..inventory.variables import HostVariables, Variables, value_of
from ..run_state import HostResults, RegisteredPlan, RunState
from .build_step import has_graceful_steps

# The parts of the preparation, in the order in which the role does them.
PARTS = (
    # Once the hosts are inspected
    "further_checks",  # of hooks, maintenance and exporters
    "fence",  # the member to replace is on aether_old_host
    # Once the change is planned
    "check_new_hosts",
    "prepare_cluster",  # any of the next four, or JARs to copy
    "databases",
    "confirm",  # or save the state
    "update_keeper",
    "finish_step",  # one that an earlier run began
    "prepare_host",  # any of the rest
    "install",  # the JAR that the variables name
    "further_preparation",  # more than the installation
    "nftables",
    "git",
    "needrestart",
    "hand_over",  # the old node gets a step of its own
)


@dataclass(frozen=True)
class HostPlan:
    """The role reads it as ``aether__host_plan``, and builds it again when it knows more."""

    parts: Sequence[str]  # some of PARTS
    cluster: str
    hook_files: Sequence[str]  # the user's tasks that this change runs
    exporters: Sequence[str]  # hosts whose exporters may use a key of the members
    confirmed_dead: str
    confirmation: str  # what the user must type; empty if the change needs none
    release_from: str  # the member's host with a release that this one lacks
    release: str
    prepares_for_build: str  # the members' build, which starts here if the named JAR is unusable
    new_hosts: Sequence[str]  # of new members, and of the successor of one that is replaced


def build_host_plan(inventory: Inventory, reaches_old_host: bool) -> HostPlan:
    """``reaches_old_host``: whether a later play of this run has that host."""
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    replaced = value_of("aether_replace", variables)
    fences = variables["aether_change"] == "replace" and bool(variables.get("aether_old_host"))
    starts = _own_starts(run)
    copying = next((start for start in starts if start.release_from), Start())
    builds = [start.release for start in starts if start.release]
    host_plan = HostPlan(
        parts=(),
        cluster=cluster_name(variables),
        hook_files=_hook_files(variables, HostResults(variables.data).is_rolling_reboot),
        exporters=_exporters(inventory) if variables.get("aether_api_keys") else [],
        confirmed_dead=replaced if fences else value_of("aether_confirm_dead", variables),
        confirmation=_confirmation(run.plan, variables, cluster_name(variables)),
        release_from=copying.release_from,
        release=copying.release,
        prepares_for_build=builds[0] if builds and jar_problem(variables) else "",
        new_hosts=_hosts_of(inventory, [*run.plan.new, replaced]) if fences else [],
    )
    hands_over = fences and reaches_old_host and _old_node_still_serves(inventory, run, replaced)
    is_due = {
        **_parts_for_cluster(inventory, run, host_plan, fences),
        **_parts_for_host(variables, run, host_plan, fences, hands_over),
    }
    return replace(host_plan, parts=[part for part in PARTS if is_due[part]])


def _parts_for_cluster(
    inventory: Inventory, run: RunState, host_plan: HostPlan, fences: bool
) -> Mapping[str, object]:
    variables = inventory.here
    results = HostResults(variables.data)
    plan = run.plan
    checks_new_hosts = bool(plan.new) and not fences
    asks = host_plan.confirmation and not value_of("aether_yes", variables)
    changes_cluster = plan.steps or plan.anew or plan.save
    return {
        "further_checks": host_plan.hook_files or host_plan.exporters or results.is_rolling_reboot,
        "fence": fences,
        "check_new_hosts": checks_new_hosts,
        "prepare_cluster": changes_cluster or plan.copies_jars or results.state.unfinished_step,
        "databases": _own_starts(run) and not checks_new_hosts,
        "confirm": plan.anew or plan.save or asks,
        "update_keeper": _updates_keeper(inventory, run, results.state.active),
        "finish_step": results.state.unfinished_step,
    }


def _parts_for_host(
    variables: HostVariables, run: RunState, host_plan: HostPlan, fences: bool, hands_over: bool
) -> Mapping[str, object]:
    results = HostResults(variables.data)
    state = results.state
    starts_node = bool(_own_starts(run))
    has_step = any(step.host == run.host for step in run.plan.steps)
    brings_jar = results.verified_release and not variables.get("aether_release")
    lacks_needrestart = not any(path.startswith("/etc/needrestart/") for path in state.paths)
    lacks_nft = value_of("aether_firewall", variables) and state.firewall.get("has_nft") is False
    installs_nftables = lacks_nft and (state.active or state.peers or starts_node)
    installs_git = state.lacks_git and starts_node
    installs_package = installs_nftables or installs_git
    gets_build = host_plan.release_from or host_plan.prepares_for_build
    return {
        "prepare_host": has_step or fences or installs_nftables or lacks_needrestart,
        "install": starts_node and brings_jar and not jar_problem(variables),
        "further_preparation": gets_build or installs_package or lacks_needrestart or hands_over,
        "nftables": installs_nftables,
        "git": installs_git,
        "needrestart": state.active or starts_node,
        "hand_over": hands_over,
    }


def _own_starts(run: RunState) -> list[Start]:
    own_steps = (step for step in run.plan.steps if step.host == run.host)
    return [step.start for step in own_steps if step.action != "stop"]


def _updates_keeper(inventory: Inventory, run: RunState, is_active: bool) -> bool:
    """Tell whether steps that stop one member at a time depend on current keepers."""
    variables = inventory.here
    plan = run.plan
    stops = any(step.action in ("restart", "stop") for step in plan.steps)
    is_serial = variables.get("ansible_play_batch") != variables.get("ansible_play_hosts")
    if plan.anew or not stops or not (is_active or is_serial):
        return False
    if variables.get("aether_api_keys") or has_graceful_steps(run, variables):
        return True
    return bool(former_ports(inventory, inventory.hosts))


def _hook_files(variables: Variables, reboots: bool) -> list[str]:
    names = ["aether_before_member", "aether_after_member"]
    if reboots:
        names.append("aether_maintenance_tasks")
    return [variables[name] for name in names if variables.get(name)]


def _exporters(inventory: Inventory) -> list[str]:
    return watching(inventory.groups.get(MONITORING, ()), inventory.hostvars, inventory.group)


def _hosts_of(inventory: Inventory, ids: Sequence[str]) -> list[str]:
    return [member["host"] for member in members_of(inventory.nodes) if member["id"] in ids]


def _old_node_still_serves(inventory: Inventory, run: RunState, replaced: str) -> bool:
    """It runs, and its successor does not. One with a new id may be on any host."""
    hosts = _hosts_of(inventory, [replaced]) or inventory.hosts
    successor_runs = all(run.of(host).inspection.get("active", True) for host in hosts)
    return bool(run.own.old_host_inspection.get("active")) and not successor_runs


def _confirmation(plan: RegisteredPlan, variables: HostVariables, cluster: str) -> str:
    if not plan.steps:
        return ""
    if plan.change == "remove":
        return str(value_of("aether_remove", variables))
    # The play site forms anew only where nothing runs.
    has_downtime = plan.anew and plan.change != "start"
    # restore_state restarts a cluster without applications unasked.
    is_idle = HostResults(variables.data).brings_saved_data and not plan.before.ran
    return cluster if has_downtime and not is_idle else ""
