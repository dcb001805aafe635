# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's play for a cluster that was installed by hand."""

from __future__ import annotations

import blog
import by_hand
import pytest
from example_shop import build_shop
from inventories import make_untidy
from lab import BLUEPRINT, Lab, slice_jar
from support.plays.overrides import check_on_sandbox_hosts

THREE = ["n1", "n2", "n3"]
LIBRARY = "org/example/money/2.0.0/money-2.0.0.jar"
TOPIC = '[messaging.orders]\ntopic_name = "orders"\n'


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("adopt")
    with Lab("t-adopt", THREE, folder, **blog.SWITCHES, artifacts="none") as made:
        made.routes = build_shop(folder, section="messaging.orders")
        made.topics = {"/checkout": ["cart"]}
        jars = {LIBRARY: slice_jar()}
        for name in ("cart", "checkout"):
            jar = folder / f"{name}-1.0.0.jar"
            jars[f"org/example/{name}/1.0.0/{jar.name}"] = jar.read_bytes()
        for host in THREE:
            by_hand.install(made, host, THREE, jars)
            by_hand.put(made, host, "/etc/aether/aether.toml", by_hand.TOML + TOPIC)
        by_hand.start(made, THREE)
        made.request("POST", "n1", "/api/blueprint", BLUEPRINT)
        made.wait(lambda: made.active("n1") == 5, "the slices to be active")
        make_untidy(made)
        made.variables = {"aether_jar": ""}
        yield made


def test_adopt(lab, play):
    unit = by_hand.read(lab, "n2", by_hand.UNIT % "aether")
    refused = lab.play("adopt", THREE, "-vv", ok=False)
    assert "[would_change]" in refused.text
    assert by_hand.PASSWORD not in refused.output
    assert refused.changes == []
    play.options = by_hand.paste(lab, refused.output)
    row = ("aether_adopt_accept", "adopt", "would_change")
    check_on_sandbox_hosts(lab, *row, *play.options, aether_heap="200m")
    with lab.witness() as witness:
        play.works(THREE)
    lab.judge(witness)
    assert all(lab.release(host) and lab.active(host) == 5 for host in THREE)
    environment = by_hand.environment(lab, "n2")
    assert environment["SHOP_MODE"] == "live now"
    assert environment["AETHER_APP_GREET_PASSWORD"] == by_hand.PASSWORD
    assert 'text = "Good day"' in by_hand.read(lab, "n2", "/etc/aether/aether.toml")
    lab.pool.exec("n2", "test", "-f", "/var/lib/aether/repository/" + LIBRARY)
    copy = "/var/backups/aether-before-adopt" + by_hand.UNIT % "aether"
    assert by_hand.read(lab, "n2", copy) == unit
