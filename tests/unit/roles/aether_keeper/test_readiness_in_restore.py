# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""GET /ready fails from a new start of the cluster until the restored slices run."""

import time

import pytest
from client import failure
from support.files.stored_states import write
from support.hosts.keeper_hosts import CART, TOML

MAIL = "org.example:mail:1.0.0"
NEVER = 1e6  # seconds
RESTORING = "the state is being restored"


@pytest.fixture(autouse=True)
def quick_checks(program, monkeypatch):
    monkeypatch.setattr("keeper.readiness.CACHED_FOR", 0.0)
    monkeypatch.setattr("keeper.restore_watch.COMPLETE_AFTER", 0.5)


def reasons(hosts):
    addresses = [f"127.0.0.1:{hosts.ports[node]}" for node in hosts.keepers]
    return [failure(address, "GET", "/ready") or "" for address in addresses]


def all_wait(hosts):
    return all(RESTORING in reason for reason in reasons(hosts))


def apply(hosts, artifact):
    """Send a blueprint, as a playbook does."""
    name = "shop" if artifact == CART else "post"
    write(hosts.cluster, "/blueprints", TOML.replace(CART, artifact).replace("shop", name))


def wait_until_running(hosts, *artifacts):
    hosts.cluster.until(lambda: hosts.running() == set(artifacts), 750)
    time.sleep(0.1)  # until all members show it


@pytest.mark.lengthy
def test_no_member_is_ready_before_the_keepers_have_restored_the_slices(hosts):
    hosts.restart_cluster()
    hosts.cluster.switch_all(slice_delay=500.0)
    assert all_wait(hosts)
    hosts.settle()
    assert not hosts.running() and all_wait(hosts)
    wait_until_running(hosts, CART)
    assert not any(reasons(hosts))


@pytest.mark.lengthy
def test_a_playbook_restores_one_blueprint_after_the_other(hosts):
    """No keeper runs a round, as when it does not know the new members yet."""
    hosts.restart_cluster()
    assert all_wait(hosts)
    apply(hosts, CART)
    wait_until_running(hosts, CART)
    assert all_wait(hosts)
    hosts.cluster.switch_all(slice_delay=100.0)
    apply(hosts, MAIL)
    hosts.cluster.until(lambda: MAIL in hosts.cluster.active())
    assert all_wait(hosts)
    time.sleep(0.6)
    assert all_wait(hosts)
    wait_until_running(hosts, CART, MAIL)
    assert all_wait(hosts)
    time.sleep(0.6)
    assert not any(reasons(hosts))


@pytest.mark.lengthy
def test_a_slice_that_never_starts_keeps_the_others_out_only_for_a_while(hosts, monkeypatch):
    hosts.restart_cluster()
    assert all_wait(hosts)
    apply(hosts, CART)
    wait_until_running(hosts, CART)
    hosts.cluster.switch_all(slice_delay=NEVER)
    apply(hosts, MAIL)
    assert all_wait(hosts)
    with monkeypatch.context() as patch:
        patch.setattr("keeper.restore_watch.GIVES_UP_AFTER", 0.0)
        assert not any(reasons(hosts))
    apply(hosts, MAIL.replace("1.0.0", "2.0.0"))
    hosts.cluster.until(lambda: "mail:2" in str(hosts.cluster.active()))
    assert not any(reasons(hosts)), "a later deployment takes no member out"


def test_a_host_without_the_state_waits_too(hosts):
    hosts.stop("n3")
    (hosts.folder / "n3").rename(hosts.folder / "lost")
    hosts.start("n3")
    hosts.restart_cluster()
    assert all_wait(hosts)


@pytest.mark.lengthy
def test_restarts_of_a_keeper_or_of_one_node_take_nobody_out(hosts):
    hosts.cluster.switch_all(slice_delay=NEVER)
    apply(hosts, MAIL)
    hosts.start_again("n1")
    hosts.restarted("n2")
    hosts.start_again("n2")
    assert not any(reasons(hosts))
