# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each variable that lifts a refusal or allows a loss does that, and no other variable does.

A row prepares the hosts, and returns the variables of its playbook. A new override needs a row.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.layout import folder_ending
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.lineage import version_from
from local_hosts import LocalHosts
from support.files.slice_jars import slice_jar
from support.files.stored_states import STORED
from support.plays.gate_checks import OTHER_HEAP, artifact, blueprint, deploy
from support.plays.overrides import OVERRIDES, trials

STATE = STORED / "0.15.0" / "keeper"
VERSION = version_from(json.loads((STATE / "manifest.json").read_text(encoding="utf-8")))
SAVED = f"/var/lib/aether-state/aether{folder_ending(VERSION)}"


def application(hosts, version="1.0.0", manifest=None, **counts):
    """Write a blueprint and its JARs, and return the variables that name them."""
    for name in counts:
        slice_jar(hosts.folder / f"{name}.jar", artifact(name, version), **manifest or {})
    file = hosts.folder / "shop.toml"
    file.write_text(blueprint("shop", version, **counts))
    return {"aether_blueprint": str(file), "aether_min_healthy_time": 0.1}


def let_start_for_ever(hosts):
    hosts["n3"].stop()
    hosts["n3"].switches["never_ready"] = True
    hosts["n3"].start()
    hosts.cluster.until(lambda: hosts["n3"].is_running)
    hosts.cluster.advance(10)


def save(hosts):
    place = {"aether_state_path": str(hosts.folder / "saved")}
    assert run(hosts, "save_state", {**place, "aether_state_allow": ["blueprint"]}).code == 0
    return place


# --- what the rows prepare


def removal(_hosts):
    return {"aether_remove": "n4,n5", "aether_yes": True}


def busy_members(hosts):
    """Far above 1, because the nodes count real time, while the playbook's clock leaps."""
    for name in hosts.names:
        hosts.cluster.switch(name, cpu=5000.0)
    hosts.host_variables["n2"].update(OTHER_HEAP)
    return {}


def dead_host(hosts):
    hosts.lose("n5")
    hosts["n5"].is_reachable = False
    return removal(hosts)


def new_host(hosts):
    hosts.replace_host("n3")
    return {"aether_replace": "n3"}


def entities(hosts):
    """These hosts have no keeper, so no archive has the entities."""
    hosts.cluster.declare_stream("entity:orders", partitions=2)
    hosts.cluster.write_records("entity:orders")
    hosts.cluster.advance(10)
    return {"aether_yes": True}


def huge_heap(hosts):
    hosts.lose("n3")
    hosts.host_variables["n3"]["aether_heap"] = "9000g"
    return {}


def too_many_instances(hosts):
    return application(hosts, cart=4)


def new_version(hosts):
    deploy(hosts, cart=3)
    return application(hosts, "1.1.0", cart=3)


def dropped_slice(hosts):
    deploy(hosts, cart=3, mail=3)
    return {**application(hosts, cart=3), "aether_prune": True, "aether_allow_downtime": True}


def missing_section(hosts):
    return application(hosts, manifest={"resources": [("SqlConnector", "database.stock")]}, cart=3)


def standby(hosts):
    for name in hosts.names:
        hosts[name].write("/opt/aether/standby.json", '{"phase": "standby", "other": "green"}')
    return application(hosts, cart=3)


def starting_member(hosts):
    let_start_for_ever(hosts)
    return application(hosts, cart=3)


def starting_beside_application(hosts):
    deploy(hosts, cart=3)
    let_start_for_ever(hosts)
    return {"aether_blueprint": "org.example:shop"}


def starting_before_thresholds(hosts):
    let_start_for_ever(hosts)
    return {"aether_thresholds": [{"metric": "cpu.usage", "warning": 0.6, "critical": 0.8}]}


def starting_before_restore(hosts):
    deploy(hosts, cart=3)
    place = save(hosts)
    hosts.cluster.request("n1", "DELETE", f"/api/v1/blueprints/{artifact('shop')}")
    hosts.cluster.advance(10)
    let_start_for_ever(hosts)
    return place


def newer_state(hosts):
    deploy(hosts, cart=3)
    place = save(hosts)
    hosts.post("/thresholds", {"metric": "cpu.usage", "warning": 0.6, "critical": 0.8})
    return place


def unknown_file(hosts):
    deploy(hosts, cart=3)
    return {}


def saved_state(hosts):
    shutil.copytree(STATE, hosts["n2"].path(SAVED))
    return {"aether_yes": True}


def lost_state(hosts):
    saved_state(hosts)
    hosts.variables["aether_overrides"] = {"shop.password": "again"}
    return {"aether_state_host": "n2", "aether_state_path": SAVED}


# --- the table


@dataclass(frozen=True)
class Refusal:
    variable: str
    playbook: str
    code: str
    prepare: Callable[[LocalHosts], dict]
    size: int = 3

    def __str__(self):
        return f"{self.variable}-{self.playbook}"


