# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One of three hosts is lost, and a fresh host takes its id, with the settings of README."""

import pytest
from client import Requests
from lab import Lab
from support.files.slice_jars import slice_jar

THREE = ["n1", "n2", "n3"]
FACTOR = 0.2
CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
README = {"aether_keeper": True, "aether_graceful": True, "aether_slice_instances": "80%"}
# It takes longer than the members need to cut a new node off.
SLOW_HOOK = """
- name: Note the call
  ansible.builtin.shell: echo {{ aether_hook }} {{ aether_action }} >> /hooks && sleep 20
"""


@pytest.fixture
def shop(tmp_path):
    with Lab("t-moved", [*THREE, "n9"], tmp_path, time_factor=FACTOR, formation="ok") as lab:
        lab.variables = dict(README)
        (tmp_path / "shop.toml").write_text(SHOP)
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "public")])
        lab.play("site", THREE)
        lab.play("deploy", THREE, "-e", "aether_blueprint=shop.toml")
        yield lab


def replace(lab, dead):
    """Replace it behind HAProxy, and return what the playbook has printed."""
    places = {node: "n9" if node == dead else node for node in THREE}
    hosts = list(places.values())
    given = {"aether_replace": dead, "aether_confirm_dead": dead}
    lab.pool.kill(dead)
    servers = [f"{lab.ips[host]}:8070" for host in lab.hosts]
    with Requests(servers, "/cart") as requests, lab.witness(places, baseline=THREE) as witness:
        result = lab.play("replace_node", hosts, ids={"n9": dead}, given=given)
    lab.judge(witness)
    assert all(lab.seen(host) == set(THREE) and lab.active(host) == 3 for host in hosts)
    assert lab.ips["n9"] in {each.answer.server for each in requests.served}
    before_last_restart, last_restart, _rest = result.text.partition("step 5 of 5: restart")
    assert last_restart and f"{dead} is in the load balancer" in before_last_restart
    return result.text


@pytest.mark.parametrize(("dead", "urgent"), [("n1", "n2"), ("n2", "n3"), ("n3", "n2")])
def test_a_member_of_three_is_replaced_at_a_new_address(shop, dead, urgent):
    assert f"{urgent} restarts at once, without a drain" in replace(shop, dead)


def test_slow_hooks_and_drains_do_not_get_the_new_node_cut_off(shop):
    hook = shop.folder / "hook.yml"
    hook.write_text(SLOW_HOOK)
    shop.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))
    shop.variables.update(aether_drain="always")
    replace(shop, "n2")
    for host, action in (("n1", "restart"), ("n3", "restart"), ("n9", "start")):
        calls = shop.pool.exec(host, "cat", "/hooks").stdout.splitlines()
        assert calls == [f"before {action}", f"after {action}"]
