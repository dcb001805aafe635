# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The examples of aether_node that need systemd, with the request log."""

import re

from lab import Lab, examples_of

THREE = ["n1", "n2", "n3"]


def test_the_examples_restart_stop_and_start_a_member(tmp_path):
    restart, stop, start = [task for task in examples_of("aether_node") if task.get("become")]
    with Lab("t-nodeex", THREE, tmp_path) as lab:
        lab.variables["aether_keeper"] = False
        lab.play("site")
        result = lab.play(lab.play_of([restart, stop], "aether_nodes"), THREE, "-vvv")
        assert "changed: [n2]" in result.text
        assert re.search(r"<n1> GET /api/status 200 \(\d+ times, ", result.text)
        assert [lab.runs(host) for host in THREE] == [True, True, False]
        lab.play(lab.play_of([start], "aether_nodes"))
        assert lab.runs("n3")