@dataclass(frozen=True)
class Loss:
    variable: str
    playbook: str
    prepare: Callable[[LocalHosts], dict]
    is_lost: Callable[[LocalHosts], bool]
    size: int = 3

    def __str__(self):
        return f"{self.variable}-{self.playbook}"


REFUSALS = [
    Refusal("aether_allow_data_loss", "full_restart", "data_loss", entities),
    Refusal("aether_allow_downtime", "deploy", "downtime", dropped_slice),
    Refusal("aether_allow_overload", "rolling_restart", "overload", busy_members),
    Refusal("aether_allow_standby", "deploy", "standby", standby),
    Refusal("aether_allow_starting", "deploy", "starting", starting_member),
    Refusal("aether_allow_swap", "scale_slices", "swap", new_version),
    Refusal("aether_allow_unplaceable", "deploy", "unplaceable", too_many_instances),
    Refusal("aether_confirm_dead", "replace_node", "not_fenced", new_host),
    Refusal("aether_deploy_allow", "deploy", "no_section", missing_section),
    Refusal("aether_preflight_accept", "site", "heap", huge_heap),
    Refusal("aether_prune", "deploy", "dropped", dropped_slice),
    Refusal("aether_remove_dead", "remove_node", "dead", dead_host, size=5),
    Refusal("aether_state_allow", "save_state", "blueprint", unknown_file),
    Refusal("aether_state_overwrite", "restore_state", "newer_state", newer_state),
    Refusal("aether_yes", "remove_node", "not_confirmed", removal, size=5),
]
# The same refusals in further playbooks.
ALIKE = [
    Refusal("aether_allow_downtime", "scale_slices", "downtime", dropped_slice),
    Refusal("aether_allow_starting", "restore_state", "starting", starting_before_restore),
    Refusal("aether_allow_starting", "scale_slices", "starting", starting_member),
    Refusal("aether_allow_starting", "thresholds", "starting", starting_before_thresholds),
    Refusal("aether_allow_starting", "undeploy", "starting", starting_beside_application),
    Refusal("aether_allow_unplaceable", "scale_slices", "unplaceable", too_many_instances),
    Refusal("aether_prune", "scale_slices", "dropped", dropped_slice),
]
LOSSES = [
    Loss(
        "aether_purge",
        "remove_node",
        removal,
        lambda hosts: not hosts["n5"].path("/etc/aether").exists(),
        size=5,
    ),
    Loss(
        "aether_remove_states",
        "uninstall",
        saved_state,
        lambda hosts: not any(hosts["n2"].root.glob("var/**/manifest.json")),
    ),
    Loss(
        "aether_state_discard",
        "restore_state",
        lost_state,
        lambda hosts: hosts["n2"].path(f"{SAVED}/discarded").exists(),
    ),
]


def run(hosts, playbook, variables, *words):
    return hosts.run(f"pragmatica.aether.{playbook}", "-e", json.dumps(variables), *words)


def prepared(row, hosts):
    """Prepare the row. Returns its variables alone, with all other overrides, and with its own."""
    hosts.form()
    hosts.variables.pop(row.variable, None)
    given = {name: value for name, value in row.prepare(hosts).items() if name != row.variable}
    return trials(row.variable, given)


def assert_refused(hosts, row, variables):
    refused = run(hosts, row.playbook, variables)
    assert refused.code != 0
    assert f"[{row.code}]" in refused.output
    assert not refused.started
    assert not refused.locked


@pytest.mark.overrides
@pytest.mark.parametrize("row", REFUSALS, ids=str)
def test_no_other_override_lifts_a_refusal(row, tmp_path):
    with closing(LocalHosts(tmp_path, row.size)) as hosts:
        assert_refused(hosts, row, prepared(row, hosts).with_others)


@pytest.mark.slow
@pytest.mark.parametrize("row", [*REFUSALS, *ALIKE], ids=str)
def test_its_override_lifts_a_refusal(row, tmp_path):
    with closing(LocalHosts(tmp_path, row.size)) as hosts:
        variables = prepared(row, hosts)
        assert_refused(hosts, row, variables.with_others if row in ALIKE else variables.alone)
        assert run(hosts, row.playbook, variables.with_own).code == 0


@pytest.mark.parametrize(
    "trial",
    [
        pytest.param("with_others", marks=pytest.mark.overrides),
        pytest.param("with_own", marks=pytest.mark.slow),
    ],
)
@pytest.mark.parametrize("row", LOSSES, ids=str)
def test_only_its_override_allows_a_loss(row, trial, tmp_path):
    with closing(LocalHosts(tmp_path, row.size)) as hosts:
        variables = getattr(prepared(row, hosts), trial)
        assert not row.is_lost(hosts)
        assert run(hosts, row.playbook, variables).code == 0
        assert row.is_lost(hosts) == (row.variable in variables)


def test_each_override_has_a_row():
    assert {row.variable for row in (*REFUSALS, *LOSSES)} == set(OVERRIDES)
