# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_slice_instances through the commands that a user types."""

import json

from blue_green import MANAGEMENT, BlueGreen, direction
from client import send
from example_shop import build_shop
from lab import Lab
from lab_rc4 import Rc4Lab
from role_examples import example_of

FIVE = ["n1", "n2", "n3", "n4", "n5"]
THREE = FIVE[:3]
VARIABLES = {"aether_slice_instances": "100%", "aether_yes": True, "aether_min_healthy_time": 1}
SHOP = ("-e", "aether_blueprint=shop.toml")
REMOVE = ("-e", "aether_remove=n5,n4")


def counts(answer):
    """The count of each slice, all of whose instances must be active."""
    slices = sorted(answer["slices"], key=lambda entry: entry["artifact"])
    for entry in slices:
        assert [i["state"] for i in entry["instances"]] == ["ACTIVE"] * entry["targetInstances"]
    return [entry["targetInstances"] for entry in slices]


def test_the_roles_raise_the_counts_and_a_removal_lowers_them(tmp_path):
    build_shop(tmp_path)
    (tmp_path / "own.yml").write_text(json.dumps(example_of("aether_roll")[:1]))
    with Lab("t-counts", FIVE, tmp_path, 0.2, formation="ok") as lab:
        lab.variables.update(VARIABLES, aether_graceful=True, aether_balancer_delay=0)
        refused = lab.play("deploy", FIVE, *SHOP, ok=False, aether_slice_instances="120%")
        assert "from 1% to 100%" in refused.text and not refused.changed
        lab.play("site")
        lab.play("deploy", FIVE, *SHOP, aether_slice_instances=4)
        assert counts(lab.get("n1", "/api/slices")) == [4, 4]
        lab.play("scale_slices", FIVE, "-e", "aether_slice_instances=60%")
        assert "3 -> 5" in lab.play("status").text
        assert "3 -> 5" in lab.play("site", FIVE, "--check").text
        assert counts(lab.get("n1", "/api/slices")) == [3, 3]
        lab.play(str(tmp_path / "own"))
        assert counts(lab.get("n1", "/api/slices")) == [5, 5]
        given = {"aether_remove": "n5,n4"}
        assert lab.play_until("remove_node", FIVE, "Making room", lab.interrupt, given=given).code
        lab.play("remove_node", FIVE, *REMOVE)
        assert counts(lab.get("n1", "/api/slices")) == [3, 3]


def test_on_rc4_the_counts_follow_the_members(tmp_path):
    with Rc4Lab("t-counts", FIVE, tmp_path) as lab:
        lab.variables.update(VARIABLES, aether_keeper=False)
        lab.play("site", THREE)
        lab.release_shop(THREE)
        lab.play("add_node")
        assert counts(lab.get("n1", "/api/v1/slices")) == [5]
        lab.play("deploy", FIVE, *SHOP)
        assert counts(lab.get("n1", "/api/v1/slices")) == [5]
        lab.play("remove_node", FIVE, *REMOVE)
        assert counts(lab.get("n1", "/api/v1/slices")) == [3]


def test_a_switchover_fits_the_counts_to_its_target(tmp_path):
    build_shop(tmp_path)
    hook = tmp_path / "hook.yml"
    hook.write_text("- ansible.builtin.debug: {var: aether_member}\n")
    lab = Lab("t-counts", FIVE, tmp_path, 0.2, formation="ok")
    with lab, BlueGreen(lab, FIVE, THREE) as pair:
        lab.variables.update(VARIABLES, aether_observe_seconds=0, aether_check_path="/cart")
        lab.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))
        lab.play("site", FIVE, "-e", "aether_group=blue")
        lab.play("deploy", FIVE, "-e", "aether_group=blue", *SHOP)
        for side, size in (("green", 3), ("blue", 5)):
            result = lab.play("switchover", FIVE, *direction(side))
            assert f"gets {size} instances on {side}" in result.text
            answer = send(pair.addresses(side, MANAGEMENT)[0], "GET", "/api/slices")
            assert counts(json.loads(answer.text)) == [size, size]
