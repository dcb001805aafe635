# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state comes back from the hosts' disks after faults that take it from the members' memory. No controller has a part in it."""

from __future__ import annotations

import json

import pytest

THREE = ["n1", "n2", "n3"]
SAVED = "cat /var/lib/aether-state/*/state.json"
REMOVE = "systemctl disable --now aether-keeper; rm -rf /var/lib/aether-state /var/lib/private/aether-state"


def saved(lab, host):
    return lab.pool.exec(host, "sh", "-c", SAVED, check=False).stdout


@pytest.fixture
def kept(lab):
    """Three members whose hosts have saved the state."""
    lab.request("POST", "n1", "/api/logging/levels", json.dumps({"logger": "org.example", "level": "DEBUG"}))
    lab.play("keeper", THREE, aether_keeper=True)
    lab.wait(lambda: all("DEBUG" in saved(lab, host) for host in THREE), "every host to save the state")
    yield lab
    for host in THREE:
        if not lab.pool.powered(host):
            lab.pool.boot(host)
        lab.pool.exec(host, "sh", "-c", REMOVE, check=False)


def is_back(lab, host):
    return lab.has_state(host) and lab.get(host, "/api/logging/levels") == {"org.example": "DEBUG"} and lab.active(host) > 2


@pytest.mark.fault("no playbook runs", "all hosts lose power and boot together, but one never returns", then=None)
def test_all_hosts_lose_power_and_one_never_returns(kept):
    for host in THREE:
        kept.pool.kill(host)
    for host in THREE[:2]:
        kept.pool.boot(host, wait=False)
    kept.wait(lambda: all(is_back(kept, host) for host in THREE[:2]), "the state to come back", 200)
    assert "2 of 3 healthy" in kept.play("status", THREE, ok=None, aether_keeper=True).text


@pytest.mark.fault("no playbook runs", "two of three hosts lose power, and boot together", then=None)
def test_the_cluster_forms_anew_after_a_lost_majority(kept):
    lose_power(kept, "n2", "n3")
    kept.wait(lambda: all(is_back(kept, host) for host in THREE), "the state to come back", 200)
    assert "sync interval" not in kept.play("status", THREE, aether_keeper=True).text


@pytest.mark.fault("no playbook runs", "two of three hosts lose power, and the keeper of the third does not run", then=None)
def test_an_urgent_start_is_named_until_the_state_is_saved(kept):
    """The first member that returns asks the survivor for the state sooner than usual."""
    kept.pool.exec("n1", "systemctl", "stop", "aether-keeper")
    lose_power(kept, "n2", "n3")
    kept.wait(lambda: all(kept.has_state(host) for host in THREE), "everyone to have the state", 300)
    kept.pool.exec("n3", "systemctl", "stop", "aether-keeper")
    status = kept.play("status", THREE, aether_keeper=True)
    assert "short sync interval of an urgent start is still set on n2. " in status.text and "pragmatica.aether.keeper" in status.text, status.tail()
    kept.play("keeper", THREE, aether_keeper=True)
    status = kept.play("status", THREE, aether_keeper=True)
    assert "sync interval" not in status.text and "Saved state: version" in status.text, status.tail()


def lose_power(lab, *hosts):
    for host in hosts:
        lab.pool.kill(host)
    for host in hosts:
        lab.pool.boot(host, wait=False)


def test_the_states_can_be_on_another_disk(lab):
    lab.request("POST", "n1", "/api/logging/levels", json.dumps({"logger": "org.example", "level": "WARN"}))
    played = lab.play("keeper", THREE, aether_keeper=True, aether_keeper_dir="/data/aether-state")
    assert "is not saved" not in played.text, played.tail()
    command = "cat /data/aether-state/*/state.json"
    try:
        for host in THREE:
            lab.pool.exec(host, "systemctl", "restart", "aether-keeper")
            lab.wait(lambda host=host: "WARN" in lab.pool.exec(host, "sh", "-c", command, check=False).stdout, "%s to save the state" % host)
            assert lab.pool.exec(host, "readlink", "/run/systemd/units/invocation:aether.service").stdout.strip()
            assert '"run": "' in lab.pool.exec(host, "sh", "-c", "sleep 2; curl -s http://127.0.0.1:9186/").stdout
    finally:
        for host in THREE:
            lab.pool.exec(host, "sh", "-c", REMOVE + " /data /etc/aether-keeper", check=False)
