# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The slips that people make with an inventory, and the commands that they type afterwards."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from support.plays.machines import Entry

RUNS, STOPPED, DEAD = "runs", "stopped", "dead"


def unchanged(plays, concerned):
    pass


def added(plays, concerned):
    for _member in concerned:
        name = plays.new_machine()
        plays.inventory[name] = Entry(name, name)


def deleted(plays, concerned):
    for name in concerned:
        del plays.inventory[name]


def new_address(plays, concerned):
    for name in concerned:
        plays.inventory[name] = Entry(plays.new_machine(), name)


def new_name_and_address(plays, concerned):
    deleted(plays, concerned)
    added(plays, concerned)


def swapped(plays, concerned):
    one, other = concerned
    plays.inventory.update({one: Entry(other, one), other: Entry(one, other)})


def renamed(plays, concerned):
    deleted(plays, concerned)
    plays.inventory["web"] = Entry(concerned[0], "web")


def new_id(plays, concerned):
    plays.inventory[concerned[0]] = Entry(concerned[0], "x1")


@dataclass(frozen=True)
class Slip:
    """``edit`` concerns the last ``count`` members, whose nodes are in ``state``.

    No node runs on a host that is added. There ``state`` is that of the last member.
    """

    size: int
    edit: Callable
    count: int
    state: str

    def __str__(self):
        return f"{self.size}-{self.edit.__name__}{self.count}-{self.state}"

    @property
    def members(self):
        return [f"n{number}" for number in range(1, self.size + 1)]

    @property
    def concerned(self):
        return self.members[-self.count :]

    @property
    def is_rare(self):
        """Whether it combines two edits in a cluster of five."""
        is_double = (self.edit, self.count) in ((new_address, 2), (new_name_and_address, 1))
        return is_double and self.size > 3

    @property
    def down(self):
        if self.state == RUNS:
            return []
        return self.concerned[-1:] if self.edit is added else self.concerned

    def make(self, plays):
        if self.down:
            plays.stop(*self.down, dies=self.state == DEAD)
        self.edit(plays, self.concerned)

    def commands(self):
        """Each playbook, with and without the options that a hurried reader would add.

        A missing name is refused whatever the edit is. Only a change by one member is even.
        """
        ids = ",".join(self.concerned)
        remove = f"remove_node -e aether_remove={ids}"
        replace = f"replace_node -e aether_replace={self.concerned[-1]}"
        without_names = ("remove_node", "replace_node") if self.edit is unchanged else ()
        allowing_even = [
            "add_node -e aether_allow_even=true",
            f"{remove} -e aether_remove_dead=true -e aether_allow_even=true",
        ]
        return [
            *without_names,
            *(allowing_even if self.count == 1 else ()),
            *("status", "site", "deploy", "rolling_restart", "upgrade", "add_node"),
            *(remove, f"{remove} -e aether_remove_dead=true"),
            *(replace, f"{replace} -e aether_confirm_dead={ids}"),
        ]


EDITS = [
    *((edit, count) for edit in (unchanged, added, deleted, new_address) for count in (1, 2)),
    *((edit, 1) for edit in (new_name_and_address, renamed, new_id)),
    (swapped, 2),
]
SLIPS = [
    Slip(size, edit, count, state)
    for size in (3, 5)
    for edit, count in EDITS
    for state in (RUNS, STOPPED, DEAD)
]
