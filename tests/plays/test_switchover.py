# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A switchover between two clusters on the same hosts, under requests through HAProxy."""

from __future__ import annotations

import time

import pytest
import yaml
from balancer import haproxy
from client import Requests, failure
from inventories import as_json
from lab import APPLICATION, CART, KEEPER, MANAGEMENT, ROOT, ROUTE, THREE, Lab
from readme import commands
from strangers import CLOSED, reached_from
from support.files.scheduled_tasks import MANIFEST, TASKS

EXAMPLE = ROOT / "docs/site/examples/blue_green.yml"
OFFSETS = {"blue": 0, "green": 200}
BLUE = ("-e", "aether_group=blue")
OUTSIDE = "outside"


def as_blue_and_green(groups, stem):
    """Write the manual's inventory of two clusters, with the lab's hosts on both sides."""
    example = yaml.safe_load(EXAMPLE.read_text(encoding="utf-8"))
    hosts = groups["aether_nodes"]["hosts"]
    example["all"]["vars"].update(groups["aether_nodes"]["vars"])
    example["blue"]["hosts"] = hosts
    example["green"]["hosts"] = {name.replace("n", "g"): own for name, own in hosts.items()}
    return as_json(example, stem)


def addresses(lab, side, port):
    return [f"{lab.ips[host]}:{port + OFFSETS[side]}" for host in THREE]


def ready(lab):
    """Count the members of each side whose keeper asks for traffic."""
    return {
        side: sum(not failure(keeper, "GET", "/ready") for keeper in addresses(lab, side, KEEPER))
        for side in OFFSETS
    }


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("switchover")
    with Lab("switchover", THREE, folder) as made:
        made.pool.up([OUTSIDE])
        made.write_inventory = as_blue_and_green
        del made.variables["aether_balancer_delay"]
        made.variables.update(aether_access_dir=str(folder), aether_observe_seconds=2)
        made.play("site", *BLUE)
        made.deploy_shop(*BLUE, manifest=MANIFEST)
        made.play("authority", *BLUE)
        yield made


def test_the_traffic_and_a_paused_task_move_without_a_failed_request(lab):
    lab.request("n1", f"{TASKS}/pause/jobs/{CART}/bill", {})
    servers = [server for side in OFFSETS for server in addresses(lab, side, APPLICATION)]
    with (
        haproxy(servers, lab.folder / "blue/ca.pem") as balancer,
        Requests(lambda: balancer, [ROUTE]) as requests,
    ):
        lab.play("switchover", *commands()["switchover"], aether_check_path=ROUTE)
        time.sleep(2)
    assert requests.sent > 20 and requests.failures == []
    assert ready(lab) == {"blue": 0, "green": 3}
    assert not any(lab.runs(host) or lab.is_enabled(host) for host in THREE)
    tasks = lab.request("n1", TASKS, port=MANAGEMENT + OFFSETS["green"])["tasks"]
    assert [task["method"] for task in tasks if task["paused"]] == ["bill"]


def test_the_old_side_is_uninstalled_and_the_new_one_keeps_its_files(lab):
    lab.play("uninstall", *BLUE)
    assert lab.shell("n1", "nft list tables") == "table inet pragmatica_aether-green"
    assert reached_from(lab.pool, OUTSIDE, "n1", OFFSETS["green"]) == CLOSED
    assert lab.shell("n2", "find /var/lib/aether-green/repository -name 'cart*.jar'")
    assert ready(lab) == {"blue": 0, "green": 3}
