# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a cluster that is down has lost, by the JARs of its saved state."""

import zipfile
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Plan,
    Step,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host import disk
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    lost_data,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import choice, lineage
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import jar_in
from support.files.node_logs import ORDERS, Node, declaration

CART = "org.example:cart:1.0.0"


def plan_of_halted(folder, generation, restores_data=True):
    node = Node(folder, "n1-1", generation, ["n1"])
    node.declare(declaration(ORDERS))
    disks = disk.OwnDisks({"n1": disk.Disk("", "", str(folder), str(folder))})
    hosts = [Host("n1", settings=replace(Host("n1").settings, restores_data=restores_data))]
    hosts = [replace(hosts[0], is_reached=True, state=replace(hosts[0].state, has_had_seat=True))]
    order = Plan("start", (Step("n1", "form"),), anew=True)
    session = SimpleNamespace(disks=disks, folder=str(folder))
    return lost_data.plan_data(session, Look(("n1",), ()), order, hosts, is_allowed=False)


def test_archived_data_needs_no_consent(tmp_path):
    plan = plan_of_halted(tmp_path, generation=0)
    assert plan.refusals() == []
    assert plan.lines() == ["The new cluster gets the contents of the keyspace orders."]


@pytest.mark.parametrize("generation, restores_data", [(None, True), (0, False)])
def test_data_that_no_new_cluster_would_find_needs_consent(tmp_path, generation, restores_data):
    plan = plan_of_halted(tmp_path, generation, restores_data)
    assert [refusal.code for refusal in plan.refusals()] == ["data_loss"]


def test_the_saved_jars_name_the_loss(tmp_path, monkeypatch):
    path = jar_in(str(tmp_path), CART)
    path.parent.mkdir()
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr("META-INF/resources.toml", "[streams.events]")
    copy = lineage.Copy(lineage.Version(1, "", ""), path=str(tmp_path), slices=(CART,))
    chosen = choice.Choice("", (choice.Candidate("n1", copy),))
    monkeypatch.setattr(lost_data, "choose", lambda keepers, is_asked: chosen)
    session = SimpleNamespace(
        disks=disk.OwnDisks({"n1": disk.Disk("", "", "")}),
        folder=str(tmp_path),
    )
    order = Plan("start", (Step("n1", "form"),), anew=True)
    loss = lost_data.plan_data(session, Look(("n1",), ()), order, [], is_allowed=False).loss
    assert loss.names == ["the stream events"]
    assert [refusal.code for refusal in loss.refusals()] == ["data_loss"]
