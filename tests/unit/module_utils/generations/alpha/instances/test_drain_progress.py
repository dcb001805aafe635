# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a drain counts as stuck, with the times of real nodes."""

import time
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance, View
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    drain_progress,
)

THREE = ["n1", "n2", "n3"]


@pytest.mark.parametrize(("stale", "has_room"), [("a", True), ("abc", True), ("a", False)])
def test_a_drain_is_not_stuck_while_the_leader_moves_stale_entries(monkeypatch, stale, has_room):
    """Each slice gets its replacement on n3 at once, and leaves n2 after 3.5 of its 5 seconds."""

    def leaders_view():
        entries = []
        for number, name in enumerate([*stale, "real"]):
            moving_for = time.monotonic() - began - 5 * number if has_room else 0
            hosts = {"n1": True, "n2": moving_for < 3.5, "n3": moving_for >= 0}
            entries += [Instance(name, host, "ACTIVE") for host in hosts if hosts[host]]
        return View(
            "n1",
            peers=frozenset(THREE),
            lifecycle={"n1": "ON_DUTY", "n2": "DRAINING", "n3": "ON_DUTY"},
            instances=tuple(entries),
            targets={entry.artifact: 2 for entry in entries},
        )

    def loaded(_progress):
        return frozenset(i.artifact for i in leaders_view().placed["real"] if i.node == "n2")

    began = time.monotonic()
    monkeypatch.setattr(drain_progress.BestEffort, "_loaded", loaded)
    progress = drain_progress.BestEffort(SimpleNamespace(leaders_view=leaders_view), "n2")
    while not progress.poll()[0]:
        time.sleep(0.2)
    assert progress.left == (set() if has_room else {"real"})
