# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper saves the result of a change, and not the counts on its way."""

import pytest
from support.clusters.rc4_members import FiveMembers
from support.files.stored_states import write
from support.hosts.keeper_hosts import CART, Hosts, shorten_waits

pytestmark = pytest.mark.lengthy


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    shorten_waits(monkeypatch)
    with Hosts(program, tmp_path, FiveMembers(tmp_path, artifacts="org.example")) as made:
        made.fill()
        yield made


def scale(hosts, count):
    write(hosts.cluster, "/scale", {"artifact": CART, "instances": count})
    hosts.cluster.until(lambda: hosts.cluster.active() == {CART: count})
    hosts.settle()


def saved_counts(hosts):
    return {hosts.saved(node).counts[CART] for node in hosts.keepers}


def test_a_count_that_an_outage_has_capped_is_not_saved_but_a_real_change_is(hosts):
    """The autoscaler cuts a count down to the live members."""
    scale(hosts, 5)
    hosts.stop("n5")
    hosts.cluster.stop("n5")
    hosts.cluster.advance(30)
    before = hosts.versions()
    scale(hosts, 4)
    assert hosts.versions() == before
    write(hosts.cluster, "/config", {"key": "greeting", "value": "good night"})
    hosts.rounds_until(lambda: hosts.saved("n3").overrides["greeting"] != "hello")
    assert saved_counts(hosts) == {5}
    scale(hosts, 3)
    assert saved_counts(hosts) == {3}


@pytest.mark.parametrize("playbook_ends", [True, False])
def test_counts_are_saved_when_a_playbook_ends_or_leaves_them_alone(
    hosts, monkeypatch, playbook_ends
):
    monkeypatch.setattr("keeper.saved_state.is_locked", lambda _path: True)
    scale(hosts, 4)
    assert saved_counts(hosts) == {3}
    if playbook_ends:
        monkeypatch.setattr("keeper.saved_state.is_locked", lambda _path: False)
    else:
        monkeypatch.setattr("aether.saving.keeping.COUNTS_REST", 0.0)
    hosts.settle()
    assert saved_counts(hosts) == {4}


def test_an_upload_that_no_blueprint_names_is_not_saved(hosts):
    before = hosts.versions()
    path = "/repository/org/pragmatica/ansible/shop/1.0.0/shop-1.0.0-blueprint.jar"
    assert hosts.cluster.request("n1", "PUT", path, b"a blueprint").status == 200
    hosts.settle()
    assert hosts.versions() == before
    scale(hosts, 4)
    assert saved_counts(hosts) == {4}
    files = [file for file in (hosts.folder / "n1").rglob("*") if file.is_file()]
    assert not [file for file in files if "pragmatica.ansible" in file.name]
    assert not [file for file in files if b"pragmatica.ansible" in file.read_bytes()]
