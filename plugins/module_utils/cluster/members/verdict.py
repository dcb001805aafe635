# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper says about its own member, to the launcher and to the other keepers."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

Damage = Mapping[str, Collection[str]]  # by node id, its damaged copies as STREAM:PARTITION


@dataclass(frozen=True)
class Verdict:
    """The result of judgement.py for the process ``node_id``.

    ``answers``: its port is open. ``faults``: by code, why its answers cannot be trusted.
    ``damaged``: the copies that its files show as damaged, None if the keeper cannot read those.
    ``serves``: it has a seat and no fault, and is not in maintenance.
    ``is_whole``: it has its seat, and no copy is being built.
    ``claims_turn``: no other member may end itself now. ``may_end``: its launcher may end it now.
    ``obstacle``: why not. ``will_pass``: waiting may remove that obstacle.
    ``cures``: the restarts in a row after which it has not stayed well.
    """

    node_id: str = ""
    faults: Mapping[str, str] = field(default_factory=dict)
    damaged: Sequence[str] | None = None
    answers: bool = False
    serves: bool = False
    is_whole: bool = False
    claims_turn: bool = False
    may_end: bool = False
    obstacle: str = ""
    will_pass: bool = True
    cures: int = 0


def damage_in(verdicts: Iterable[Verdict | None]) -> Damage:
    return {each.node_id: each.damaged for each in verdicts if each and each.damaged is not None}
