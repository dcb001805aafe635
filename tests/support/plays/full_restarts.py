# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs and judges full_restart on sandbox hosts."""

from __future__ import annotations

import json
import os
import shutil
import signal

from lab import ROOT

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
CART = "org.example:cart:1.0.0"
BLUEPRINT = str(ROOT / "tests" / "sandbox" / "blueprint.toml")


def states(lab):
    """The directory of saved states."""
    return lab.folder / "states"


def given(lab, **more):
    return dict(
        dict(
            aether_yes=True, aether_state_dir=str(states(lab)), aether_blueprint_files=[BLUEPRINT]
        ),
        **more,
    )


def whole(lab, host):
    """Everything that the cluster was given, as ``host`` shows it."""
    slices = lab.get(host, "/api/slices").get("slices", [])
    blueprints = [b["id"] for b in lab.get(host, "/api/blueprints").get("blueprints", [])]
    return {
        "blueprints": {
            i: sorted(
                (s["artifact"], s["instances"])
                for s in lab.get(host, "/api/blueprint/" + i)["slices"]
            )
            for i in blueprints
        },
        "counts": {s["artifact"]: (s["targetInstances"], s["minInstances"]) for s in slices},
        "thresholds": lab.get(host, "/api/thresholds"),
        "levels": lab.get(host, "/api/logging/levels"),
    }


def scaled(lab):
    """``lab``, with a slice that was scaled and a logging level; ``lab.was`` is what there is."""
    shutil.rmtree(states(lab), ignore_errors=True)
    lab.request("POST", "n1", "/api/scale", json.dumps({"artifact": CART, "instances": 3}))
    lab.request(
        "POST", "n1", "/api/logging/levels", json.dumps({"logger": "org.example", "level": "DEBUG"})
    )
    lab.wait(
        lambda: all(lab.active(h) == 6 and whole(lab, h) == whole(lab, "n1") for h in lab.members),
        "every member to have all of it",
    )
    lab.was = whole(lab, "n1")
    return lab


def back(lab, hosts=THREE):
    """Assert that only these members run, with everything active, and no file is left here."""
    assert not states(lab).exists()
    assert all(lab.runs(h) == (h in hosts) for h in FIVE)
    assert {h: whole(lab, h) for h in hosts} == {h: lab.was for h in hosts} and lab.lists(
        hosts
    ) == {h: list(hosts) for h in hosts}
    assert all(lab.active(h) == 6 for h in hosts)


def kill(process):
    os.killpg(process.pid, signal.SIGKILL)
