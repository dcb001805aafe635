# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds nodes whose peer list lacks their own id, as with the runbook's ``--peers=HOST:PORT``.

Each counts members that do not exist (docs/product.md 1). No playbook can repair such a cluster.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.model import View
from ...host.installed.belonging import LIST_ALL_IDS, node_id_of, peers_of
from ..members.plan.identities import ABOUT_HEALTH, ABOUT_LISTS
from .attention import of_nodes

INVENTED_ID = re.compile(r"node-.+-\d{4,5}")  # of a peer that was given as HOST:PORT
WITHOUT_IDS = f"%s: --peers has entries HOST:PORT, for which Aether invents ids. {LIST_ALL_IDS}"
UNLISTED = f"%s: the node runs with an id that its --peers lacks. {LIST_ALL_IDS}"
EFFECTS = {
    *ABOUT_HEALTH,
    *ABOUT_LISTS,
    *("not_ours", "no_keeper", "not_ready", "no_state", "split_views", "two_leaders"),
}


def with_peer_lists(others: Sequence[Finding], look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Put this cause in the place of its effects, whose playbooks would refuse."""
    causes = _wrong_lists(look, hosts)
    effects = EFFECTS if causes else ()
    return [*causes, *(entry for entry in others if entry.code not in effects)]


def _wrong_lists(look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Name the nodes as the inventory does: without --node-id they answer with a random one."""
    # The runbook's API has no ids in its peer lists, and those of 1.0.0-rc4 are only seeds.
    views = {
        view.name or view.id: view
        for view in look.views
        if view.answers and view.has_lists and not view.processes
    }
    without_ids = [name for name, view in views.items() if _has_invented_ids(look, view)]
    unlisted = [
        host.id
        for host in hosts
        if host.id in views and host.id not in without_ids and _is_unlisted(host, views[host.id])
    ]
    return [
        *of_nodes("bad_peer_list", without_ids, WITHOUT_IDS),
        *of_nodes("bad_peer_list", unlisted, UNLISTED),
    ]


def _has_invented_ids(look: Look, view: View) -> bool:
    """Members may really have ids of that form. Then their peer lists are right."""
    if INVENTED_ID.fullmatch(view.id):
        return False
    return any(map(INVENTED_ID.fullmatch, view.core_nodes - look.listed))


def _is_unlisted(host: Host, view: View) -> bool:
    """Only the command line shows it, because the node adds itself to its list."""
    command = " ".join(host.state.command)
    ids = [peer.partition(":")[0] for peer in peers_of(command) if peer.count(":") == 2]
    return bool(host.state.foreign and ids) and (node_id_of(command) or view.id) not in ids
