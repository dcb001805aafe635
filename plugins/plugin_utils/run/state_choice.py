# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives saving/restoring.py what this run knows: the inspections, the plan and the options."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import asdict, replace
from typing import NamedTuple

from ...module_utils.basics.errors import AetherError, Data
from ...module_utils.cluster.members.host import Host
from ...module_utils.cluster.members.refusals import found
from ...module_utils.host.states.state_reports import slices_in
from ...module_utils.saving import restoring, saved
from ...module_utils.saving.host_states import HostStates
from ...module_utils.saving.restart_journal import OPTIONS, PLAYBOOKS, RestartRun, interrupted_run
from ...module_utils.saving.restoring import HOST, PATH, Restoring
from ..inventory.cluster import Inventory, cluster_name, members_of
from ..inventory.variables import Variables, as_list, value_of
from ..plain import plain
from ..run_state import HostResults, RunState


class LostStates(NamedTuple):
    """What the end of a run says about states that the cluster does not have."""

    lines: Sequence[str] = ()
    fail_the_run: bool = False


NO_LOSS = LostStates()


def host_states(inventory: Inventory) -> HostStates:
    hosts = []
    for member, variables in zip(members_of(inventory.nodes), inventory.nodes):
        results = HostResults(variables)
        host = Host(
            id=member["id"],
            host=member["host"],
            endpoint=member["endpoint"],
            cluster=cluster_name(variables),
            state=replace(results.state, interrupted_run=plain(results.state.interrupted_run)),
            is_reached="active" in results.inspection,
        )
        hosts.append(host)
    return HostStates(hosts, inventory.command())


def before_full_restart(states: HostStates, run: RunState, variables: Variables) -> Data:
    """Choose before any node stops. ``note`` is for the hosts, in case the run is interrupted."""
    restart = _restart_run(states, run, variables)
    is_recovery = restart.playbook == "recover"
    is_resumed_empty = run.own.interrupted_phase and not _shown_slices(run)
    if is_resumed_empty and value_of("aether_keeper", variables):
        is_recovery = is_recovery or restoring.is_overtaken(states, restart)
    choice = restoring.for_recovery(states, restart) if is_recovery else Restoring()
    return {
        **asdict(choice),
        "note": asdict(restart),
        # The keepers save what has changed since an interruption, so their state has it.
        "compares_cluster": bool(run.own.interrupted_phase) and not choice.host,
    }


def after_start(states: HostStates, run: RunState, variables: Variables) -> Data:
    """Choose for a cluster that has started without a state that this run has saved."""
    if not may_lack_state(run) or variables.get("ansible_check_mode"):
        return asdict(Restoring())
    if value_of("aether_recover", variables):
        return before_full_restart(states, run, variables)
    if not _restores_unasked(variables):
        return asdict(Restoring())
    return asdict(restoring.for_site(states, run.plan.forms))


def on_request(states: HostStates, _run: RunState, variables: Variables) -> Data:
    """Choose for the playbook restore_state. A path without a host is on the controller."""
    host = str(variables.get(HOST) or "")
    path = str(variables.get(PATH) or "")
    if value_of("aether_state_discard", variables):
        return asdict(restoring.for_discard(states, host, path))
    if host and not path:
        sentence = f"No changes were made. Also name the state on {host}: -e {PATH}=DIRECTORY."
        raise AetherError("no_saved_state", sentence)
    folder = os.path.abspath(os.path.expanduser(path))
    if path and not (host or variables.get("aether_via")) and os.path.isdir(folder):
        # Refuse a wrong folder before the lock. The restore reads the checksums.
        saved.read(folder, with_checksums=False)
    return asdict(Restoring(host, path) if path else restoring.for_restore_state(states))


def before_backup(states: HostStates, run: RunState, variables: Variables) -> Data:
    """Refuse the backup of an empty cluster."""
    if "nothing" in (variables.get("aether_state_allow") or ()):
        return asdict(Restoring())
    if interrupted := interrupted_run(states.hosts):
        sentence = found(interrupted=interrupted.command)[0].sentence
        raise AetherError("interrupted", f"Nothing was saved. {sentence}")
    is_working = run.own.shown_state.get("members")
    lost = states.lost(running=()) if is_working and value_of("aether_keeper", variables) else []
    if restoring.is_failure(lost, running=(), has_chosen=False):
        lines = [*states.lines_about_loss(lost), "The cluster is empty, so nothing was saved."]
        raise AetherError("lost_state", "\n".join(lines))
    if is_working:
        raise AetherError(
            "nothing",
            "The cluster has no application, so nothing was saved. To save it all the same, add"
            " nothing to aether_state_allow.",
        )
    unread = [host.host for host in states.hosts if not host.is_reached]
    warning = (
        "The cluster has no application. Whether it has lost one is unknown, because the saved"
        f" states on {', '.join(unread)} could not be read. Keep your previous backup."
    )
    return {**asdict(Restoring()), "warnings": [warning] if unread else []}


