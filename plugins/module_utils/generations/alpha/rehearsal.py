# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plays rely on in 1.0.0-alpha and the April candidate (docs/product.md 2 and 5)."""

from __future__ import annotations

from ...cluster.model import ON_DUTY
from ...operations.members import drain
from ...operations.rehearsal.cluster import ScratchCluster
from ...operations.rehearsal.rows import Row, expect
from ...operations.rehearsal.shared_rows import ANEW, FIRST_ROWS, FORMED, RESTORE, SAVE, restart


def restart_follower(cluster: ScratchCluster) -> str:
    return restart(cluster, cluster.follower())


def restart_leader(cluster: ScratchCluster) -> str:
    cluster.complete()
    return restart(cluster, cluster.session.last.leader or "")


def drain_and_undo(cluster: ScratchCluster) -> str:
    name, states = cluster.follower(), []
    for state in ("drained", "active"):
        intent = "%s/intent" % cluster.session.folder
        cluster.task(drain, name=name, state=state, intent_path=intent)
        states.append(cluster.session.observe().members[name].state)
    text = "%s was %s, and then %s." % (name, states[0], states[1])
    expect(states[0] != ON_DUTY == states[1], text)
    return text


ROWS = (
    *FIRST_ROWS,
    Row("restart", "A member that restarts gets in sync again.", restart_follower, FORMED),
    Row("leader", "The leader restarts, and the state stays.", restart_leader, ("restart",)),
    SAVE,
    ANEW,
    RESTORE,
    Row("drain", "A drain can be undone.", drain_and_undo, ("form_anew",)),
)
