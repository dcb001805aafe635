# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows in which a playbook changes the members."""

from __future__ import annotations

import itertools
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field

from balancer import has_keeper

from . import nodes, plays
from .bed import RowFailed
from .row import Row

CONSENT = ["-e", "aether_yes=true"]  # there is no terminal


@dataclass
class Change:
    playbook: str
    during: dict[str, str]  # the members of the inventory, with their hosts
    after: dict[str, str]
    arguments: list[str] = field(default_factory=list)
    outside: dict[str, str] = field(default_factory=dict)  # of the group


def with_new(row: Row, count: int) -> dict[str, str]:
    members = row.bed.state.members
    all_names = (f"app-{number}" for number in itertools.count(1))
    names = (name for name in all_names if name not in members)
    return {**members, **dict(zip(names, row.bed.empty_hosts(count)))}


def form(row: Row, playbook: str = "site") -> Change:
    members = row.bed.state.members or with_new(row, 3)
    return Change(playbook, members, members)


def grow(row: Row, playbook: str = "add_node") -> Change:
    members = with_new(row, 2)
    return Change(playbook, members, members)


def shrink(row: Row, with_leader: bool = False) -> Change:
    members = row.bed.state.members
    leaving = nodes.followers(row.bed)[-2:]
    if with_leader:
        leaving[0] = nodes.leader(row.bed)
    after = {name: host for name, host in members.items() if name not in leaving}
    arguments = ["-e", f"aether_remove={','.join(leaving)}", *CONSENT]
    return Change("remove_node", members, after, arguments)


def roll(row: Row, playbook: str) -> Change:
    return Change(playbook, row.bed.state.members, row.bed.state.members)


def replace(row: Row) -> Change:
    members = row.bed.state.members
    name = row.chance.choice(nodes.followers(row.bed))
    after = {**members, name: row.bed.empty_hosts(1)[0]}
    arguments = ["-e", f"aether_replace={name}", "-e", f"aether_old_host={name}-old", *CONSENT]
    return Change("replace_node", after, after, arguments, {f"{name}-old": members[name]})


CHANGES: dict[str, Callable[[Row], Change]] = {
    "form": form,
    "grow": grow,
    "shrink": shrink,
    "shrink-leader": lambda row: shrink(row, with_leader=True),
    "restart": lambda row: roll(row, "rolling_restart"),
    "rolling-reboot": lambda row: roll(row, "rolling_reboot"),
    "replace": replace,
    "roles-form": lambda row: form(row, plays.ROLES_PLAYBOOK),
    "roles-grow": lambda row: grow(row, plays.ROLES_PLAYBOOK),
}


def begin(row: Row, name: str) -> Change:
    """Write the inventory of a new change, or of the one that the same row has left unfinished."""
    state = row.bed.state
    if state.unfinished and state.unfinished["row"] == name:
        change = Change(**{key: value for key, value in state.unfinished.items() if key != "row"})
        row.figures["resumed"] = True
    else:
        change = CHANGES[name](row)
    state.unfinished = {"row": name, **asdict(change)}
    row.bed.save()
    plays.write_inventory(row.bed, change.during, change.outside)
    return change


def finish(row: Row, change: Change) -> None:
    bed = row.bed
    row.step(change.playbook, *change.arguments)
    left = set(bed.state.members.values()) - set(change.after.values())
    bed.state.members, bed.state.unfinished = change.after, None
    bed.save()
    plays.write_inventory(bed, change.after, {})
    if fault := nodes.fault_of_cluster(bed):
        row.figures["fault_at_end_of_playbook"] = fault
        row.wait_until_whole()
    if running := [host for host in sorted(left) if nodes.id_on(bed, host)]:
        raise RowFailed(f"A node still runs on {', '.join(running)}")
    if keeping := [host for host in sorted(left) if _has_saved_states(row, host)]:
        raise RowFailed(f"Saved states are still on {', '.join(keeping)}")
    is_kept = all(has_keeper(bed.pool.ip(host)) for host in change.after.values())
    if change.playbook == plays.ROLES_PLAYBOOK and not is_kept:
        with row.timed("keeper_seconds"):
            row.play("keeper")  # the manual's HAProxy asks the keepers


def _has_saved_states(row: Row, host: str) -> bool:
    return "aether-" in row.bed.pool.exec(host, "ls", "/var/lib/aether-state/", check=False).stdout


def run_change(row: Row, name: str) -> None:
    finish(row, begin(row, name))


def run_killed(row: Row, name: str, seconds: float) -> None:
    change = begin(row, name)
    end = time.monotonic() + seconds
    code = row.play(change.playbook, *change.arguments, kill_when=lambda: time.monotonic() > end)
    if code > 0:
        raise RowFailed(f"{change.playbook} ended with {code} before it was killed")
    row.figures.update(change=name, killed_after=seconds if code else None)
    finish(row, change)
