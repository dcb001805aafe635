# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All filters. Users may call two of them. The names of the others begin with an underscore."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from importlib.util import find_spec
from typing import Any

from ..plugin_utils.ansible_compat.workers import load_for_workers
from ..plugin_utils.credentials.cluster_access import authority, cli_environment
from ..plugin_utils.hosts.inventory_jar import jar_checksum, jar_refusal
from ..plugin_utils.hosts.old_host import shared_variables, wrong_old_host
from ..plugin_utils.hosts.uninstall import uninstall_plan
from ..plugin_utils.inventory.cluster import members, needed
from ..plugin_utils.inventory.download_url import download_options, download_problem
from ..plugin_utils.inventory.monitoring import watched_groups, watching
from ..plugin_utils.inventory.paths import absolute_path
from ..plugin_utils.inventory.variables import HostVariables, refusing, wrong_variables
from ..plugin_utils.render.alert_rules import alert_rules
from ..plugin_utils.render.exporter_files import exporter_files
from ..plugin_utils.run.earlier_results import results_of
from ..plugin_utils.run.locking import lock_verdict
from ..plugin_utils.run.once_per_task import once_per_task
from ..plugin_utils.run.rollback import note_for_way_back, way_back
from ..plugin_utils.run.steps_left import pauses, planned, steps_left
from ..plugin_utils.run_state import HostResults
from ..plugin_utils.switchover.running import switchover_hosts


def unchecked(hosts: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]]) -> Sequence[str]:
    """The hosts, or none if check_inventory.yml has checked them already in this run."""
    load_for_workers()  # each playbook begins here
    known = (HostResults.of(hostvars, host) for host in hosts if host in hostvars)
    done = any(results.is_inventory_checked for results in known)
    return [] if done else hosts


def uses_facts(host: str, hostvars: Any, change: bool) -> bool:
    """Whether variables of the host use its facts. Those of a cache may be out of date.

    ``change``: whether the play needs all variables of its node.
    """
    variables, names = HostVariables(hostvars, host), needed(change)
    wrong_variables([variables], names)
    if variables.lacks_facts or not variables.data.get("ansible_facts"):
        return variables.lacks_facts
    without = HostVariables(hostvars, host, facts=False)
    usable = (name for name in names if not variables.wrong(name))
    return any(without.wrong(name) or without.get(name) != variables.get(name) for name in usable)


def installed_collection(name: str) -> bool:
    """Whether the controller has the collection, such as community.crypto."""
    try:
        return find_spec("ansible_collections." + name) is not None
    except ModuleNotFoundError:  # not even its namespace
        return False


def lacks_folders(paths: Mapping[str, str], folders: Sequence[Mapping[str, str]]) -> bool:
    """Whether a host lacks a folder, or has it with another owner or mode."""
    as_seen = "directory {0[owner]}:{0[group]} {0[mode]}"
    return any(paths.get(folder["path"]) != as_seen.format(folder) for folder in folders)


PUBLIC: tuple[Callable[..., Any], ...] = (once_per_task(members), planned)
PRIVATE: tuple[Callable[..., Any], ...] = (
    absolute_path,
    alert_rules,
    authority,
    cli_environment,
    download_options,
    download_problem,
    exporter_files,
    installed_collection,
    jar_checksum,
    jar_refusal,
    lacks_folders,
    lock_verdict,
    note_for_way_back,
    pauses,
    results_of,
    shared_variables,
    steps_left,
    switchover_hosts,
    unchecked,
    uninstall_plan,
    uses_facts,
    once_per_task(watched_groups),
    watching,
    way_back,
    wrong_old_host,
)


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        public = {function.__name__: refusing(function) for function in PUBLIC}
        private = {f"_{function.__name__}": refusing(function) for function in PRIVATE}
        return {**public, **private}
