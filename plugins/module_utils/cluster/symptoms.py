# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is wrong with the members, in the words that people read."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from textwrap import shorten

from ..basics.brevity import LONGEST
from ..basics.findings import EACH, LABEL, Finding, Opening, about
from .health import Health
from .model import ON_DUTY, View

# What a finding blocks: the requirements of aether_quorum_check that fail because of it.
COMPLETE, BOTH = ("complete",), ("complete", "majority")
# Findings that compare members. Members answer at slightly different moments, so these findings
# count only if a second look shows them, too.
COMPARISONS = {
    *("no_state", "split_views", "two_leaders", "dead_leader", "no_leader"),
    *("no_quorum", "lost_majority", "unconfirmed_majority"),
}
# Seconds. If two addresses lead to one node, its uptime is the same at both, except for the time
# between the two questions.
SAME_AGE = 5
UNKNOWN_ID = (
    "The endpoint of %s (%s) answers as %s, which the inventory lacks. If the host was renamed, set"
    " its aether_node_id to %s. If the node belongs to another cluster, correct the address."
)


SYMPTOMS = {
    "foreign": (
        "follows the leader %s, which neither the inventory nor a peer list names. That node may"
        " belong to another cluster."
    ),
    "runs_twice": (
        "runs twice, at %s and at %s. Two nodes with one id must never run. Stop the wrong one"
        " for good: systemctl disable --now aether aether-keeper on its host. If it was replaced,"
        " run replace_node with aether_old_host."
    ),
    "wrong_id": "(%s) answers as %s. Correct its address or its node id.",
    "down": "no endpoint answers.",
    "not_ready": "answers but is not ready.",
    "no_state": "is out of sync: %s.",
    "no_quorum": "has no quorum: it sees too few ready members.",
    "no_leader": "knows no leader.",
    "dead_leader": "follows %s, which does not answer.",
    "not_on_duty": "is %s.",
    "split_views": "does not see %s, which answers: the views are split.",
    "lists_differ": "differs from the inventory: %s. Its majority is of %d.",
    "two_leaders": "The members do not agree on one leader: %s.",
    "state_evidence_none": (
        "There is no blueprint and no changed threshold by which members can be compared."
    ),
    "lost_majority": (
        "Healthy members: %d, %d needed. Unhealthy: %s. Start those that are down with site. Do"
        " not stop a member in sync: it may have the only copy of the state."
    ),
    "unconfirmed_majority": (
        "The members also count on %s, which this task does not ask, so their majority is not"
        " confirmed. If the inventory is outdated, update it."
    ),
    "would_not_survive": "Without %s, only %d of %d members in sync would have a quorum (%s).",
}
OPENINGS = {
    "down": LABEL,
    "wrong_id": Opening("The endpoint of {names}"),
    "lists_differ": Opening("The peer list of {names}"),
}


def symptoms(look: Health) -> Iterator[Finding]:
    """All findings about single members and their differences, causes first."""
    yield from _of_endpoints(look)
    for view in look.answering:
        # A member is not at fault because the inventory lacks its leader or its peers.
        yield from _of_member(look.as_reported, view)
    yield from _of_cluster(look)


def _found(
    code: str, node: str | None, *words: object, blocks: tuple[str, ...] = COMPLETE
) -> Finding:
    """``node``: the subject. None if it is about all members."""
    problem = SYMPTOMS[code] % words
    if node is None:
        return Finding(code, problem, blocks=blocks)
    return about(node, code, problem, OPENINGS.get(code, EACH), node=node, blocks=blocks)


def _of_endpoints(look: Health) -> Iterator[Finding]:
    """Endpoints that cannot be read or answer with another id, and members without an endpoint."""
    named = {view.name for view in look.views}
    for view in look.views:
        if view.trouble is not None:
            yield replace(view.trouble.of(view.id), blocks=COMPLETE)
        elif finding := wrong_identity(look, view):
            yield finding
    for node in look.ids:
        if node not in named and look.view(node) is None:
            yield _found("down", node)


def wrong_identity(look: Health, view: View) -> Finding | None:
    """Say which id answers at an endpoint, if the inventory expects another one there."""
    node = view.node_id
    if view.trouble is not None:
        return None
    if node not in look.ids:
        name = view.name or view.endpoint
        member = look.member_behind(view.id)
        sentence = UNKNOWN_ID % (name, view.endpoint, node, member)
        return Finding("foreign", sentence, node=name, blocks=COMPLETE)
    if view.name in (None, node):
        return None
    own = next((other for other in look.views if other.name == node), view)
    if own.node_id == node and abs((own.uptime or 0) - (view.uptime or 0)) > SAME_AGE:
        return _found("runs_twice", node, own.endpoint, view.endpoint)
    return _found("wrong_id", view.name, view.endpoint, node)


def _of_member(look: Health, view: View) -> Iterator[Finding]:
    """Why a member that answers is not healthy."""
    node, leader, member = view.id, view.leader, look.members[view.id]
    if not member.ready:
        yield _found("not_ready", node)
    if not member.has_state:
        what = shorten(", ".join(look.differences(view)), LONGEST)
        why = "it differs from the others in " + what if what else "no member shows any state"
        yield _found("no_state", node, why)
        return
    if not member.has_quorum:
        yield _found("no_quorum", node)
    if leader is None:
        yield _found("no_leader", node)
    elif leader and leader not in (*look.ids, *look.absent):
        yield _found("foreign", node, leader)
    elif leader and leader not in look.running:
        yield _found("dead_leader", node, leader)
    if member.state not in (None, ON_DUTY):
        yield _found("not_on_duty", node, member.state, blocks=())


def _of_cluster(look: Health) -> Iterator[Finding]:
    if len(look.leaders) > 1:
        naming = [view for view in look.answering if view.leader in look.leaders]
        said = ["%s names %s" % (view.id, view.leader) for view in naming]
        # A single member that contradicts all others breaks no majority. It may be broken, or lie.
        blocks = COMPLETE if len(look.contradicting) == 1 else BOTH
        yield _found("two_leaders", None, ", ".join(said), blocks=blocks)
    healthy, ids = {*look.healthy}, look.listed
    for view in look.answering:
        unseen = sorted(healthy - view.peers)
        if view.id in healthy and unseen:
            yield _found("split_views", view.id, ", ".join(unseen))
        peers, size = view.core_nodes, view.cluster_size
        if peers and (peers != ids or size not in (0, len(ids))):
            yield _found("lists_differ", view.id, ", ".join(sorted(peers)), size)
    if look.answering and look.state_evidence == "none":
        yield _found("state_evidence_none", None, blocks=())
    if look.is_locked_out:
        yield Finding("lost_majority", "The majority is unknown without a valid key.", blocks=BOTH)
    elif look.is_majority_unconfirmed:
        yield _found("unconfirmed_majority", None, ", ".join(look.absent_running), blocks=BOTH)
    elif look.have < look.needed:
        unhealthy = [member.id for member in look.members.values() if not member.healthy]
        absent = [f"{node} (not in the inventory)" for node in look.absent]
        others = ", ".join([*unhealthy, *absent])
        yield _found("lost_majority", None, look.have, look.needed, others, blocks=BOTH)
    lost = frozenset(look.without)
    if lost and not look.survives(lost):
        rest = [s.id for s in look.able if s.id not in lost and s.holds_without(lost)]
        counts = len(rest), look.had, ", ".join(rest) or "none"
        yield _found("would_not_survive", None, ", ".join(look.without), *counts, blocks=BOTH)
