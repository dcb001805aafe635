# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the options and the hosts ask of a plan."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields, replace

from ....basics.errors import Options
from ....cluster.applications.placement import active_counts
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Want
from .addresses import former_entries, moved_members
from .comparison import release_of


def wanted(params: Options, everyone: Sequence[Host]) -> Want:
    hosts = [h for h in everyone if not h.retired]
    remove, reached = params["remove"], [h for h in hosts if h.is_reached]
    in_play = [h.id for h in hosts if h.in_play]
    unreachable = [h.id for h in hosts if not h.is_reached]
    ids, lists = {h.id for h in hosts}, disk_lists(hosts)
    # A cloud inventory does not list a host that was terminated.
    without_host = [i for i in remove if hosts and i not in ids]
    dead = [i for i in remove if i in (*unreachable, *without_host) and params["remove_dead"]]
    # A removed node needs another step while its unit exists: a purge may be unfinished.
    purged = remove if params["purge"] else ()
    unpurged = [h for h in reached if h.id in purged and h.state.peers]
    unpurged += [h for h in reached if h.id in remove and h.state.has_secrets]
    idle = [h for h in reached if not (h.state.active or h.state.enabled)]
    differing = params.get("differing", ())
    want = Want(
        **{field.name: params[field.name] for field in fields(Want) if field.name in params},
        only=differing or in_play,
        maintenance={h.id: h.maintenance for h in hosts if h.maintenance is not None},
        outdated=[h.id for h in reached if is_outdated(h) or h.id in differing],
        unreachable=[*unreachable, *without_host],
        limited=[i for i in unreachable if i not in in_play],
        gone=[*params["confirmed_dead"], *dead],
        disabled=[h.id for h in idle if h not in unpurged],
        misled=[h.id for h in hosts if former_entries(h, hosts) or set(lists.get(h.id, ())) - ids],
        moved=moved_members(hosts) if params["change"] == "replace" else (),
        last_ids=[h.state.last_id for h in reached if h.state.last_id],
        without_adapter=[h.id for h in reached if h.state.lacks_adapter and h.state.active],
        admitted=_admitted(reached),
        listed_ids=[p.partition(":")[0] for h in reached for p in h.state.peers],
    )
    return with_drains(want, hosts)


def _admitted(hosts: Sequence[Host]) -> list[str]:
    """List the names that every running node with a launcher has in its list of members."""
    states = [host.state for host in hosts if host.state.has_launcher and host.state.active]
    lists = [{peer.partition(":")[0] for peer in state.peers} for state in states]
    return sorted(set.intersection(*lists)) if lists else []


def with_drains(want: Want, everyone: Sequence[Host]) -> Want:
    """Tell the order whether the steps of these hosts drain, and have a load balancer or hooks."""
    hosts = [host for host in everyone if not host.retired]
    return replace(
        want,
        drains=all(host.graceful or host.must_drain for host in hosts if host.is_reached),
        graceful_or_hooked=[host.id for host in hosts if host.graceful or host.has_hooks],
    )


def moves_while_growing(look: Look, want: Want) -> bool:
    """Tell whether a member gets a new address while peer lists have to grow.

    The members would cut it off during their drains (generations/alpha/order/new_address.py).
    """
    size = len(look.ids) + len(look.retired)
    return bool(want.moved) and any(len(peers) < size for peers in look.peer_lists.values())


def rules_out_drains(look: Look, want: Want) -> bool:
    """Tell whether no step is graceful: no slice runs, or a drain would harm the change."""
    return not active_counts(look) or moves_while_growing(look, want)


def as_steps_treat(hosts: Sequence[Host], look: Look, want: Want) -> list[Host]:
    """Return the hosts, without what makes their steps graceful if that is ruled out."""
    if not rules_out_drains(look, want):
        return list(hosts)
    return [replace(host, graceful=False, watches_balancer=False) for host in hosts]


def is_outdated(host: Host) -> bool:
    """Whether the node runs another release than the inventory names, or starts with one next."""
    releases = {release_of(host), host.state.release}
    return bool(host.wanted_release) and releases != {host.wanted_release}


def disk_lists(hosts: Sequence[Host], replaced: str = "") -> dict[str, list[str]]:
    """The peer lists on the hosts' disks, for an API that shows none: {id: [id, ...]}.

    These lists have addresses. One that is not in the inventory is used as the id, unless it is the
    former one of the member ``replaced``, whose new host has its id.
    """
    id_of = {h.socket: h.id for h in hosts}
    kept = replaced if replaced in id_of.values() else ""
    lists = {}
    for host in hosts:
        peers = host.state.peers
        if peers and all(p.count(":") == 1 for p in peers):
            lists[host.id] = sorted({host.id} | {id_of.get(p, kept or p) for p in peers})
    return lists
