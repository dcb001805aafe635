# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster that the collection 0.15.0 has formed on rc4. That version comes from the history."""

from __future__ import annotations

import pytest
from lab import THREE, Lab
from support.plays.former_release import former_release

VERSION_0_15_0 = "22aefdef"


@pytest.mark.slow
def test_one_full_restart_converts_it(tmp_path):
    with Lab("previous", THREE, tmp_path) as lab:
        today = lab.settings
        lab.settings = {**today, **former_release(tmp_path / "previous", VERSION_0_15_0)}
        lab.play("site")
        lab.deploy_shop()
        before = [lab.shell(host, "pgrep java") for host in THREE]

        lab.settings = today
        status = lab.play("status")
        assert "3 of 3 healthy" in status.text, status.tail()
        assert ["full_restart"] in status.commands
        refused = lab.play("rolling_restart", ok=False)
        assert "[no_adapter]" in refused.text and "full_restart" in refused.text, refused.tail()
        assert [lab.shell(host, "pgrep java") for host in THREE] == before

        lab.play("full_restart")
        assert lab.serves()
        assert "Needs attention" not in lab.play("status").text
        previous = lab.node_id("n3")
        lab.crash("n3")
        lab.wait_for_successor("n3", previous)
