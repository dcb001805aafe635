# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The shortest way through the plays on 1.0.0-rc4. tests/faults has the long ones."""

from __future__ import annotations

from lab_rc4 import Rc4Lab
from support.plays.overrides import check_on_sandbox_hosts

THREE = ["n1", "n2", "n3"]


def test_a_cluster_forms_and_forms_anew_with_its_application(tmp_path):
    with Rc4Lab("t-rc4", THREE, tmp_path) as lab, lab.watched() as witness:
        lab.variables["aether_keeper"] = False
        lab.play("site")
        row = ("aether_repeated_replacements", "rolling_restart", "one_replacement")
        check_on_sandbox_hosts(lab, *row, aether_heap="200m")
        lab.more["ANSIBLE_PIPELINING"] = "false"  # as without an ansible.cfg
        lab.release_shop(THREE)
        with witness.excusing("full_restart"):
            assert "There is a downtime" in lab.play("full_restart").text
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert lab.node_id("n3") == "n3-2"
        refused = lab.pool.exec("n3", "systemctl", "restart", "aether", check=False)
        assert refused.returncode and not lab.runs("n3") and not lab.enabled("n3")
