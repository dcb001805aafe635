# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Random sequences of plays, reboots, kills and cuts, each with answers of its own to
the open questions. AETHER_SEQUENCES=1000 sets their number.
"""

import os
import random
import re
from contextlib import suppress

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from support.plays.rc4_plays import Killed, Site

SEQUENCES = int(os.environ.get("AETHER_SEQUENCES", "4"))
EVENTS = 8
# How often the answer is yes.
QUESTIONS = {
    "remembers_dead": 0.7,
    "leader_in_lifecycle": 0.5,
    "open_without_app_port": 0.5,
    "blank_role_is_core": 0.3,
    "keeps_surplus": 0.5,
}
PLAYS = ["start", "start", "start", "restart", "restart", "resize", "upgrade", "full_restart"]


def fault(site, chance):
    kind = chance.choice(["reboot", "reboot", "reboot", "reboots", "cut", "cut", "heal", "heal"])
    some = chance.sample(site.names, chance.randint(1, len(site.names)))
    if kind == "heal":
        site.world.heal()
    elif kind == "cut":
        site.cut(*chance.choice([some, [some], some[:1]]))
    else:
        end = chance.choice([site.reboot, site.crash, site.shut_down])
        end(*(some if kind == "reboots" else some[:1]))


def play(site, chance):
    """It may be killed, and meet a fault. An operator repeats a change of the inventory."""
    change, options = chance.choice(PLAYS), {}
    if change == "upgrade":
        site.release = "%012x" % chance.getrandbits(48)
    if change == "resize" and len(site.names) == 3:
        change, site.names = "add", [*site.names, "n4", "n5"]
    elif change == "resize":
        change, options = "remove", {"remove": ["n4", "n5"]}
    site.kill_in = chance.randrange(40) if chance.random() < 0.4 else None
    if chance.random() < 0.3:
        site.on_pause = lambda: chance.random() < 0.1 and fault(site, chance)
    try:
        with suppress(Killed):
            site.play(change, **options)
    except AetherError as error:
        assert error.message.rstrip().endswith((".", "]"))
    site.kill_in = site.on_pause = None


def follow_advice(site):
    """Runs site, and what its messages name."""
    named = []
    for _attempt in range(4):
        try:
            site.play("add" if "[grow]" in "".join(named[-1:]) else "start")
            return
        except AetherError as error:
            named.append(error.message)
            site.world.advance(60)
            if "[in_between]" in error.message:
                site.shut_down(*re.findall(r"n\d", error.message))
    raise AssertionError(named)


@pytest.mark.lengthy
@pytest.mark.parametrize("seed", range(SEQUENCES))
def test_no_id_twice_and_no_downtime_that_was_not_announced(seed):
    chance = random.Random(seed)
    answers = {name: chance.random() < share for name, share in QUESTIONS.items()}
    site = Site(chance.choice([3, 3, 5]), seed, stride=12, **answers)
    site.play()
    for _event in range(EVENTS):
        chance.choice([fault, play])(site, chance)
        site.world.advance(chance.choice([0, 0, 2, 10, 40, 700]))
    site.world.heal()
    follow_advice(site)
    assert site.is_whole()
    site.world.advance(1000)
    assert site.is_whole() and site.world.witness.complaints() == []
