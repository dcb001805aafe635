# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cases for the findings of status that need sandbox hosts."""

from __future__ import annotations

import json
import time

from ansible_collections.pragmatica.aether.plugins.module_utils.basics.release import ALPHA

from support.plays.advice_cases import Cases

THREE = ["n1", "n2", "n3"]


class OnHosts:
    GENERATION = ALPHA


case = Cases(OnHosts)  # each yields the beginning of its sentence


@case("hanging")
def frozen(lab):
    """It comes before the keepers, which would restart the node themselves."""
    lab.pool.exec("n1", "systemctl", "kill", "--signal=STOP", "aether")
    yield "n1: the node hangs"


@case("no_keeper")
def never_installed(lab):
    lab.variables["aether_keeper"] = True
    yield "No keeper answers on the host of n1, n2, n3"


@case("no_keeper")
def frozen_keepers(lab):
    lab.pool.exec("n1", "systemctl", "kill", "--signal=STOP", "aether-keeper")
    lab.pool.exec("n2", "systemctl", "freeze", "aether-keeper")
    yield "No keeper answers on the host of n1, n2"


@case("no_keeper")
def port_edited_by_hand(lab):
    edit = 's/"port": 9186/"port": 9187/'
    lab.pool.exec("n3", "sed", "-i", edit, "/etc/aether-keeper/keeper.json")
    lab.pool.exec("n3", "systemctl", "restart", "aether-keeper")
    assert "n3: aether_keeper_port changes from 9187 to 9186" in lab.play("status", THREE).text
    yield "No keeper answers on the host of n3"


@case("keeper_disabled")
def disabled_keeper(lab):
    lab.pool.exec("n2", "systemctl", "disable", "aether-keeper")
    yield "n2: the keeper does not start at boot"


@case("firewall")
def flushed_tables(lab):
    lab.pool.exec("n2", "systemctl", "stop", "aether-firewall.timer")  # it would repair the table
    lab.pool.exec("n2", "nft", "delete", "table", "inet", "pragmatica_aether")
    yield "n2: the packet filter is missing"


@case("stale_lock")
def killed_on_another_controller(lab):
    """The remedy also restarts a frozen keeper, although its files are in order."""
    lock = {"run": "there/1/2/3", "owner": "ci@there", "until": time.time() + 3600, "heartbeat": 90}
    script = 'echo "$0" > /run/aether.lock; touch -d "-100 seconds" /run/aether.lock'
    for host in THREE:
        lab.pool.exec(host, "sh", "-c", script, json.dumps(lock))
    lab.pool.exec("n3", "systemctl", "kill", "--signal=STOP", "aether-keeper")
    yield "A run has died, or no longer reaches n1, n2, n3"


@case("not_saved")
def wrong_configuration(lab):
    lab.pool.exec(
        "n2", "sed", "-i", 's/"api": "auto"/"api": "runbook"/', "/etc/aether-keeper/keeper.json"
    )
    lab.wait(lambda: '"trouble": true' in report(lab, "n2"), "the keeper to fail")
    yield "The keeper on the host of n2 cannot save"


@case("not_copied")
def missing_folder_for_copies(lab):
    for host in THREE:
        edit = 's|"copy": ""|"copy": "/mnt/copies"|'
        lab.pool.exec(host, "sed", "-i", edit, "/etc/aether-keeper/keeper.json")
    failure = '"cannot_copy": true'
    lab.wait(lambda: any(failure in report(lab, host) for host in THREE), "a copy to fail")
    yield "saves the state, but cannot copy it"


@case("short_interval")
def urgent_start_without_keepers(lab):
    lab.pool.exec("n1", "sh", "-c", "echo SYNC_RETRY_INTERVAL_MS=20 > /run/aether/start.env")
    for host in ("n2", "n3"):
        lab.pool.exec(host, "systemctl", "stop", "aether-keeper")
    yield "The short sync interval"


@case("lost_state")
def only_one_copy(lab):
    start_beside_one_copy(lab)
    yield "The cluster does not have the saved state"


@case("unwanted_state")
def copy_to_give_up(lab):
    start_beside_one_copy(lab)
    yield "If you do not want it back"


@case("tls_changed")
def tls_turned_on(lab):
    lab.variables.update(aether_yes=True, aether_state_allow=["blueprint", "nothing"])
    lab.speak("a-secret-of-this-cluster-4711")
    for host in THREE:
        lab.switch(host, tls_forms=True)
    yield "The members run without TLS"


@case("not_ours")
def installed_by_hand(lab):
    """From here on the inventory has no JAR, so no later case can install a host."""
    import by_hand
    from lab import slice_jar

    for host in THREE:
        lab.pool.exec(host, "systemctl", "disable", "--now", "aether-keeper", check=False)
    lab.empty()
    lab.speak("")
    for host in THREE:
        by_hand.install(lab, host, THREE, {"a/b/1/b-1.jar": slice_jar()})
    by_hand.start(lab, THREE)
    lab.variables.update(aether_keeper=False, aether_jar="")
    yield "n1, n2, n3: the collection has not written"
    # The first run prints the variables that describe the nodes.
    lab.options = by_hand.paste(lab, lab.play("adopt", THREE, ok=False).output)


@case("interrupted")
def full_restart_half_done(lab):
    lab.variables.update(aether_yes=True, aether_state_allow=["blueprint"], aether_restore="never")
    lab.play("keeper", THREE)
    lab.play_until("full_restart", THREE, "Step 1 of 3 done", lab.interrupt)
    yield "The playbook full_restart has stopped all nodes"
    del lab.variables["aether_restore"]


def start_beside_one_copy(lab):
    lab.variables["aether_yes"] = True
    lab.wait(lambda: lab.has_saved("cpu.usage", "n3"), "the keeper to save")
    lab.pool.exec("n3", "systemctl", "stop", "aether")
    lab.reinstall("n1")
    lab.reinstall("n2")
    started = lab.play("site", THREE, ok=False)
    assert "[lost_state]" in started.text, started.tail()


def report(lab, host):
    return lab.pool.exec(host, "curl", "-s", "http://127.0.0.1:9186/", check=False).stdout
