# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two of three hosts are lost, and only the disk of the third still has the state."""

import pytest
from lab_rc4 import Rc4Lab

THREE = ["n1", "n2", "n3"]
RECOVERED = ["n3", "n4", "n5"]


def has_saved(lab, host):
    words = ("grep", "-rqs", "--include=state.json", "org.example:shop", "/var/lib/aether-state")
    return lab.pool.exec(host, *words, check=False).returncode == 0


@pytest.fixture(params=["april", "rc4"])
def lab(request, tmp_path):
    with Rc4Lab(f"t-lost-{request.param}", [*THREE, "n4", "n5"], tmp_path, 0.2) as made:
        if request.param == "april":
            made.jar = made.april
            made.variables["aether_cluster_secret"] = ""
        made.play("site", THREE)
        made.release_shop(THREE)
        made.wait(lambda: has_saved(made, "n3"), "the keeper to save the state")
        made.pool.kill("n1")
        made.pool.kill("n2")
        # The survivor of a lost majority forgets the state. On rc4 it also halts.
        action = "restart" if request.param == "april" else "stop"
        made.pool.exec("n3", "systemctl", action, "aether")
        yield made


def test_the_application_returns_although_most_hosts_are_new(lab):
    lab.play("recover", RECOVERED, given={"aether_confirm_dead": "n1,n2", "aether_yes": True})
    assert lab.serves(RECOVERED)
    assert "Needs attention" not in lab.play("status", RECOVERED).text
