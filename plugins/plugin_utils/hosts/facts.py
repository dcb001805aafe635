# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives operations what they need of the hosts: from the inventory, and from earlier tasks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.api.application import checked_headers
from ...module_utils.basics.errors import AetherError, Data
from ..ansible_compat.running_task import running_task
from ..inventory.backup_option import backup_of, restores_data
from ..inventory.cluster import (
    Inventory,
    cluster_name,
    member_of,
    members_of,
    wrong_members,
)
from ..inventory.download_url import shown
from ..inventory.key_rotation import changes_keys, lockout
from ..inventory.variables import (
    HostVariables,
    of_nodes,
    value_of,
    wrong_variables,
)
from ..render.node_files import node_findings
from ..render.wanted_node import wanted_node
from ..run_state import HostResults
from .identity_gate import own_names
from .installed_ids import installed_id, with_names
from .inventory_jar import is_needed, jar_of, jar_problem, jar_to_check, release_of_inventory

# What the preflight compares with the hosts, without the beginning "aether_".
WANTED = (
    "app_http_port",
    "cluster_port",
    "disk_mb",
    "heap",
    "jar",
    "jar_sha256",
    "jar_url",
    "java",
    "java_install",
    "java_package",
    "java_version",
    "management_port",
    "profile",
)


def for_plan(inventory: Inventory, check: bool = False) -> list[Data]:
    """The option ``hosts``, which cluster/members/host.py reads.

    ``seen`` is the result of the visit. ``check``: whether to add ``errors`` and ``wanted``.
    """
    found = members_of(inventory.nodes)
    looks = [HostResults(node).inspection for node in inventory.nodes]
    names = [member["id"] for member in found]
    chosen = HostResults(inventory.here).hosts_to_plan
    running = running_task()
    needs_jar = is_needed(inventory.variable("aether_change"), looks)
    for member in found:
        variables = inventory.variables_of(member["host"])
        results = HostResults(variables)
        seen = {} if chosen and variables.host not in chosen else results.inspection
        installed = value_of("aether_release", variables)
        problem = jar_problem(variables)
        goes_without = bool(problem) and not needs_jar
        checksum = "" if goes_without else jar_of(variables)["sha256"]
        named = {} if goes_without else release_of_inventory(variables, looks)
        errors = setting_errors(variables, names) if check else []
        if problem and needs_jar:
            errors.append(problem)
        member.update(
            in_play=variables.host in (chosen or inventory.play_hosts()),
            seen=seen if "active" in seen else {},
            wanted_release=(installed or checksum)[:12].lower(),
            installed_id=installed_id(seen),
            own_names=own_names(variables),
            wanted_jar=named,
            installed=bool(installed),
            errors=errors,
            graceful=not errors and value_of("aether_graceful", variables),
            keeper_port=0 if errors else value_of("aether_keeper_port", variables),
            has_hooks=any(variables.get(f"aether_{when}_member") for when in ("before", "after")),
            has_keeper=any(path.endswith(".service") for path in seen.get("paths") or ()),
        )
        if check and not errors:
            member.update(_for_later_steps(variables, member["graceful"]))
            member["cluster"] = cluster_name(variables)
            member["runs_tasks_first"] |= bool(chosen and running and running.has_other_tasks)
        if HostResults(inventory.here).is_rolling_reboot and results.maintenance:
            member["maintenance"] = maintenance_in_words(results.maintenance)
        if check and not errors and "digests" in seen:
            member["wanted"] = wanted_node(variables, member["id"], seen)
        if "wanted" in member and changes_keys(seen, member["wanted"]):
            member["lockout"] = lockout(inventory, variables, is_rotation=True)
        elif check and not errors and not any(look.get("active") for look in looks):
            member["lockout"] = lockout(inventory, variables)  # no member can be asked
    return found


def _for_later_steps(variables: HostVariables, has_graceful_step: bool) -> Data:
    """What later_refusals.py and changed_settings.py of the plan need of the host."""
    own_tasks = ["aether_before_member"]
    if HostResults(variables).maintenance:
        own_tasks.append("aether_maintenance_tasks")
    is_watched = has_graceful_step and all(
        value_of(name, variables) for name in ("aether_keeper", "aether_balancer_checks")
    )
    return {
        "checks_application": bool(variables.get("aether_check_path")),
        "watches_balancer": is_watched,
        "keeper_answers_locally": bool(HostResults(variables).running_keeper),
        "check_problem": check_problem(variables),
        "keeps_states": value_of("aether_keeper", variables),
        "has_own_backup": backup_of(variables) is not None,
        "restores_data": restores_data(variables),
        "accepted": _accepted(variables),
        "runs_tasks_first": any(map(variables.get, own_tasks)),
    }


def _accepted(variables: HostVariables) -> list[str]:
    """Return the codes of aether_preflight_accept. Only the preflight refuses a wrong value."""
    name = "aether_preflight_accept"
    return list(value_of(name, {} if variables.wrong(name) else variables))


