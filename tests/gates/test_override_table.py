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
from simrc4.free_ports import free_ports
from support.clusters.routed import artifact, blueprint
from support.files.python_tools import ROOT
from support.files.slice_jars import blueprint_jar, slice_jar
from support.files.stored_states import STORED
from support.plays.gate_checks import OTHER_HEAP, active_instances
from support.plays.overrides import OVERRIDES, trials

CART = artifact("cart")
STATE = STORED / "latest" / "keeper"
VERSION = version_from(json.loads((STATE / "manifest.json").read_text(encoding="utf-8")))
SAVED = f"/var/lib/aether-state/aether{folder_ending(VERSION)}"
# These hosts cannot run what they are for, so their rows are tests on sandbox hosts.
ON_SANDBOX_HOSTS = {
    "aether_adopt_accept": "tests/plays/test_adopt.py",
    "aether_allow_data_loss": "tests/plays/test_data_loss.py",
}
TO_TWO_MEMBERS = {
    "aether_remove": "n3",
    "aether_yes": True,
    "aether_allow_even": True,
    "aether_allow_small": True,
}


def deploy(hosts, **counts):
    hosts.cluster.post("n1", "/api/blueprint", blueprint("shop", **counts))
    hosts.cluster.wait(lambda: active_instances(hosts.cluster) == sum(counts.values()), "slices")
    hosts.cluster.wait_for_quiet()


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
    hosts.cluster.wait(lambda: hosts.cluster.request("GET", "n3", "/health/ready")[0] == 503, "n3")


def save(hosts):
    place = {"aether_state_path": str(hosts.folder / "saved")}
    assert run(hosts, "save_state", {**place, "aether_state_allow": ["blueprint"]}).code == 0
    return place


# --- what the rows prepare


def nothing(_hosts):
    return {}


def removal(_hosts):
    return TO_TWO_MEMBERS


def busy_members(hosts):
    for name in hosts.names:
        hosts.cluster.set(name, cpu=0.8)
    hosts.host_variables["n2"].update(OTHER_HEAP)
    return {}


def dead_host(hosts):
    hosts["n3"].stop()
    hosts["n3"].is_reachable = False
    return {"aether_remove": "n3", "aether_yes": True, "aether_allow_even": True}


def new_host(hosts):
    hosts.cluster.defaults["gossip_gives_up"] = 1e6  # tests/faults has the race by the real clock
    hosts["n3"].stop()
    hosts["n3"].path("/etc/systemd/system/aether.service").unlink()
    hosts.cluster.ports["n3"] = cluster_port, management_port = free_ports()
    hosts.host_variables["n3"].update(
        aether_cluster_port=cluster_port, aether_management_port=management_port
    )
    return {"aether_replace": "n3"}


def drain_of(instances):
    def prepare(hosts):
        deploy(hosts, cart=instances)
        hosts.host_variables["n1"].update(OTHER_HEAP)
        return {"aether_drain": "always"}

    return prepare


def slices_everywhere(hosts, *names):
    """Each unload costs the routes of another member."""
    for name in hosts.names:
        hosts.cluster.set(name, routed="org.example", unloads="cart=n1 mail=n2 news=n3")
    hosts.cluster.defaults["routed"] = "org.example"
    deploy(hosts, **dict.fromkeys(names, 3))


def lower_count(hosts):
    slices_everywhere(hosts, "cart", "mail", "news")
    return {"aether_slice_instances": 1}


def too_many_instances(hosts):
    return application(hosts, cart=4)


def new_version(hosts):
    deploy(hosts, cart=2)
    return application(hosts, "1.1.0", cart=2)


def dropped_slice(hosts):
    deploy(hosts, cart=2, mail=2)
    return {**application(hosts, cart=2), "aether_prune": True, "aether_allow_downtime": True}


def closed_route(hosts):
    return application(hosts, manifest={"routes": [("GET", "/cart", "authenticated")]}, cart=2)


def missing_section(hosts):
    return application(hosts, manifest={"resources": [("SqlConnector", "database.stock")]}, cart=2)


def migrated_database(hosts):
    jar = blueprint_jar(hosts.folder / "shop.jar", blueprint("shop", cart=2), "V002__a.sql")
    path = "/repository/org/example/shop/1.0.0/shop-1.0.0.jar"
    hosts.cluster.request("PUT", "n1", path, jar.read_bytes())
    hosts.cluster.post("n1", "/api/blueprint/deploy", {"artifact": artifact("shop")})
    hosts.cluster.wait_for_quiet()
    return {"aether_migration_baseline": "database", "aether_migration_version": 1}


def standby(hosts):
    for name in hosts.names:
        hosts[name].write("/opt/aether/standby.json", '{"phase": "standby", "other": "green"}')
    return application(hosts, cart=2)


def starting_member(hosts):
    let_start_for_ever(hosts)
    return application(hosts, cart=2)


def starting_beside_application(hosts):
    deploy(hosts, cart=2)
    let_start_for_ever(hosts)
    return {"aether_blueprint": "org.example:shop"}


def starting_before_thresholds(hosts):
    let_start_for_ever(hosts)
    return {"aether_thresholds": [{"metric": "cpu.usage", "warning": 0.6, "critical": 0.8}]}


def starting_before_restore(hosts):
    deploy(hosts, cart=2)
    place = save(hosts)
    hosts.cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")
    hosts.cluster.wait_for_quiet(5)
    let_start_for_ever(hosts)
    return place


def newer_state(hosts):
    deploy(hosts, cart=2)
    place = save(hosts)
    hosts.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    hosts.cluster.wait(lambda: active_instances(hosts.cluster) == 3, "a third instance")
    return place


