# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The changes with a downtime, in this order on one cluster whose data outlasts them all."""

from __future__ import annotations

import json

import hosts as sandbox
import pytest
from inventories import as_ini
from lab import THREE, Lab

ORDERS = "entity:orders"
CLICKS = "/api/v1/streams/org.example/clicks/1.0.0"
# The simulated node takes these requests only from its own host.
ASK_OWN_NODE = """
import ssl, sys, urllib.request
url, body = "https://127.0.0.1:8080" + sys.argv[1], sys.argv[2].encode() or None
print(urllib.request.urlopen(url, body, context=ssl._create_unverified_context()).read().decode())
"""


def ask_n1(lab, path, body=None):
    content = json.dumps(body) if body else ""
    return json.loads(lab.pool.exec("n1", "python3", "-c", ASK_OWN_NODE, path, content).stdout)


def read_data(lab):
    """Return the number of entities in each partition, and the records with their offsets."""
    entities = [partition["records"] for partition in ask_n1(lab, "/sim/streams")[ORDERS]]
    return entities, lab.request("n1", f"{CLICKS}/read/0")["events"]


def write_data(lab, record):
    """Write entities and a record, and return all data."""
    ask_n1(lab, "/sim/streams/write", {"stream": ORDERS, "records": 3})
    lab.request("n1", f"{CLICKS}/publish", {"data": record})
    entities, records = read_data(lab)
    assert all(entities) and records[-1]["data"] == record
    return entities, records


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("restarts")
    with Lab("restarts", [*THREE, "n4"], folder, streams=f"{ORDERS}/2") as made:
        made.write_inventory = as_ini
        made.variables["aether_state_dir"] = str(folder / "states")
        made.play("site")
        made.request("n1", CLICKS, {"partitions": 1})
        made.deploy_shop()
        yield made


def test_the_data_outlasts_a_power_cut_without_a_playbook(lab):
    lab.wait_until_saved("org.example:shop")
    data = write_data(lab, "before the power cut")
    lab.power_off(*THREE)
    lab.power_on(*THREE)
    lab.wait(lab.serves, "the cluster to form again")
    assert read_data(lab) == data


def test_full_restart_changes_the_secret_and_reboots_all_hosts(lab):
    data = write_data(lab, "before the new secret")
    (lab.folder / "patch.yml").write_text("- command: touch /etc/patched /run/old")
    lab.variables["aether_previous_cluster_secret"] = lab.variables["aether_cluster_secret"]
    lab.variables["aether_cluster_secret"] = "another secret of the cluster"
    given = {"aether_reboot": "always", "aether_maintenance_tasks": "patch.yml"}
    result = lab.play("full_restart", given=given)
    del lab.variables["aether_previous_cluster_secret"]
    assert "There is a downtime" in result.text and "orders" in result.text
    assert all(lab.succeeds(host, "test -e /etc/patched -a ! -e /run/old") for host in THREE)
    assert lab.serves() and lab.is_enabled("n1")
    assert read_data(lab) == data


def test_an_upgrade_that_does_not_form_rolls_back_with_fresh_ids(lab):
    data = write_data(lab, "before the upgrade")
    release = lab.release("n1")
    before = lab.node_ids()
    bad_jar = str(sandbox.jar("rc4+never_ready=true"))
    with lab.watched() as witness, witness.excusing("upgrade"):
        result = lab.play("upgrade", ok=False, aether_jar=bad_jar, aether_ready_timeout=30)
    assert "[went_back]" in result.text, result.tail()
    assert lab.release("n1") == release
    assert lab.serves() and lab.node_ids().isdisjoint(before)
    assert read_data(lab) == data


def test_recover_brings_the_application_back_without_a_lost_host(lab):
    members = ["n1", "n2", "n4"]
    lab.wait_until_saved("org.example:shop")
    data = write_data(lab, "before the loss of a host")
    lab.power_off("n2", "n3")
    lab.wait(lambda: not lab.runs("n1"), "the last node to halt")
    lab.power_on("n2")
    given = {"aether_remove": "n3", "aether_remove_dead": True}
    lab.play("recover", hosts=lab.hosts, given=given)
    assert lab.serves(members)
    assert read_data(lab) == data
    assert lab.admitted("n1") == members
    lab.power_on("n3")  # the cluster has no seat for it
    assert not lab.runs("n3") and lab.is_cluster(members)
