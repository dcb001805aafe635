# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Orders the replacement of a member whose new host has its id and another address.

A member whose peer list has the old address cuts the new node off 19 s after they have connected,
and dials it again only if its own id is the lower one (docs/product.md 2). A new node that loses
its quorum in that way comes back out of sync.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....basics.findings import Finding
from ....cluster.plan import FINISH, PREPARE, Step
from ....cluster.quorum import needed
from ....cluster.refusals import Refused
from ....cluster.situation import Situation

CUT_OFF_AFTER = 19  # seconds
NOT_WHILE_GROWING = (
    "{moved} cannot get a new address while the cluster grows: the members would cut it off during"
    " their drains. {advice}"
)
GROW_LATER = (
    "Take {new} out of aether_nodes, and run the playbook again. Afterwards, put them back and run"
    " add_node."
)
WITHOUT_DRAINS = (
    "The growth has begun, so finish both without drains: add -e aether_drain=never. Some"
    " requests can fail."
)


def before_cut_off(cluster: Situation, steps: Sequence[Step]) -> list[Step]:
    """Rearrange safe steps, so that the new node keeps its quorum.

    The members restart before it starts, if the cluster can spare one without it. Otherwise one of
    them restarts directly after its start. Raises Refused.
    """
    want = cluster.want
    moved = [node for node in want.moved if node == want.replace or node not in cluster.running]
    restarts = [step for step in steps if step.action == "restart" and step.node not in moved]
    returns = [step for step in steps if step.action == "join" and step.node not in moved]
    starts = [step for step in steps if step.node in moved]
    others = {*cluster.running, *(step.node for step in returns)}.difference(moved)
    quorum = needed(cluster.peers)
    keeps_ids = not want.remove and all(p == set(cluster.peers) for p in cluster.running.values())
    if moved and want.drains:
        _refuse_growth(cluster, moved)
    if not (moved and restarts and keeps_ids) or len(others) < quorum:
        return list(steps)
    can_spare_one = len(others) > quorum
    has_quorum = len(others) - len(restarts) + len(moved) >= quorum  # after an earlier run
    if has_quorum and not (starts and can_spare_one):
        return [*returns, *starts, *(_beside(cluster, step, moved) for step in restarts)]
    stops = [_stop(cluster, node) for node in moved if node in cluster.running]
    rearrange = _restarts_first if can_spare_one else _one_restart_at_once
    return [*returns, *stops, *rearrange(cluster, restarts, moved)]


def _refuse_growth(cluster: Situation, moved: Sequence[str]) -> None:
    """Raise Refused if a peer list has to grow. Drains that may fail are left out before."""
    lists = cluster.running.values()
    if min(map(len, lists)) >= len(cluster.peers):
        return
    new = ", ".join(sorted(set(cluster.staying).difference(*lists)))
    has_begun = len(set(lists)) > 1
    advice = WITHOUT_DRAINS if has_begun else GROW_LATER.format(new=new)
    raise Refused(Finding("grow", NOT_WHILE_GROWING.format(moved=", ".join(moved), advice=advice)))


def _stop(cluster: Situation, node: str) -> Step:
    """An earlier run has started it, and its connections may end at any moment."""
    reason = f"{node} stops, because the members cut it off. It starts again in a later step."
    return Step(node, "stop", cluster.peers, reason, skips_drain=True)


def _restarts_first(
    cluster: Situation, restarts: Sequence[Step], moved: Sequence[str]
) -> list[Step]:
    """No member has the old address any more when the new node starts."""
    why = "starts and joins. It goes last, because members with its old address would cut it off."
    joins = [Step(node, "join", cluster.peers, f"{node} {why}") for node in moved]
    leader_last = sorted(restarts, key=lambda step: step.node == cluster.look.leader)
    return [*leader_last, *joins]


def _one_restart_at_once(
    cluster: Situation, restarts: Sequence[Step], moved: Sequence[str]
) -> list[Step]:
    """Restart one member directly after the new node's start, with no balancer or hook between.

    So its traffic ends before that start, and the traffic of the new node begins after the restart.
    The other member leaves only then, when two serve without it.
    """
    # Of those that stay apart from the new node, the lowest id leads next, and has to see all.
    apart = [step for step in restarts if step.node > min(moved)]
    first = min(apart, key=lambda step: step.node, default=restarts[0])
    names = ", ".join(moved)
    reason = (
        f"{first.node} restarts at once, without a drain or a pause: with the old address of"
        f" {names}, the members cut it off after {CUT_OFF_AFTER} s. Some requests can fail."
    )
    urgent = replace(first, reason=reason, skips_drain=True, is_urgent=True)
    why = "starts at its new address, and joins."
    starts = [Step(i, "join", cluster.peers, f"{i} {why}", precedes_urgent=True) for i in moved]
    later = [_beside(cluster, step, moved) for step in restarts if step is not first]
    why = "is taken out of service now, so that nothing delays its restart."
    prepare = Step(first.node, PREPARE, cluster.peers, f"{first.node} {why}")
    finish = [Step(i, FINISH, cluster.peers, f"{i} is put into service.") for i in moved]
    steps = [prepare, *starts, urgent, *finish, *later]
    routed = cluster.want.graceful_or_hooked
    return [step for step in steps if step.action not in (PREPARE, FINISH) or step.node in routed]


def _beside(cluster: Situation, restart: Step, moved: Sequence[str]) -> Step:
    """Adapt the restart of a member that cuts the running new node off meanwhile.

    A drain needs their connection. One that must not fail needs it without interruption.
    """
    if restart.node < min(moved) and not cluster.want.must_drain:
        return restart
    reason = (
        f"{restart.node} restarts without a drain: it has the old address of {', '.join(moved)},"
        " and cuts it off. Some requests can fail."
    )
    return replace(restart, reason=reason, skips_drain=True)
