# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which instances serve in each step of add_node, behind the manual's HAProxy."""

import contextlib
import re
from collections import defaultdict

import pytest
from client import Repeated, Requests
from lab import Lab
from support.files.slice_jars import slice_jar

FIVE = ["n1", "n2", "n3", "n4", "n5"]
RESTARTS = ["restart n1", "restart n2", "restart n3"]
CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
LATEST = 12  # requests, which reach every member that the balancer uses


class Steps(Repeated):
    """Samples the members with an instance, and those with traffic, by the number of the step."""

    def __init__(self, lab, requests):
        super().__init__(FIVE, every=0.2)
        self.lab = lab
        self.requests = requests
        self.log = lab.folder / "steps.log"
        self.log.touch()
        self.loaded = defaultdict(list)
        self.in_balancer = defaultdict(list)

    def once(self):
        step = self.log.read_text().count("Starting step ")
        servers = {each.answer.server for each in self.requests.served[-LATEST:]}
        self.in_balancer[step].append({host for host in FIVE if self.lab.ips[host] in servers})
        self.loaded[step].append(set(filter(self.has_instance, FIVE)))

    def has_instance(self, host):
        with contextlib.suppress(OSError, ValueError):
            return CART in self.lab.get(host, "/api/node/slices").get("slices", [])
        return False

    def serving_after(self, step):
        return self.loaded[step + 1][0] & self.in_balancer[step + 1][0]


@pytest.fixture
def lab(tmp_path):
    """Three members with README's settings, which all run the cart."""
    with Lab("t-growing", FIVE, tmp_path, time_factor=0.2, formation="ok") as made:
        made.variables = {"aether_keeper": True, "aether_graceful": True}
        made.variables["aether_slice_instances"] = "80%"
        (tmp_path / "shop.toml").write_text(SHOP)
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "public")])
        made.play("site", FIVE[:3])
        made.play("deploy", FIVE[:3], "-e", "aether_blueprint=shop.toml")
        yield made


def order_of(output):
    return re.findall(r"Starting step \d of \d: (\w+ \w+)", output)


def test_no_step_lacks_an_instance(lab):
    assert "n4 starts first" in lab.play("add_node", FIVE, "--check").text
    members = [f"{lab.ips[host]}:8070" for host in FIVE]
    with Requests(members, "/cart", rate=24) as requests, Steps(lab, requests) as steps:
        lab.more["ANSIBLE_LOG_PATH"] = str(steps.log)
        output = lab.play("add_node", FIVE).text
    assert order_of(output) == ["start n4", *RESTARTS[:2], "start n5", RESTARTS[2], "restart n4"]
    assert [len(steps.serving_after(step)) for step in (1, 2, 3, 4, 5)] == [3, 3, 3, 4, 4]
    assert [min(map(len, steps.loaded[step])) for step in range(1, 7)] == [3, 3, 3, 3, 4, 4]
    assert "n4" in steps.in_balancer[2][0]
    assert "n5" in steps.in_balancer[5][0]
    assert requests.failures == []


def test_a_first_node_that_is_out_of_sync_joins_after_the_leaders_restart(lab):
    lab.switch("n4", out_of_sync_starts=1)
    without_n5 = [f"{lab.ips[host]}:8070" for host in FIVE[:4]]
    with Requests(without_n5, "/cart") as requests:
        output = lab.play("add_node", FIVE).text
    assert "n4 cannot join before the members restart." in output
    assert order_of(output) == ["start n4", RESTARTS[0], "start n4", *RESTARTS[1:], "start n5"]
    assert "No load balancer checks n5" in output
    assert "5 of 5 healthy" in output
    assert requests.failures == []