def unknown_file(hosts):
    deploy(hosts, cart=2)
    return {}


def saved_state(hosts):
    shutil.copytree(STATE, hosts["n2"].path(SAVED))
    return {"aether_yes": True}


def lost_state(hosts):
    saved_state(hosts)
    for name in hosts.names:
        hosts.cluster.set(name, artifacts="")  # each member has the JAR of any slice
    hosts.variables["aether_overrides"] = {"shop.password": "again"}
    return {"aether_state_host": "n2", "aether_state_path": SAVED}


# --- the table


@dataclass(frozen=True)
class Refusal:
    """On hosts without a cluster, all runs are dry ones, because to form one takes long."""

    variable: str
    playbook: str
    code: str
    prepare: Callable[[LocalHosts], dict]
    size: int = 3
    has_cluster: bool = True

    def __str__(self):
        return f"{self.variable}-{self.playbook}"


@dataclass(frozen=True)
class Loss:
    variable: str
    playbook: str
    prepare: Callable[[LocalHosts], dict]
    is_lost: Callable[[LocalHosts], bool]

    def __str__(self):
        return f"{self.variable}-{self.playbook}"


REFUSALS = [
    Refusal("aether_allow_closed_routes", "deploy", "closed_route", closed_route),
    Refusal("aether_allow_downtime", "deploy", "downtime", dropped_slice),
    Refusal("aether_allow_downtime", "scale_slices", "downtime", dropped_slice),
    Refusal("aether_allow_even", "remove_node", "even", removal),
    Refusal("aether_allow_large", "site", "too_many", nothing, size=17, has_cluster=False),
    Refusal("aether_allow_lost_routes", "scale_slices", "routes_at_risk", lower_count),
    Refusal("aether_allow_overload", "rolling_restart", "overload", busy_members),
    Refusal("aether_allow_small", "remove_node", "small", removal),
    Refusal("aether_allow_standby", "deploy", "standby", standby),
    Refusal("aether_allow_starting", "deploy", "starting", starting_member),
    Refusal("aether_allow_starting", "restore_state", "starting", starting_before_restore),
    Refusal("aether_allow_starting", "scale_slices", "starting", starting_member),
    Refusal("aether_allow_starting", "thresholds", "starting", starting_before_thresholds),
    Refusal("aether_allow_starting", "undeploy", "starting", starting_beside_application),
    Refusal("aether_allow_swap", "scale_slices", "swap", new_version),
    Refusal("aether_allow_unplaceable", "deploy", "unplaceable", too_many_instances),
    Refusal("aether_allow_unplaceable", "scale_slices", "unplaceable", too_many_instances),
    Refusal("aether_confirm_dead", "replace_node", "not_fenced", new_host),
    Refusal("aether_deploy_allow", "deploy", "no_section", missing_section),
    Refusal("aether_deploy_allow", "migrations", "baseline", migrated_database),
    Refusal("aether_drain_allow", "rolling_restart", "only_instance", drain_of(1)),
    Refusal("aether_make_room", "rolling_restart", "no_room", drain_of(3)),
    Refusal("aether_preflight_accept", "preflight", "size", nothing, size=1, has_cluster=False),
    Refusal("aether_prune", "deploy", "dropped", dropped_slice),
    Refusal("aether_prune", "scale_slices", "dropped", dropped_slice),
    Refusal("aether_remove_dead", "remove_node", "dead", dead_host, size=5),
    Refusal("aether_state_allow", "save_state", "blueprint", unknown_file),
    Refusal("aether_state_overwrite", "restore_state", "newer_state", newer_state),
    Refusal("aether_yes", "remove_node", "not_confirmed", removal),
]
LOSSES = [
    Loss(
        "aether_purge", "remove_node", removal, lambda h: not h["n3"].path("/etc/aether").exists()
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
    hosts.variables.pop(row.variable, None)
    given = {name: value for name, value in row.prepare(hosts).items() if name != row.variable}
    return trials(row.variable, given)


@pytest.mark.overrides
@pytest.mark.parametrize("row", REFUSALS, ids=str)
def test_only_its_override_lifts_a_refusal(row, tmp_path):
    with closing(LocalHosts(tmp_path, row.size)) as hosts:
        words = [] if row.has_cluster else ["--check"]
        if row.has_cluster:
            hosts.form()
        alone, with_others, with_own = prepared(row, hosts)
        for variables in (alone, with_others):
            refused = run(hosts, row.playbook, variables, *words)
            assert refused.code != 0, variables
            assert f"[{row.code}]" in refused.output, variables
            assert not refused.started
            assert not refused.locked
        allowed = run(hosts, row.playbook, with_own, *words)
        assert allowed.code == 0


@pytest.mark.overrides
@pytest.mark.parametrize("trial", range(3), ids=["alone", "with_others", "with_own"])
@pytest.mark.parametrize("row", LOSSES, ids=str)
def test_only_its_override_allows_a_loss(row, trial, hosts):
    variables = prepared(row, hosts)[trial]
    assert not row.is_lost(hosts)
    assert run(hosts, row.playbook, variables).code == 0
    assert row.is_lost(hosts) == (row.variable in variables)


def test_each_override_has_a_row():
    rows = {row.variable for row in (*REFUSALS, *LOSSES)}
    assert rows | set(ON_SANDBOX_HOSTS) == set(OVERRIDES)
    for variable, file in ON_SANDBOX_HOSTS.items():
        assert f'"{variable}"' in (ROOT / file).read_text(encoding="utf-8")
