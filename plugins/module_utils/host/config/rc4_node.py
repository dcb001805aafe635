# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names that have moved."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from ...basics.errors import AetherError
from ...cluster.members.ids import fresh_number, id_of
from ...cluster.members.launch_rules import FOUNDERS
from ...cluster.members.live_change import growth_steps
from ...cluster.members.rollback import RollbackStep
from . import startup


class Node:
    SIZES = (3, 5, 7, 9)
    RETURNS = HAS_CONFIG = HAS_KEY_FILES = True
    FORMS_IN_TURN = False
    GUARDED_PATH = startup.GUARDED_PATH
    check_start = staticmethod(startup.check_start)

    def peers(self, step):
        return step.entries

    def once_more(self, steps: Sequence[RollbackStep], used: Iterable[str]) -> list[RollbackStep]:
        """Give the steps fresh ids. Three members found the cluster, and the others join it.

        Without launchers none can join, so all are founders.
        """
        size = max([size for size in self.SIZES if size <= len(steps)], default=0)
        if not size:
            text = "A cluster needs %d members, and only %d can start."
            raise AetherError("no_way_back", text % (self.SIZES[0], len(steps)))
        steps = steps[:size]
        founding = FOUNDERS if all(step.has_launcher for step in steps) else size
        names = [step.node for step in steps[:founding]]
        sockets = dict(entry.split(":", 1) for step in steps for entry in step.entries)
        number = fresh_number(used, names)
        ids = [id_of(name, number) for name in names]
        entries = ["%s:%s" % (node_id, sockets[name]) for node_id, name in zip(ids, names)]
        founders = [
            replace(
                step,
                node_id=node_id,
                earlier=tuple(names[: names.index(step.node)]),
                peers=tuple(names),
                seats=founding,
                entries=tuple(entries),
                count=size,
                identity={"node_id": node_id, "peers": entries},
            )
            for step, node_id in zip(steps, ids)
        ]
        joins = growth_steps([step.node for step in steps[founding:]], names, founding)
        joiners = [
            replace(
                step,
                action=join.action,
                peers=join.peers,
                earlier=(),
                seats=join.seats,
                awaits_partner=join.awaits_partner,
                count=size,
            )
            for step, join in zip(steps[founding:], joins)
        ]
        return [*founders, *joiners]
