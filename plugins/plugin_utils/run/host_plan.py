# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_plan does on one host, before the first member changes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..hosts.former_ports import former_ports
from ..hosts.inventory_jar import jar_problem
from ..inventory.cluster import Inventory, cluster_name, members_of
from ..inventory.graceful import is_graceful
from ..inventory.monitoring import MONITORING, watching
from ..inventory.variables import Variables, value_of
from ..run_state import HostResults, RegisteredPlan, RunState
from .steps_left import is_open


@dataclass(frozen=True)
class HostPlan:
    """The role reads it as ``aether__host_plan``, and builds it again when it knows more."""

    # Once the hosts are inspected
    cluster: str
    hook_files: Sequence[str]  # the user's tasks that this change runs
    exporters: Sequence[str]  # hosts whose exporters may use a key of the members
    has_further_checks: bool
    ends_drains: bool  # those of an interrupted run
    fences: bool  # the member to replace is on aether_old_host
    confirmed_dead: str

    # Once the old host is inspected
    hands_over: bool  # the old node gets a step of its own

    # Once the change is planned
    checks_new_hosts: bool
    prepares_cluster: bool  # whether the task files of these names may have work
    prepares_host: bool
    confirmation: str  # what the user must type; empty if the change needs none
    saves_or_asks: bool
    lowers_counts: bool
    updates_keeper: bool
    finishes_step: bool  # one that an earlier run began
    acts_before_steps: bool  # either of these two
    starts_node: bool
    release_from: str  # the member's host with a release that this one lacks
    release: str
    takes_over: bool  # a node that was installed by hand
    installs: bool  # the JAR that the variables name
    prepares_for_build: str  # the members' build, which starts here although that JAR is unusable
    needs_certificates: bool
    installs_nftables: bool
    has_node: bool  # one runs or starts here
    has_further_preparation: bool  # more than the installation
    new_hosts: Sequence[str]  # of new members, and of the successor of one that is replaced


def build_host_plan(inventory: Inventory, reaches_old_host: bool) -> HostPlan:
    """``reaches_old_host``: whether a later play of this run has that host."""
    variables = inventory.here
    results = HostResults(variables.data)
    run = RunState(inventory.hostvars, variables.host)
    plan = run.plan
    state = results.state
    change = variables["aether_change"]
    replaced = value_of("aether_replace", variables)
    cluster = cluster_name(variables)
    hook_files = _hook_files(variables, results.is_rolling_reboot)
    has_keys = bool(variables.get("aether_api_keys"))
    exporters = _exporters(inventory) if has_keys else []
    runs_own_tasks = bool(hook_files) or results.is_rolling_reboot
    fences = change == "replace" and bool(variables.get("aether_old_host"))
    confirmation = _confirmation(plan, variables, cluster)
    asks = bool(confirmation) and not value_of("aether_yes", variables)
    changes_port = bool(plan.steps and former_ports(inventory, inventory.hosts))
    needs_keepers = has_keys or changes_port or (is_graceful(variables) and not plan.skips_drains)
    own_steps = [step for step in plan.steps if step.host == variables.host]
    starts_node = any(step.action != "stop" for step in own_steps)
    copying = next((step for step in own_steps if step.release_from), None)
    installs = starts_node and change != "adopt"
    lacks_jar = installs and bool(jar_problem(variables))
    brings_jar = bool(results.verified_release) and not variables.get("aether_release")
    starting_builds = (step.release for step in own_steps if step.release)
    members_build = next(starting_builds, "") if lacks_jar else ""
    # In check mode a new host gets neither the folder nor the library for its key.
    stays_bare = variables.get("ansible_check_mode") and not state.peers
    is_serial = variables.get("ansible_play_batch") != variables.get("ansible_play_hosts")
    updates_keeper = needs_keepers and (state.active or is_serial) and _stops_one_at_a_time(plan)
    changes_cluster = bool(plan.steps or plan.counts_first) or plan.anew or plan.save
    has_needrestart = any(path.startswith("/etc/needrestart/") for path in state.paths)
    hands_over = fences and reaches_old_host and _old_node_still_serves(inventory, run, replaced)
    takes_over = starts_node and change == "adopt" and variables.host in results.adopted_nodes
    has_own_ca = bool(variables.get("aether_tls") and variables.get("aether_tls_own_ca"))
    needs_certificates = starts_node and has_own_ca and not stays_bare
    lacks_nft = value_of("aether_firewall", variables) and state.firewall.get("has_nft") is False
    installs_nftables = lacks_nft and bool(state.active or state.peers or starts_node)
    further_work = (takes_over, needs_certificates, copying, not has_needrestart, hands_over)
    return HostPlan(
        cluster=cluster,
        hook_files=hook_files,
        exporters=exporters,
        has_further_checks=change == "adopt" or runs_own_tasks or bool(exporters),
        ends_drains=change != "full_restart" and not results.keeps_room,
        fences=fences,
        confirmed_dead=replaced if fences else value_of("aether_confirm_dead", variables),
        hands_over=hands_over,
        checks_new_hosts=bool(plan.new) and not fences,
        prepares_cluster=changes_cluster or plan.copies_jars or bool(state.unfinished_step),
        prepares_host=bool(own_steps) or fences or installs_nftables or not has_needrestart,
        confirmation=confirmation,
        saves_or_asks=plan.anew or plan.save or asks,
        lowers_counts=bool(plan.counts_first) and is_open(variables),
        updates_keeper=updates_keeper,
        finishes_step=bool(state.unfinished_step),
        acts_before_steps=bool(updates_keeper or state.unfinished_step),
        starts_node=starts_node,
        release_from=copying.release_from if copying else "",
        release=copying.release if copying else "",
        takes_over=takes_over,
        installs=installs and brings_jar and not lacks_jar,
        prepares_for_build=members_build,
        needs_certificates=needs_certificates,
        installs_nftables=installs_nftables,
        has_node=state.active or starts_node,
        has_further_preparation=any(further_work) or bool(members_build) or installs_nftables,
        new_hosts=_hosts_of(inventory, [*plan.new, replaced]) if fences else [],
    )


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


def _confirmation(plan: RegisteredPlan, variables: Variables, cluster: str) -> str:
    if not plan.steps:
        return ""
    if plan.change == "remove":
        return str(value_of("aether_remove", variables))
    # The play site forms anew only where nothing runs.
    has_downtime = plan.anew and plan.change != "start"
    return cluster if has_downtime else ""


def _stops_one_at_a_time(plan: RegisteredPlan) -> bool:
    """Only of members that the collection has installed."""
    stops = any(step.action in ("restart", "stop") for step in plan.steps)
    return stops and not plan.anew and plan.change != "adopt"
