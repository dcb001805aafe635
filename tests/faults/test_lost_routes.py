# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plays on a cluster whose route tables another application has emptied."""

import json
import re

import pytest
from client import failure
from lab import Lab
from support.clusters.routed import artifact, blueprint

THREE = ["n1", "n2", "n3"]
TO_TWO = ("-e", f"aether_artifact={artifact('cart')}", "-e", "aether_instances=2")


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("routes")
    switches = {"formation": "ok", "routed": "org.example"}
    with Lab("t-routes", THREE, folder, time_factor=0.2, **switches) as made:
        made.play("site", THREE)
        made.apply(THREE, blueprint("shop", cart=2))
        made.apply(THREE, blueprint("blog", posts=3))
        made.wait(lambda: made.active("n1") == 5, "both applications")
        yield made


def failing(lab):
    return [host for host in THREE if failure(f"{lab.ips[host]}:8070", "GET", "/cart")]


@pytest.mark.fault("no playbook runs", "members lose the routes of a slice", play=1)
def test_verify_fails_and_site_repairs(lab):
    lab.request("DELETE", "n1", f"/api/blueprint/{artifact('blog')}")
    lab.wait(lambda: failing(lab), "a lost route")
    text = lab.play("verify", THREE, ok=False).text
    assert f"404 on {failing(lab)[0]} for GET /cart" in text and "[lost_routes]" in text
    assert "cart has 3 instances instead of 2" in lab.play("site", THREE).text
    assert not failing(lab)


@pytest.mark.fault("a scale-down", "it could cost routes; afterwards with aether_graceful")
def test_only_a_graceful_scaling_restarts_a_member(lab):
    starts = sum(map(lab.starts, THREE))
    text = lab.play("scale_slices", THREE, *TO_TWO, ok=False).text
    assert "[routes_at_risk]" in text and "-e aether_allow_lost_routes=true" in text
    assert sum(map(lab.starts, THREE)) == starts

    (lab.folder / "hook.yml").write_text(json.dumps([{"debug": {"msg": "{{ aether_hook }} it"}}]))
    graceful = {"aether_graceful": True, "aether_balancer_delay": 1}
    result = lab.play("scale_slices", THREE, *TO_TWO, aether_after_member="hook.yml", **graceful)
    assert "restarts first" in result.text and "after it" in result.text
    assert sum(map(lab.starts, THREE)) > starts
    assert lab.active("n1") == 2 and not failing(lab)


def test_a_member_that_only_a_restart_helps_leaves_the_balancer_first(lab):
    for host in THREE:
        lab.switch_now(host, lost_activations=1)
    to_three = {"artifact": artifact("cart"), "instances": 3}
    lab.request("POST", "n1", "/api/scale", json.dumps(to_three))
    lab.wait(lambda: "LOADED" in lab.request("GET", "n1", "/api/slices"), "a lost activation")
    for host in THREE:
        lab.switch_now(host, lost_activations=0)
    text = lab.play("site", THREE, aether_graceful=True, aether_balancer_delay=1).text
    restart = text.partition("Only a restart helps")[2]
    assert re.search(r"Take the member out of the load balancer\] \*+ changed", restart)
    assert lab.active("n1") == 3 and not failing(lab)


def test_a_scaling_that_fails_after_its_restart_fails_the_play(lab):
    lab.apply(THREE, blueprint("blog", posts=3))
    lab.wait(lambda: lab.active("n1") == 6, "both applications")
    lab.request("DELETE", "n1", f"/api/blueprint/{artifact('blog')}")
    lab.wait(lambda: lab.active("n1") == 3, "the removal")
    url = f"http://127.0.0.1:8080/api/blueprint/{artifact('shop')}"
    hook = [{"uri": {"url": url, "method": "DELETE"}}]
    (lab.folder / "remove.yml").write_text(json.dumps(hook))
    graceful = {"aether_graceful": True, "aether_balancer_delay": 1}
    result = lab.play(
        "scale_slices", THREE, *TO_TWO, ok=False, aether_after_member="remove.yml", **graceful
    )
    assert "restarts first" in result.text
    assert "Fail if the last attempt has failed" in result.text
