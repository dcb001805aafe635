# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two of three hosts are lost, and only the disk of the third still has the state."""

import pytest
from lab_rc4 import Rc4Lab

THREE = ["n1", "n2", "n3"]
RECOVERED = ["n3", "n4", "n5"]
LOST_IDS = {"n4": "n1", "n5": "n2"}


@pytest.fixture(params=["april", "rc4"])
def lab(request, tmp_path):
    with Rc4Lab(f"t-lost-{request.param}", [*THREE, "n4", "n5"], tmp_path, 0.2) as made:
        if request.param == "april":
            made.jar = made.april
            made.variables["aether_cluster_secret"] = ""
        made.play("site", THREE)
        made.release_shop(THREE)
        made.wait(lambda: made.has_saved("org.example:shop", "n3"), "the keeper to save the state")
        made.pool.kill("n1")
        made.pool.kill("n2")
        # The survivor of a lost majority forgets the state. On rc4 it also halts.
        action = "restart" if request.param == "april" else "stop"
        made.pool.exec("n3", "systemctl", action, "aether")
        yield made


def test_the_application_returns_although_most_hosts_are_new(lab):
    given = {"aether_confirm_dead": "n1,n2", "aether_yes": True}
    recovered = lab.play("recover", RECOVERED, given=given)
    assert "access issue" not in recovered.text
    assert "has newer state" not in recovered.text
    assert lab.serves(RECOVERED)
    assert "Needs attention" not in lab.play("status", RECOVERED).text


@pytest.mark.parametrize("lab", ["april"], indirect=True)
def test_new_hosts_may_take_the_lost_ids_as_status_advises(lab):
    assert "under the same node ids" in lab.play("status", THREE, ok=None).text
    lab.play("recover", RECOVERED, ids=LOST_IDS, given={"aether_yes": True})
    assert lab.serves(RECOVERED)


@pytest.mark.parametrize("lab", ["april"], indirect=True)
def test_site_says_how_to_restore_a_state_that_only_one_host_has(lab):
    lab.pool.exec("n3", "systemctl", "stop", "aether-keeper", "aether")
    formed = lab.play("site", RECOVERED, ids=LOST_IDS, ok=False)
    playbook, *options = formed.commands[0]
    assert not lab.has_state("n3")
    lab.play(playbook, RECOVERED, *options, ids=LOST_IDS)
    assert lab.serves(RECOVERED)
