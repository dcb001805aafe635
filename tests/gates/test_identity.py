# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No playbook and no public role writes to a host that has another node than the inventory says.

The cases come from playbooks/ and roles/. A new one is tried unless it is excused here.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from local_hosts import play
from support.plays.gate_checks import files_on

ROOT = Path(__file__).resolve().parents[2]
EXCUSED = {
    "they only read from the members' hosts": [
        *("capacity", "check_inventory", "save_state", "slices", "status", "support_bundle"),
        *("authority", "require_cluster", "verify"),
    ],
    "they write beside the node, whichever it is": ["monitoring", "aether_monitoring", "rehearse"],
    "they are parts of others, which pass the gate first": [
        *("change_members", "form_anew", "stop_old_member"),
        *("switchover_plan", "switchover_stage", "aether_hooks", "aether_verify"),
    ],
    "it needs two clusters, and begins with role aether_lock on both": ["switchover"],
}
BLUEPRINT = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\n'
OPTIONS = {
    "deploy": ["aether_blueprint=shop.toml"],
    "migrations": ["aether_migration_retry=database"],
    "recover": ["aether_remove=n1", "aether_remove_dead=true"],
    "remove_node": ["aether_remove=n1"],
    "replace_node": ["aether_replace=n1"],
    "scale_slices": ["aether_artifact=org.example:shop:1.0.0", "aether_instances=2"],
    "undeploy": ["aether_blueprint=org.example:shop"],
}
# Each reaches the gate as one of the others does, so only the part slow runs them.
ALIKE = {
    *("add_node", "full_restart", "preflight", "recover", "remove_node", "replace_node"),
    *("rolling_reboot", "rolling_restart", "site", "upgrade", "aether_plan", "aether_roll"),
    *("migrations", "scale_slices", "thresholds", "undeploy", "uninstall", "restore_state"),
    *("aether_keeper", "aether_lock", "aether_preflight", "aether_service"),
}
NAMES = sorted(path.stem for path in [*ROOT.glob("playbooks/*.yml"), *ROOT.glob("roles/aether_*")])
NOT_TRIED = {name for names in EXCUSED.values() for name in names}
CASES = [
    pytest.param(name, marks=pytest.mark.slow if name in ALIKE else pytest.mark.processes)
    for name in NAMES
    if name not in NOT_TRIED
]


def swap_addresses(hosts):
    """These hosts share one address, so the inventory swaps their ids instead."""
    variables = hosts.host_variables
    variables["n2"]["aether_node_id"] = "n3"
    variables["n3"]["aether_node_id"] = "n2"


def assert_refused(hosts, playbook, *arguments):
    before = files_on(hosts)
    run = hosts.run(playbook, *arguments)
    assert run.code != 0
    is_named = "n2 and n3 are swapped" in run.output and "id_changed" in run.output
    if playbook == "pragmatica.aether.thresholds":  # it asks the members before it visits a host
        is_named = "answers as n2" in run.output
    assert is_named
    assert not run.started and not run.locked
    assert files_on(hosts) == before


def test_the_tables_name_only_what_exists():
    assert {*NOT_TRIED, *OPTIONS, *ALIKE} <= set(NAMES)


@pytest.mark.parametrize("name", CASES)
def test_swapped_hosts_are_refused(hosts, name):
    swap_addresses(hosts)
    (hosts.folder / "shop.toml").write_text(BLUEPRINT)
    options = [word for option in OPTIONS.get(name, ()) for word in ("-e", option)]
    is_role = name.startswith("aether_")
    assert_refused(hosts, [play(name)] if is_role else f"pragmatica.aether.{name}", *options)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("playbook", "arguments"),
    [
        ("pragmatica.aether.keeper", ["--limit", "n1", "-e", "aether_keeper=true"]),
        ("pragmatica.aether.restore_state", ["-e", "aether_lock=false"]),
        ("pragmatica.aether.uninstall", ["--check"]),
        ([play("aether_reboot")], ["-e", "aether_reboot=never"]),
    ],
)
def test_no_option_leads_around_the_gate(hosts, playbook, arguments):
    swap_addresses(hosts)
    assert_refused(hosts, playbook, *arguments)
