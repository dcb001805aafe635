# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds nodes that are not who the inventory says, for ``status`` and every plan.

Such a node makes the cluster look as if members were missing or too many. Advice about that would
remove a healthy member, so the explanation takes its place.
"""

from __future__ import annotations

from collections.abc import Sequence

from ....basics.findings import LABEL, Finding, about
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.symptoms import wrong_identity
from ....host.installed.identity import Identity, explain

# Codes of findings and refusals that follow from another id in a unit.
ABOUT_LISTS = {
    *("grow", "not_in_inventory", "not_added", "not_removed", "not_replaced", "lists_differ"),
    *("not_fenced", "no_member", "no_margin", "member_count"),
}
# The same if a node answers with it, and so is not counted as a member.
ABOUT_HEALTH = {
    *("foreign", "wrong_id", "runs_twice", "no_cluster", "no_majority"),
    *("no_quorum", "no_leader", "dead_leader", "lost_hosts", "halting"),
    *("still_alive", "in_between"),
}


def identity_of(host: Host) -> Identity:
    """Return who the host's node is. One that was installed by hand is another finding."""
    state = host.state
    is_accepted = state.foreign or state.node_id == host.id
    return Identity(
        host=host.host,
        wanted=host.id,
        socket=host.socket,
        installed=host.id if is_accepted else host.services.installed_id,
        peers=state.peers,
        is_active=state.active,
        boot_id=state.boot_id,
        own_names=host.settings.own_names,
    )


def wrong_identities(look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Explain each by its host. Without ssh, only the node's answer is known."""
    everyone = [identity_of(host) for host in hosts]
    findings = {view.name or view.endpoint: wrong_identity(look, view) for view in look.views}
    for own in everyone:
        if own.differs:
            findings[own.wanted] = about(own.host, "id_changed", explain(own, everyone), LABEL)
    return [finding for finding in findings.values() if finding]


def misleading_codes(look: Look, hosts: Sequence[Host]) -> set[str]:
    if any(wrong_identity(look, view) for view in look.views):
        return ABOUT_LISTS | ABOUT_HEALTH
    return ABOUT_LISTS if wrong_identities(look, hosts) else set()
