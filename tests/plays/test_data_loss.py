# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A full restart of 1.0.0-rc4 loses entities only with a consent of its own."""

from __future__ import annotations

from lab_rc4 import Rc4Lab
from support.plays.overrides import check_on_sandbox_hosts

THREE = ["n1", "n2", "n3"]


def test_only_its_override_allows_the_loss_of_entities(tmp_path):
    lab = Rc4Lab("t-data", THREE, tmp_path, streams="entity:orders/2")
    with lab, lab.watched() as witness:
        lab.variables["aether_keeper"] = False
        lab.play("site")
        check_on_sandbox_hosts(lab, "aether_allow_data_loss", "full_restart", "data_loss")

        lab.more["ANSIBLE_PIPELINING"] = "false"  # as without an ansible.cfg
        lab.release_shop(THREE)
        with witness.excusing("full_restart"):
            restarted = lab.play("full_restart", given={"aether_allow_data_loss": True})
        assert "There is a downtime" in restarted.text and "orders" in restarted.text
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert lab.node_id("n3") == "n3-2"
