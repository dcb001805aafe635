# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""change: grow a cluster from 3 to 5, restart the 5, and shrink it to 3, by the plays and by a bare script.

Simulated nodes at the product's real speed, with the same start times in every run. The script does the same steps in the same order over ssh and curl and checks nothing
beforehand. Each side adds hosts that have nothing yet. Seconds are those of the whole command.
"""

from __future__ import annotations

import statistics
import tempfile
from pathlib import Path

import byhand
from lab import ROOT, Lab
from task_times import play_seconds
from unchanged import use_checkout

ROUNDS = 2
OLD = ["n1", "n2", "n3"]
# The orders of the plan (docs/product.md 2), where n1 leads.
GROW = "restart=n1 join={0} restart=n2 restart=n3 join={1}"
ROLL = "restart=n2 restart=n3 restart={0} restart={1} restart=n1"
SHRINK = "restart=n2 stop={1} restart=n3 stop={0} restart=n1"


def measure(say, profile: bool = False, against: Path | None = None) -> dict:
    """``against``: a checkout whose playbooks take the place of the script."""
    plays, others = [], []
    other = "other" if against else "script"
    hosts = OLD + ["n%d" % n for n in range(4, 4 + 4 * ROUNDS)]
    with tempfile.TemporaryDirectory() as folder, Lab("bench-change", hosts, Path(folder), seed=1) as lab:
        lab.form(OLD)
        for number in range(ROUNDS):
            new = hosts[3 + 4 * number:][:4]
            say(f"round {number + 1} of {ROUNDS}: the plays")
            use_checkout(lab, ROOT)
            plays.append(by_plays(lab, new[:2], profile))
            say(f"round {number + 1} of {ROUNDS}: {against or 'the script'}")
            if against:
                use_checkout(lab, against)
                others.append(by_plays(lab, new[2:], profile))
            else:
                others.append(by_script(lab, new[2:]))
    figures = {}
    for what in ("grow", "roll", "shrink"):
        ours, theirs = (statistics.median(m[what] for m in measured) for measured in (plays, others))
        figures.update({what + "_seconds": round(ours, 1), f"{what}_{other}_seconds": round(theirs, 1), what + "_ratio": round(ours / theirs, 2)})
    return dict(figures, conditions={"rounds": ROUNDS, "time_factor": 1.0, "node": "simulated"})


def by_plays(lab: Lab, new, profile: bool) -> dict:
    five = OLD + new
    return {
        "grow": play_seconds(lab, "add_node", five, profile, **byhand.LOGIN),
        "roll": play_seconds(lab, "rolling_restart", five, profile, aether_drain="never", **byhand.LOGIN),
        "shrink": play_seconds(lab, "remove_node", five, profile, given={"aether_remove": ",".join(new), "aether_yes": True}, aether_drain="never", **byhand.LOGIN),
    }


def by_script(lab: Lab, new) -> dict:
    return {
        "grow": byhand.seconds(lab, OLD + new, *GROW.format(*new).split()),
        "roll": byhand.seconds(lab, OLD + new, *ROLL.format(*new).split()),
        "shrink": byhand.seconds(lab, OLD, *SHRINK.format(*new).split()),
    }
