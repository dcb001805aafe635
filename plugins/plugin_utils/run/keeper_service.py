# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_keeper asks of _aether_service on one host."""

from __future__ import annotations

import hashlib
from collections import ChainMap
from collections.abc import Mapping, Sequence

from ansible.errors import AnsibleError
from ansible.utils.display import Display

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.host.installed.running import text_of
from ...module_utils.host.installed.written_files import unpacked
from ...module_utils.host.notes.maintenance import MARK
from ...module_utils.host.system.systemd import without_value
from ...module_utils.saving.saved import newer_format
from ..collection_version import collection_version, is_newer
from ..hosts.former_ports import former_ports, plain_members
from ..hosts.installed_ids import listed_members
from ..inventory.cluster import Inventory, Member, cluster_name, members_of
from ..inventory.default_key import default_key
from ..inventory.variables import Variables, options, value_of
from ..render.program_files import keeper_files
from ..run_state import HostResults, RunState
from .run_end import members_at_end

# Seconds until it answers.
START_TIMEOUT = 20
UPDATE_TIMEOUT = 10


def keeper_service(inventory: Inventory, before_change: bool) -> Data | None:
    """Return the module's options. None if the host needs no visit.

    ``before_change``: the keepers know those that are members now. A host without a keeper gets it
    at the end, unless it has joined in an interrupted run.
    """
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    members = _members(inventory, run, before_change)
    own = next((member for member in members if member["host"] == variables.host), None)
    service = value_of("aether_keeper_service_name", variables)
    if not (own and value_of("aether_keeper", variables)):
        purge = own is None and bool(variables.get("aether_purge"))  # the saved states stay
        if before_change or not (purge or may_have_keeper(run)):
            return None
        stopped = {"service": service, "state": "stopped", "enabled": False}
        return {**stopped, "purge": purge, "remove_secrets": own is None}
    may_have_joined = run.own.state.active and run.plan.change in ("add", "replace")
    if before_change and not (may_have_keeper(run) or may_have_joined):
        return None
    _check_downgrade(variables.host, run.own.inspection or HostResults(variables).keeper_inspection)
    if not run.is_planned:  # a plan has compared the inventory with the peer lists
        _check_members(inventory, members)
    unchanged = _not_restarted(run, members)
    ports = former_ports(inventory, unchanged)
    plain = [] if run.plan.anew else plain_members(inventory, unchanged)
    files = keeper_files(_settings(inventory, run), members, own["id"], ports, plain)
    if not run.own.has_keeper_role_run and has_files(run.own.running_keeper, files):
        return None
    started = {
        "service": service,
        "state": "started",
        "restart_on_change": True,  # by itself it would restart later, while the play needs it
        "files": files,
        "management_port": value_of("aether_keeper_port", variables),
        "settle": 0,
    }
    if before_change and may_have_keeper(run):
        return {**started, "timeout": UPDATE_TIMEOUT}
    # Of a play that has died. A play with a plan has the lock, so no other one uses the mark now.
    stale_mark = f"{value_of('aether_install_dir', variables)}/{MARK}"
    absent = [stale_mark] if run.is_planned else []
    return {**started, "timeout": START_TIMEOUT, "enabled": True, "absent": absent}


def _not_restarted(run: RunState, members: Sequence[Member]) -> list[str]:
    """List the hosts whose nodes still run as the inspection has found them."""
    starting = {step.host for step in run.plan.steps if step.action != "stop"}
    restarted = {host for host in starting if run.of(host).has_finished_step}
    return [member["host"] for member in members if member["host"] not in restarted]


def _check_members(inventory: Inventory, members: Sequence[Member]) -> None:
    """Refuse a keeper that would not know every member, and so could not find the majority."""
    listed = listed_members(HostResults(inventory.here).keeper_inspection)
    lacking = listed.difference(member["id"] for member in members)
    if lacking:
        sentence = (
            f"The keeper of {inventory.here.host} stays as it is: the inventory lacks"
            f" {', '.join(sorted(lacking))}, which the node's peer list names. Use the current"
            " inventory. If a host is gone for good, run status, which prints the command that"
            " replaces or removes it."
        )
        raise AnsibleError(with_code(sentence, "not_in_inventory"))


def _check_downgrade(host: str, inspection: Variables) -> None:
    """Refuse a keeper that could not read the saved state, and warn of any other older one."""
    why = newer_format(inspection.get("saved_states") or {})
    if why:
        raise AnsibleError(
            with_code(f"The keeper of {host} stays as it is: {why}", "newer_release")
        )
    installed = inspection.get("keeper_collection") or ""
    if is_newer(installed):
        Display().warning(
            f"This run downgrades the keeper of {host} from {installed} to {collection_version()}."
            " If that is not intended, upgrade the collection on this controller, and run keeper."
        )


def has_files(installed: Mapping[str, str], files: Sequence[Data]) -> bool:
    """Whether _aether_service would write none. ``installed``: see host/inspection.py."""
    return all(_is_installed(file, installed.get(file["path"], "")) for file in unpacked(files))


def _is_installed(file: Data, description: str) -> bool:
    if not file.get("force", True):
        return bool(description)
    owner = f"{file.get('owner', 'root')}:{file.get('group', 'root')}"
    text = without_value(text_of(file), file.get("random_variable"))
    digest = hashlib.sha256(text.encode()).hexdigest()
    return description == f"file {owner} {file.get('mode', '0644')} {digest}"


def may_have_keeper(run: RunState) -> bool:
    """A plan looks for one unit, that of the keeper. Its role may have written it since."""
    if not run.is_planned or "paths" not in run.own.inspection or run.own.has_keeper_role_run:
        return True
    return any(path.endswith(".service") for path in run.own.state.paths)


def needs_of_keeper(run: RunState) -> Data:
    """Return what a keeper needs of its host. An upgrade of packages may have changed Python."""
    first = run.own.inspection
    if not first:
        return {}
    python = run.own.later_inspection.get("python") or first.get("python", "")
    return {"python": python, "default_group": first.get("default_group", "")}


def _members(inventory: Inventory, run: RunState, before_change: bool) -> list[Member]:
    """A member that a play has just removed is still in the inventory."""
    members = members_of(inventory.nodes)
    if before_change:
        return [member for member in members if member["id"] not in run.plan.new]
    ids = members_at_end(run)
    return [member for member in members if member["id"] in ids] if ids else members


def _settings(inventory: Inventory, run: RunState) -> Variables:
    """The variables, with defaults that depend on the host or the cluster."""
    variables = inventory.here
    host = needs_of_keeper(run) or HostResults(variables).keeper_inspection
    derived: Data = {
        "aether_cluster_name": cluster_name(variables),
        "aether_user_group": variables.get("aether_user_group") or host.get("default_group"),
    }
    if not variables.get("aether_keeper_api_key"):
        derived["aether_keeper_api_key"] = default_key([variables])
    python = value_of("aether_keeper_python", variables)
    if python == options()["aether_keeper_python"]["default"]:
        derived["aether_keeper_python"] = host.get("python")
    return ChainMap(derived, variables)
