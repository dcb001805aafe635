# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scaling and drains after a peak, a new version, or the removal of another application."""

from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import drain
from support.clusters import routed
from support.clusters.routed import artifact
from support.plays.simulated_plays import CART, April

pytestmark = pytest.mark.slow

AS_OF_MAVEN = routed.blueprint("shop", cart=3).replace("minAvailable = 1\n", "")
WITH_SECTIONS = AS_OF_MAVEN + '[deployment]\nstrategy = "rolling"\n'
five_members = pytest.mark.parametrize("april", [5], indirect=True)


@pytest.fixture
def april(request, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with closing(April(tmp_path, monkeypatch, getattr(request, "param", 3))) as plays:
        yield plays


def deploy(april, text):
    april.file.write_text(text)
    april.deploy(april.file)


def numbers(april):
    """The cart's instances, its minimum, and the count in its blueprint."""
    (shown,) = april.cluster.get("n1", "/api/slices")["slices"]
    (listed,) = april.cluster.get("n1", f"/api/blueprint/{artifact('shop')}")["slices"]
    return len(shown["instances"]), shown["minInstances"], listed["instances"]


@five_members
@pytest.mark.parametrize("text", [AS_OF_MAVEN, WITH_SECTIONS], ids=["maven", "sections"])
def test_after_a_peak_only_the_minimum_of_the_blueprint_refuses(april, text):
    deploy(april, text)
    april.cluster.autoscale_to("cart", 5)
    with pytest.raises(AetherError, match="the minimum of its blueprint is 2"):
        april.scale_slices(CART, 1)
    assert "its minimum 5 -> 2" in april.scale_slices(CART, 2)["msg"]
    assert numbers(april) == (2, 2, 2)
    assert not april.cluster.unreachable("cart")
    assert not april.scale_slices(CART, 2)["changed"]


@five_members
@pytest.mark.parametrize("counts_in_turn", [[4], [4, 2]])
def test_a_forgotten_minimum_becomes_the_requested_count(april, counts_in_turn):
    for count in counts_in_turn:
        april.cluster.autoscale_to("cart", count)
    april.scale_slices(CART, 1)
    assert numbers(april) == (1, 1, 1)


def test_a_drain_makes_room_after_a_peak(april):
    april.cluster.autoscale_to("cart", 3)
    april.task(drain, name="n2", make_room=True)
    assert april.cluster.hosts("cart") == ["n1", "n3"]
    april.task(drain, name="n2", state="active")
    assert april.cluster.hosts("cart") == ["n1", "n2", "n3"]


def test_the_file_of_a_new_version_scales_and_deletes_what_it_has_deployed(april):
    def version(number, count):
        return routed.blueprint("shop", number, cart=count).replace("shop:1.0.0", f"shop:{number}")

    april.put_jar(artifact("cart", "1.1.0"))
    deploy(april, version("1.1.0", 2))
    assert not april.task(blueprint, content=version("1.1.0", 2))["changed"]
    april.task(blueprint, content=version("1.1.0", 3))
    assert len(april.cluster.hosts("cart", "1.1.0")) == 3
    with pytest.raises(AetherError, match=r"\[swap\]"):
        april.task(blueprint, content=version("1.2.0", 3))
    with pytest.raises(AetherError, match=r"\[owned\]"):
        april.task(blueprint, content=routed.blueprint("other", "1.1.0", cart=2))
    assert not april.task(blueprint, content=version("1.2.0", 3), state="absent")["changed"]
    april.task(blueprint, content=version("1.1.0", 3), state="absent")
    assert april.cluster.hosts("cart", "1.1.0") == []


@pytest.mark.parametrize("member", ["n1", "n2", "n3"])
def test_a_drain_that_would_cost_routes_names_the_step_that_makes_it_safe(april, member):
    for name, count in {"wiki": 3, "guest": 2}.items():
        april.put_jar(artifact(name))
        april.cluster.deploy(f"{name}-app", **{name: count})
    april.task(blueprint, id=artifact("guest-app"), state="absent")
    with pytest.raises(AetherError) as refusal:
        april.task(drain, name=member, make_room=True)
    assert "Run the playbook rolling_restart" in refusal.value.message
    april.run("pragmatica.aether.rolling_restart")
    assert "may fail" not in april.task(drain, name=member, make_room=True)["msg"]
    assert member not in april.cluster.hosts("wiki") + april.cluster.hosts("cart")
    assert not april.cluster.unreachable("cart", "wiki")