def may_lack_state(run: RunState) -> bool:
    """Tell whether this run has started or found an empty cluster, and hosts with saved states."""
    is_empty = run.plan.forms or (run.plan.change == "start" and not run.plan.before.ran)
    if not is_empty or run.brings_state or run.has_ended:
        return False
    return any(run.of(host).state.state_reports for host in run.plan.everyone)


def lost_states(states: HostStates, run: RunState, variables: Variables) -> LostStates:
    """Name the states that the cluster lacks at the end of a change."""
    status = run.own.status
    is_judged = run.is_planned and not run.has_ended and status.get("majority")
    is_switchover = HostResults(variables).stage  # it fills its target later
    has_skipped_restore = variables.get("ansible_check_mode") and may_lack_state(run)
    if not is_judged or is_switchover or has_skipped_restore:
        return NO_LOSS
    if not value_of("aether_keeper", variables):
        return NO_LOSS
    running = {artifact for artifacts in status["slices"].values() for artifact in artifacts}
    lost = states.lost(running)
    brings_up = run.plan.forms or run.plan.anew or run.plan.change == "start"
    is_recovery = value_of("aether_recover", variables)
    has_chosen = may_lack_state(run) and not is_recovery
    has_failed = restoring.is_failure(lost, running, has_chosen)
    is_to_restore = brings_up and _restores_unasked(variables)
    return LostStates(states.lines_about_loss(lost), is_to_restore and has_failed)


def left_states(states: HostStates, run: RunState, variables: Variables) -> dict[str, bool]:
    """Map each host that has left with saved states to whether these can be deleted."""
    if not run.is_planned or run.has_ended or run.steps_left or variables.get("ansible_check_mode"):
        return {}
    removed = set(as_list(variables.get("aether_remove") or [])) - set(run.plan.members)
    left = {states.host_of(m): one for m, one in states.keepers.told.items() if m in removed}
    if run.plan.change == "replace" and (old_host := variables.get("aether_old_host")):
        seen = HostResults(variables).old_host_inspection
        left[old_host] = states.report_in(seen.get("state_reports", {}))
    saving, size = run.own.status.get("keepers", ()), len(run.plan.members)
    return {host: states.is_spare(one, saving, size) for host, one in left.items() if one.versions}


def _restores_unasked(variables: Variables) -> bool:
    has_keepers = value_of("aether_keeper", variables)
    return bool(has_keepers and value_of("aether_restore", variables) == "auto")


def _restart_run(states: HostStates, run: RunState, variables: Variables) -> RestartRun:
    """Describe this run. Whichever playbook finishes an interrupted recovery is a recovery, too."""
    playbook = HostResults(variables).playbook
    if value_of("aether_recover", variables):
        playbook = "recover"
    elif playbook not in PLAYBOOKS:
        playbook = "full_restart"
    options = _options(variables)
    if earlier := interrupted_run(states.hosts):
        playbook = playbook if playbook == "recover" else earlier.playbook
        return replace(earlier, playbook=playbook, options=options)
    source = next(iter(run.own.shown_state.get("members") or ()), "")
    return RestartRun(playbook, options, _shown_slices(run), source)


def _shown_slices(run: RunState) -> tuple[str, ...]:
    return slices_in(plain(run.own.shown_state.get("state")))


def _options(variables: Variables) -> dict[str, str]:
    options = {}
    for name in OPTIONS:
        value = variables.get(name)
        if isinstance(value, bool):
            if value or name == "aether_tls_before":  # the others are false by default
                options[name] = str(value).lower()
        elif value:
            options[name] = value if isinstance(value, str) else ",".join(as_list(value))
    if HOST not in options:  # then the path is one for save_state
        options.pop(PATH, None)
    return options