def check_problem(variables: HostVariables) -> str:
    """Say why aether_check_path and its headers give no request. Empty if they do."""
    wrong = wrong_variables([variables], ["aether_check_path", "aether_check_headers"])
    if wrong:
        return f"{wrong[0]}."
    try:
        path = value_of("aether_check_path", variables)
        checked_headers(path or "", value_of("aether_check_headers", variables) or {})
    except AetherError as error:
        return error.message
    return ""


def maintenance_in_words(needs: Mapping[str, Any]) -> str:
    """``needs``: as role aether_reboot has noted them. Empty if the host needs nothing."""
    chosen = {"upgrade packages": needs["packages"], "run your tasks": needs["tasks"]}
    work = [words for words, is_chosen in chosen.items() if is_chosen]
    if needs["reboot_is_due"]:
        work.append("reboot")
    elif work and needs["reboot"] == "if_required":
        work.append("reboot if required")
    return ", ".join(work)


def for_status(inventory: Inventory) -> list[Data]:
    """As for a plan. ``not_seen``: why a host is not compared.

    Those who only watch a cluster may lack its JAR, or the password of a vault.
    """
    found = members_of(inventory.nodes)
    for member in found:
        variables = inventory.variables_of(member["host"])
        seen = HostResults(variables).inspection
        not_seen = "ssh has timed out" if seen.get("timedout") else seen.get("not_seen", "")
        member.update(seen={}, not_seen=not_seen, in_play=True)
        if "digests" not in seen:
            continue
        member["installed_id"] = installed_id(seen)
        member["own_names"] = own_names(variables)
        try:
            jar = jar_of(variables)
            release = (value_of("aether_release", variables) or jar["sha256"])[:12].lower()
            node = wanted_node(variables, member["id"], seen)
            member.update(seen=seen, wanted=node, wanted_release=release)
            member["cluster"] = cluster_name(variables)
            member["keeps_states"] = value_of("aether_keeper", variables)
            member["accepted"] = _accepted(variables)
        except (AnsibleError, ValueError):
            member["not_seen"] = "a variable of the node cannot be used; preflight names it"
    return found


def setting_errors(variables: HostVariables, names: Sequence[str]) -> list[str]:
    """Why a node cannot have the variables of its host. The plan and the preflight ask this."""
    if not HostResults(variables).is_inventory_checked:  # a play without check_inventory.yml
        wrong = wrong_variables([variables], of_nodes())
        if wrong:
            return [sentence + "." for sentence in wrong]
    return node_findings(variables, names)


def for_preflight(inventory: Inventory) -> list[Data]:
    """One dictionary per host of the cluster, see module_utils/host/preflight/preflight.py."""
    hosts = inventory.nodes
    wrong = wrong_members([member_of(host) for host in hosts])
    in_play = HostResults(inventory.here).hosts_to_plan or inventory.play_hosts()
    found = [preflight_entry(h, h.host in in_play, hosts) for h in hosts]
    for entry in found:
        if entry["host"] in wrong:
            entry["errors"].append("In the inventory, %s." % wrong[entry["host"]])
    return found


def preflight_entry(
    variables: HostVariables, in_play: bool, hosts: Sequence[HostVariables]
) -> Data:
    """``hosts``: all of the cluster."""
    looks = [HostResults(host).any_facts for host in hosts]
    names = [str(host.get("aether_node_id") or host.host) for host in hosts]
    results = HostResults(variables)
    look = results.preflight_facts
    wants = look.get("wants") or wanted(variables)
    jar = jar_to_check(wants, results.jar_download)
    plan = results.plan()
    change = variables.get("aether_change") if plan else "add"
    is_other_jar = jar["has_wrong_checksum"] and not plan  # pipelines rely on this check
    if jar["problem"] and not (is_other_jar or is_needed(change or "", looks)):
        # A plan has warned already.
        jar = {**jar, "problem": "", "remark": "" if plan else jar["problem"]}
    return {
        "host": variables.host,
        "in_play": in_play,
        "unreachable": str(look.get("msg", "")) if look.get("unreachable") else "",
        "wants": wants,
        "own_names": own_names(variables),
        "errors": setting_errors(variables, names),
        "jar": jar,
        "facts": with_names(look, looks) if "clock" in look else None,
        "probes": results.port_probes,
        "databases": results.database_check,
    }


def wanted(variables: HostVariables) -> Data:
    """What the preflight compares with the host. A default stands for a wrong value."""
    member = member_of(variables)
    found = {name: member[name] for name in ("id", "address", "endpoint")}
    for option in WANTED:
        name = "aether_" + option
        found[option] = value_of(name, {} if variables.wrong(name) else variables)
    return {**found, "jar_url": shown(found["jar_url"])}
