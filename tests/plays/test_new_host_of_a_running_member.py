# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member gets a new host while its node still runs, and the user does what the refusal says."""

import json
import re

from lab import Lab

THREE = ["n1", "n2", "n3"]
MOVED = ["n1", "n2", "n4"]


def test_site_starts_no_second_node_and_its_advice_moves_the_member(tmp_path):
    with Lab("t-move", [*THREE, "n4"], tmp_path, time_factor=0.2, formation="ok") as lab:
        lab.form(THREE)
        refusal = lab.play("site", MOVED, ok=False, ids={"n4": "n3"})
        assert "[still_alive]" in refusal.text
        assert refusal.changed == 0
        assert not lab.pool.exec("n4", "ls", "/opt").stdout

        # As in README, the ssh settings are variables of aether_nodes. The old host has none.
        name, address = re.search(r"add '(\S+): {ansible_host: (\S+)}'", refusal.text).groups()
        assert address == lab.ips["n3"]
        old_host = tmp_path / "old-host.json"
        old_host.write_text(json.dumps({"ungrouped": {"hosts": {name: {"ansible_host": address}}}}))
        playbook, *options = re.search(r" pragmatica\.aether\.(.*?) \[", refusal.text)[1].split()
        lab.play(playbook, MOVED, "-i", str(old_host), *options, ids={"n4": "n3"})
        assert lab.has_state("n4")
        assert not lab.runs("n3")
        assert "Needs attention" not in lab.play("status", MOVED, ids={"n4": "n3"}).text
