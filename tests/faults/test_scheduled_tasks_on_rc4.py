# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scheduled tasks run only on the side of a switchover that has the traffic."""

import json

from blue_green import MANAGEMENT, BlueGreen, direction
from client import send
from lab_rc4 import CART, ROUTE, SHOP, Rc4Lab
from support.files.scheduled_tasks import MANIFEST, TASKS
from support.files.slice_jars import slice_jar

THREE = ["n1", "n2", "n3"]


def paused(pair):
    """List the paused tasks of each side."""
    found = {}
    for side in pair.hosts:
        answer = send(pair.addresses(side, MANAGEMENT)[0], "GET", TASKS)
        found[side] = [t["method"] for t in json.loads(answer.text)["tasks"] if t["paused"]]
    return found


def test_the_standby_is_paused_and_a_pause_by_hand_moves_with_the_traffic(tmp_path):
    hook = tmp_path / "hook.yml"
    hook.write_text("[{ansible.builtin.debug: {msg: moved}}]")
    keep = ("-e", "aether_keep_source=true")
    with Rc4Lab("t-rc4-tasks", THREE, tmp_path) as lab, BlueGreen(lab, THREE, THREE) as pair:
        lab.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))
        lab.variables.update(aether_observe_seconds=1, aether_balancer_delay=0)
        (tmp_path / "shop.toml").write_text(SHOP % (CART, 3))
        routes = [("GET", ROUTE, "public")]
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=routes, more=MANIFEST)
        lab.play("site", None, "-e", "aether_group=blue")
        lab.play("deploy", None, "-e", "aether_group=blue", "-e", "aether_blueprint=shop.toml")
        blue = pair.addresses("blue", MANAGEMENT)[0]
        assert send(blue, "POST", f"{TASKS}/pause/jobs/{CART}/bill").is_success

        lab.play("switchover", None, *direction("green"), *keep)
        assert paused(pair) == {"blue": ["bill", "sweep"], "green": ["bill"]}

        lab.play("switchover", None, *direction("blue"), *keep, "-e", "aether_rollback=true")
        assert paused(pair) == {"blue": ["bill"], "green": ["bill", "sweep"]}
