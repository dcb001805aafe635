# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run that ends well leaves no note that a later one could take for its own."""

from __future__ import annotations

THREE = ["n1", "n2", "n3"]
NOTE = "/var/lib/aether/restart-since"


def test_a_restart_with_a_drain_leaves_no_note(lab):
    """Nor does it heed the note of a restart that was given up long ago."""
    lab.pool.exec("n2", "sh", "-c", "echo 2020-01-31T22:00:00Z > " + NOTE)
    before = lab.started("n2")
    drain = {"aether_drain": "always", "aether_make_room": True}
    result = lab.play("rolling_restart", THREE, "--limit", "n2", **drain)
    assert "pragmatica.aether.aether_roll : Drain the member: n2" in result.changes
    assert lab.started("n2") != before
    assert lab.pool.exec("n2", "test", "-e", NOTE, check=False).returncode == 1
    assert list(lab.folder.glob("state/*/drain-*")) == []
