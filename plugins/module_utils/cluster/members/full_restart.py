# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a full restart: all nodes stop, and those that stay start as a new cluster.

The cluster may have lost its majority. But no old node may run on beside the new cluster, so every
node that is connected or in a peer list must be in the inventory or declared dead.
"""

from __future__ import annotations

from dataclasses import replace

from ..model import LOCKED
from .plan import Plan, start_in_turn
from .refusals import FOREIGN, refuse, wrong_hosts, wrong_names, wrong_nodes, wrong_size
from .situation import Situation

# Phases of an interrupted full restart in which the saved state may be the only one.
# ``stopped`` was noted by the first release, after ``stopping``.
UNFINISHED = ("stopping", "stopped", "formed")
AVOID_RECOVERY = (
    "If the hosts of the other members can come back, run site instead: then nothing is lost."
)
AVOID_DOWNTIME = (
    "To avoid the downtime, use the playbook switchover, which moves to a second cluster."
)


def plan_full_restart(cluster: Situation) -> Plan:
    """Raises Refused.

    After the first stop, the state is not saved again. A complete new cluster does not stop again.
    """
    want, has_majority = cluster.want, cluster.look.holds("majority")
    unfinished = want.phase in UNFINISHED
    healthy, lists = cluster.look.healthy, dict.fromkeys(cluster.staying, {*cluster.peers})
    has_formed = cluster.lists == lists and set(healthy) >= set(cluster.staying)
    steps = start_in_turn(cluster.staying, cluster.peers, (), "%s starts.")
    steps = [replace(step, all_stopped=True) for step in steps]
    if has_formed and (want.phase == "formed" or want.remove and not unfinished):
        steps = []
    save = bool(steps) and not unfinished
    alive, notes = _still_connected(cluster), []
    if alive and not (want.phase == "saved" or alive & set(cluster.lists) or has_majority):
        # Without a majority they soon stop showing the state. So it is saved, and this is checked
        # again before the first stop.
        notes.append(
            "The members may not have noticed yet that %s is gone. The state is saved now, and no"
            " node stops until a member has noticed." % ", ".join(sorted(alive))
        )
        alive = frozenset()
    # An interrupted run may have changed keys or TLS on some nodes only.
    codes = FOREIGN if unfinished else FOREIGN + LOCKED
    wrong = wrong_names(cluster) + wrong_size(cluster)
    if save:  # a host that --limit leaves out is not visited
        wrong += [found for found in wrong_hosts(cluster, steps) if found.code == "unreachable"]
    refuse(
        wrong + wrong_nodes(cluster, want.gone, alive, codes),
        no_cluster=save and not cluster.lists,
        has_majority=save and want.recover and has_majority,
    )
    saved = "The state is saved and read back first."
    if unfinished:
        saved = "The saved state of the interrupted restart (%s) is used." % want.phase
    story: tuple[str, ...] = (
        saved,
        "Every node stops, and with them every slice.",
        "Then %s start, one at a time, and the state is restored." % ", ".join(cluster.staying),
        "If that fails, the Aether version and configuration are rolled back where possible.",
        "If this run ends early, run the same command again, on any controller.",
    )
    if save and has_majority:
        story += (AVOID_DOWNTIME,)
    if save and want.recover:
        story += (AVOID_RECOVERY,)
    if not steps:
        story = ("The nodes have restarted, and none stops again.",) if unfinished else ()
    return Plan(
        want.change,
        tuple(steps),
        notes=tuple(notes),
        story=story,
        save=save,
        restore=unfinished,
        anew=True,
    )


def _still_connected(cluster: Situation) -> frozenset[str]:
    """Nodes declared dead that answer, or to which the members are connected.

    Without a majority, some members never notice which nodes are gone (docs/product.md 2). So it
    is enough that one of them has noticed.
    """
    connected = [view.peers for view in cluster.look.answering]
    if connected and not cluster.look.holds("majority"):
        connected = [frozenset.intersection(*connected)]
    return frozenset(cluster.want.gone).intersection({*cluster.lists}.union(*connected))
