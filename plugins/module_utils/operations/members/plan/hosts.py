# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the options ask of a plan, what the hosts tell it, and which change they need."""

from __future__ import annotations

from collections.abc import Sequence

from ....basics.errors import Options
from ....cluster.members.host import Host
from ....cluster.members.plan import Observed, Want
from ....cluster.quorum import majority
from .comparison import needs_restart, release_of


def wanted(params: Options, hosts: Sequence[Host]) -> Want:
    """Return what the options of _aether_plan_info ask for."""
    unreachable = _unreachable(params, hosts)
    dead = [name for name in params["remove"] if name in unreachable and params["remove_dead"]]
    return Want(
        change=params["change"],
        remove=params["remove"],
        replace=params["replace"],
        to_fence=params["to_fence"],
        gone=[*params["confirmed_dead"], *dead],
        only=params["differing"] or [host.id for host in hosts if host.in_play],
        differing=params["differing"],
        phase=params["phase"],
        recover=params["recover"],
        trial_seconds=params["trial_seconds"],
    )


def observed(params: Options, hosts: Sequence[Host]) -> Observed:
    """Return what the inspection of the hosts has shown."""
    reached = [host for host in hosts if host.is_reached]
    return Observed(
        unreachable=_unreachable(params, hosts),
        limited=left_out_by_limit(hosts),
        outdated=[h.id for h in reached if is_outdated(h) or h.id in params["differing"]],
        disabled=[host.id for host in reached if _is_disabled(params, host)],
        without_adapter=[h.id for h in reached if h.state.lacks_adapter and h.state.active],
        admitted=_admitted(reached),
        last_ids=[host.state.last_id for host in reached if host.state.last_id],
        listed_names=[name for host in reached for name in host.listed_names],
        listed_ids=[node_id for host in reached for node_id in host.listed_ids],
    )


def left_out_by_limit(hosts: Sequence[Host]) -> list[str]:
    return [host.id for host in hosts if not (host.is_reached or host.in_play)]


def _unreachable(params: Options, hosts: Sequence[Host]) -> list[str]:
    """List the members whose host was not reached. A cloud inventory lacks a terminated one."""
    ids = {host.id for host in hosts}
    without_host = [name for name in params["remove"] if hosts and name not in ids]
    return [host.id for host in hosts if not host.is_reached] + without_host


def _is_disabled(params: Options, host: Host) -> bool:
    """Tell whether a stop has nothing left to do. A removal also deletes secrets, or all files."""
    state = host.state
    has_leftovers = state.has_secrets or bool(params["purge"] and state.peers)
    is_unfinished = host.id in params["remove"] and has_leftovers
    return not (state.active or state.enabled or is_unfinished)


def _admitted(hosts: Sequence[Host]) -> list[str]:
    """List the names that every running node with a launcher has in its list of members."""
    states = [host.state for host in hosts if host.state.has_launcher and host.state.active]
    lists = [{peer.partition(":")[0] for peer in state.peers} for state in states]
    return sorted(set.intersection(*lists)) if lists else []


def is_outdated(host: Host) -> bool:
    """Whether the node runs another release than the inventory names, or starts with one next."""
    releases = {release_of(host), host.state.release}
    return bool(host.settings.wanted_release) and releases != {host.settings.wanted_release}


def change_for(hosts: Sequence[Host], removes: bool) -> str:
    """Choose the most urgent change. Its plan names the differences that it leaves."""
    if removes:
        return "remove"
    running = [host for host in hosts if host.state.active]
    size = min((len(host.state.peers) for host in running), default=0)
    unseen = [host for host in hosts if not host.is_reached]
    if not running or len(running) + len(unseen) < majority(size):
        return "start"
    if 0 < size < len(hosts):
        return "add"
    if any(map(is_outdated, running)):
        return "upgrade"
    return "restart" if differing(hosts) else "start"


def differing(hosts: Sequence[Host]) -> list[str]:
    """List the running members that a restart would change."""
    return [host.id for host in hosts if needs_restart(host, hosts)]
