# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every slip of slips.py with every command, and what follows if the operator does as told.

1. Two nodes with one id never run, and a refusal comes before anything is started or stopped.
2. The dry run has the verdict of the real run.
3. Each statement of a refusal is true, and it names a member that is the cause.
4. Doing what it says leads to a healthy cluster that matches the inventory, within three commands.
   No edit costs the cluster a member, and each option that a refusal offers helps.

On 1.0.0-rc4, the first three hold. Of the slips with names of hosts and of interrupted commands,
only a sample runs without the mark ``slow``. AETHER_SLIPS_SEED chooses another one.
"""

from __future__ import annotations

import os
import random
import re
from contextlib import closing
from functools import partial

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from support.plays.machines import AprilMachines, Rc4Machines, refusal_of
from support.plays.operators import IDS, Operator
from support.plays.slips import BY_HOST, DEAD, INTERRUPTIONS, RUNS, SLIPS, Slip, new_address

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_retries")]

MOST_COMMANDS = 3
HOST_NAME = re.compile(r"\bhost\d")
# What a message can say of members -> whether that is true of one.
STATEMENTS = {
    rf"[Tt]he inventory lacks {IDS}": lambda plays, node: node not in plays.entries,
    rf"{IDS}:? (?:the member )?does not run(?! on)": lambda plays, node: not runs(plays, node),
    rf"{IDS}: neither the member nor its host": lambda plays, node: not runs(plays, node),
    rf"{IDS}:? (?:still runs|runs|is still connected)": lambda plays, node: runs(plays, node),
    rf"{IDS} (?:is|are) unreachable": lambda plays, node: host_of(plays, node).is_dead,
    rf"{IDS}: the inventory has a new host": lambda plays, node: not host_of(plays, node).id,
    rf"{IDS} is (?:new|in the inventory and not)": lambda plays, node: is_new(plays, node),
}
# These are about the command alone, or about all members.
WITHOUT_MEMBER = {"no_name", "no_cluster"}


def runs(plays, node):
    return node in plays.running_ids()


def is_new(plays, node):
    """After an interruption, a node may run that only some peer lists have."""
    if not (plays.interrupted and runs(plays, node)):
        return not runs(plays, node)
    lists = [machine.peers for machine in plays.machines.values() if machine.id]
    return any(all(not peer.startswith(f"{node}:") for peer in peers) for peers in lists)


def host_of(plays, node):
    return plays.machines[plays.entries[node].machine]


def codes_of(error):
    return {refusal["code"] for refusal in error.data.get("refusals", ())} or {error.kind}


def check_statements(plays, message):
    for pattern, is_true in STATEMENTS.items():
        for ids in re.findall(pattern, message):
            members = [node for node in ids.split(", ") if re.fullmatch(r"[nx]\d+|web", node)]
            assert all(is_true(plays, node) for node in members), f"False of {ids}: {message}"
    if "no healthy majority" in message:
        assert 2 * len(plays.running_ids()) <= len(plays.members), f"False: {message}"


def verdict(plays, command):
    """Run the command dry, and if that is refused, for real. Return the refusal, or None."""
    touched = list(plays.touched)
    dry = refusal_of(plays, command, dry=True)
    assert plays.touched == touched
    if dry is None:
        return None
    real = refusal_of(plays, command, dry=False)
    assert plays.touched == touched, f"The refusal comes too late: {real}"
    assert real is not None and codes_of(real) == codes_of(dry), f"Only the dry run says: {dry}"
    check_statements(plays, real.message)
    return real


def check_cause(plays, slip, refusal):
    causes = {*slip.concerned, *slip.down, *plays.entries.keys() - slip.members}
    causes |= set(map(slip.host_of, causes))
    is_named = causes.intersection(re.findall(r"\w+", refusal.message))
    assert is_named or codes_of(refusal) <= WITHOUT_MEMBER, f"No cause: {refusal.message}"


def check_options(plays, slip, command, refusal):
    """With the options that it offers, their refusals are gone, and no other takes their place."""
    offered = {
        each["code"]: each["option"]
        for each in refusal.data.get("refusals", ())
        if re.fullmatch(r"aether_allow_\w+", each["option"] or "")
        or (each["option"] == "aether_remove_dead" and slip.state == DEAD)
    }
    if not offered:
        return
    allowed = command + "".join(f" -e {option}=true" for option in offered.values())
    error = refusal_of(plays, allowed, dry=True)
    assert not error or codes_of(error) <= codes_of(refusal) - offered.keys(), error.message


class Table:
    """Makes each slip anew only after a command has changed the cluster."""

    def __init__(self, kind, folders, patches):
        self.kind = kind
        self.folders = folders
        self.patches = patches
        self.plays = None
        self.slip = None
        self.edited = None
        self.further_commands = {}

    def after(self, slip):
        if self.slip != slip:
            self.close()
            self.plays = self.kind(self.folders.mktemp("slip"), self.patches, slip.size)
            slip.make(self.plays)
            self.slip = slip
            self.edited = dict(self.plays.inventory), dict(self.plays.machines)
        inventory, machines = self.edited
        self.plays.inventory = dict(inventory)
        self.plays.outside = {}
        for name in self.plays.machines.keys() - machines.keys():
            del self.plays.machines[name]
        return self.plays

    def once(self, what, count_commands, most):
        """Count the commands that follow ``what``, unless a case has done so in this situation."""
        key = self.plays.situation(), what
        if key not in self.further_commands:
            self.further_commands[key] = count_commands()
        assert self.further_commands[key] <= most, f"Too many commands follow {what}."
        return self.further_commands[key]

    def carry_out(self, command):
        """Run a command that its dry run has accepted."""
        self.slip = None
        announces_error = "the playbook ends with an error" in self.plays.last_plan()
        error = refusal_of(self.plays, command, dry=False)
        assert bool(error) == announces_error, f"The real run of '{command}' says: {error}"

    def close(self):
        if self.plays:
            self.plays.close()


@pytest.fixture(scope="module")
def tables(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patches:
        patches.setattr(plan_info, "PATIENCE", 0.1)
        april = Table(AprilMachines, tmp_path_factory, patches)
        with closing(april):
            yield april, Table(Rc4Machines, tmp_path_factory, patches)


def commands_until_healthy(table, slip, operator, command, left):
    """Run the command, and follow each advice. Return how many commands have followed it."""
    plays = table.plays
    assert left >= 0, f"'{command}' is one command too many."
    running = plays.running_ids()
    counted = 1
    if command == "status":
        status = plays.status()
        if not status["attention"]:
            assert status["complete"] and running == sorted(plays.entries)
            return 0
        check_statements(plays, " ".join(entry["sentence"] for entry in status["attention"]))
        print(f"status: {status['attention']}")
        advised = operator.follow_findings(status["attention"], command)
    elif refusal := verdict(plays, command):
        print(f"{command}: {refusal.message}")
        if left == MOST_COMMANDS:
            check_cause(plays, slip, refusal)
            check_options(plays, slip, command, refusal)
        advised = operator.follow(refusal, command)
        # Until it has the ids of its members, a command is not complete.
        if codes_of(refusal) == {"no_name"} or _corrects_names(command, advised):
            counted = 0
    else:
        print(f"{command}: accepted")
        return commands_after_success(table, slip, operator, command, left)
    assert plays.running_ids() == running, "The advice has cost a member."
    follow = partial(commands_until_healthy, table, slip, operator, advised, left - counted)
    return counted + table.once((str(slip), advised), follow, left - counted)


def _corrects_names(command, advised):
    return bool(HOST_NAME.search(command)) and not HOST_NAME.search(advised)


def commands_after_success(table, slip, operator, command, left):
    def carry_out():
        table.carry_out(command)
        if removed := re.search(r"aether_remove=(\S+)", command):
            operator.take_out(removed[1].replace(",", ", "))  # as the last line says
        return commands_until_healthy(table, slip, operator, "status", left)

    return table.once(table.plays.planned(command), carry_out, left)


def sampled_slips():
    chance = random.Random(int(os.environ.get("AETHER_SLIPS_SEED", "1")))
    usual = [slip for slip in SLIPS if not slip.is_rare]
    return {*usual, *chance.sample(BY_HOST, 6), *chance.sample(INTERRUPTIONS, 2)}


def cases(slips, without=()):
    sample = sampled_slips()
    return [
        pytest.param(slip, command, marks=[] if slip in sample else [pytest.mark.slow])
        for slip in slips
        for command in slip.commands()
        if command not in without
    ]


def name_of(value):
    return str(value).replace(" -e aether_", " ")


@pytest.mark.parametrize(
    ("slip", "command"), cases([*SLIPS, *BY_HOST, *INTERRUPTIONS]), ids=name_of
)
def test_the_advice_leads_to_a_healthy_cluster(tables, slip, command):
    table = tables[0]
    plays = table.after(slip)
    commands_until_healthy(table, slip, Operator(plays, slip), command, MOST_COMMANDS)


# Rc4Machines has no disks for a deployment, ``status`` changes nothing, and Site runs a
# command to its end.
@pytest.mark.parametrize(
    ("slip", "command"), cases([*SLIPS, *BY_HOST], without=("deploy", "status")), ids=name_of
)
def test_a_slip_does_no_harm_on_rc4(tables, slip, command):
    table = tables[1]
    plays = table.after(slip)
    if refusal := verdict(plays, command):
        check_cause(plays, slip, refusal)
    else:
        table.carry_out(command)


def test_no_deployment_leaves_out_a_member_that_runs_on_its_previous_host(tables):
    plays = tables[0].after(Slip(5, new_address, 2, RUNS))
    assert "jar_disk" in codes_of(verdict(plays, "deploy"))
