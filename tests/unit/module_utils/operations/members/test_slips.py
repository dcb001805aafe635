# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every slip of slips.py with every command.

1. Two nodes with one id never run, and a refusal comes before anything is started or stopped.
2. The dry run has the verdict of the real run.
3. Each statement of a refusal is true, and it names a member that is the cause.
4. Each option that a refusal offers helps.

Only a sample runs without the mark ``slow``. AETHER_SLIPS_SEED chooses another one.
"""

from __future__ import annotations

import os
import random
import re

import pytest
from support.plays.machines import Machines, refusal_of
from support.plays.slips import BY_HOST, DEAD, INTERRUPTIONS, SLIPS

pytestmark = pytest.mark.lengthy

SAMPLE = 4
IDS = r"(\w+(?:, \w+)*)"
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
    """After an interruption, a node may run that has no seat yet."""
    return bool(plays.interrupted) or not runs(plays, node)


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
        assert not any(node.can_write() for node in plays.world.running.values()), message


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


def cases():
    slips = [*SLIPS, *BY_HOST, *INTERRUPTIONS]
    sample = random.Random(int(os.environ.get("AETHER_SLIPS_SEED", "1"))).sample(slips, SAMPLE)
    return [pytest.param(slip, marks=[] if slip in sample else pytest.mark.slow) for slip in slips]


@pytest.mark.parametrize("slip", cases(), ids=str)
def test_a_slip_does_no_harm(slip):
    plays = None
    for command in slip.commands():
        print(command)
        if plays is None:
            plays = Machines(slip.size)
            slip.make(plays)
        if refusal := verdict(plays, command):
            check_cause(plays, slip, refusal)
            check_options(plays, slip, command, refusal)
            continue
        announces_error = "the playbook ends with an error" in plays.last_plan()
        error = refusal_of(plays, command, dry=False)
        assert not error or announces_error, f"The real run of '{command}' says: {error}"
        plays = None  # the command has changed the cluster
