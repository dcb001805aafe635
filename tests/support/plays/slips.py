# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The slips that people make with an inventory, and the commands that they type afterwards."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from support.plays.machines import Entry

RUNS, STOPPED, DEAD = "runs", "stopped", "dead"
WITHOUT_NAMES = ("site", "rolling_restart", "upgrade", "add_node")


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


def other_new_host(plays, _concerned):
    """The second of two hosts that were added gives way to a third."""
    del plays.inventory["n5"]
    added(plays, ["n5"])


def lost_new_host(plays, concerned):
    """The same, because that host has died."""
    if plays.runs("n5"):
        plays.stop("n5", dies=True)
    plays.machines["n5"].is_dead = True
    other_new_host(plays, concerned)


@dataclass(frozen=True)
class Slip:
    """``edit`` concerns the last ``count`` members, whose nodes are in ``state``.

    No node runs on a host that is added. There ``state`` is that of the last member.
    ``by_host``: no host is named like its member, and the commands have the names of the hosts.
    """

    size: int
    edit: Callable
    count: int
    state: str
    by_host: bool = False

    def __str__(self):
        name = f"{self.size}-{self.edit.__name__}{self.count}-{self.state}"
        return f"{name}-by_host" if self.by_host else name

    def host_of(self, member):
        return member.replace("n", "host") if self.by_host else member

    @property
    def members(self):
        return [f"n{number}" for number in range(1, self.size + 1)]

    @property
    def concerned(self):
        return self.members[-self.count :]

    @property
    def down(self):
        if self.state == RUNS:
            return []
        return self.concerned[-1:] if self.edit is added else self.concerned

    def make(self, plays):
        if self.down:
            plays.stop(*self.down, dies=self.state == DEAD)
        self.edit(plays, self.concerned)
        plays.inventory = {self.host_of(name): entry for name, entry in plays.inventory.items()}

    def commands(self):
        """Each playbook, with and without the options that a hurried reader would add.

        A missing name is refused whatever the edit is.
        """
        names = [self.host_of(member) for member in self.concerned]
        ids = ",".join(names)
        remove = f"remove_node -e aether_remove={ids}"
        replace = f"replace_node -e aether_replace={names[-1]}"
        naming = [
            *(remove, f"{remove} -e aether_remove_dead=true"),
            *(replace, f"{replace} -e aether_confirm_dead={ids}"),
        ]
        if self.by_host:
            return naming
        without_names = ("remove_node", "replace_node") if self.edit is unchanged else ()
        return [*without_names, *WITHOUT_NAMES, *naming]


@dataclass(frozen=True)
class Interruption(Slip):
    """After the edit, the command ``earlier`` has made so many ``steps``, and has then ended.

    ``then``: a further edit, which gives that command other members.
    """

    earlier: str = ""
    steps: int = 0
    then: Callable = unchanged

    def __str__(self):
        return f"{self.size}-{self.earlier.split()[0]}-{self.steps}_steps-{self.then.__name__}"

    @property
    def down(self):
        return [*self.members, "n5"]  # any of them may be the cause of a refusal

    def make(self, plays):
        if self.state == DEAD:
            plays.stop(*self.concerned, dies=True)
        self.edit(plays, self.concerned)
        plays.interrupt(self.earlier, self.steps)
        self.then(plays, self.concerned)

    def commands(self):
        if self.then is not unchanged:
            return [self.earlier]
        last_two = f"remove_node -e aether_remove={','.join(sorted(self.members)[-2:])}"
        others = [
            "remove_node -e aether_remove=n2,n3",
            "replace_node -e aether_replace=n2 -e aether_confirm_dead=n2",
        ]
        return list(dict.fromkeys([self.earlier, *WITHOUT_NAMES, last_two, *others]))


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
BY_HOST = [replace(slip, by_host=True) for slip in SLIPS]
# Each with the number of steps that its plan has.
CHANGES = [
    Interruption(3, added, 2, RUNS, earlier="add_node", steps=2),
    Interruption(3, added, 2, RUNS, earlier="add_node", steps=2, then=other_new_host),
    Interruption(3, added, 2, RUNS, earlier="add_node", steps=2, then=lost_new_host),
    Interruption(5, unchanged, 2, RUNS, earlier="remove_node -e aether_remove=n4,n5", steps=2),
    Interruption(3, unchanged, 1, RUNS, earlier="rolling_restart", steps=3),
    Interruption(3, unchanged, 1, RUNS, earlier="upgrade", steps=3),
    Interruption(
        3,
        new_address,
        1,
        DEAD,
        earlier="replace_node -e aether_replace=n3 -e aether_confirm_dead=n3",
        steps=1,
    ),
]
INTERRUPTIONS = [
    replace(change, steps=done) for change in CHANGES for done in range(1, change.steps + 1)
]
