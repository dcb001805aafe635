# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A playbook that only reads does not fail over a setting that it can do without."""

from __future__ import annotations

import pytest

pytestmark = pytest.mark.slow
STATUS = "pragmatica.aether.status"
IN_VAULT = "{{ vault_that_is_not_loaded }}"
NOT_CHECKED = "The application was not checked on: - n1, n2, n3: "
NOT_COMPARED = "The instance counts are not compared: aether_slice_instances"


def table_of(run):
    assert run.code == 0
    return " ".join(run.of_task("Show the cluster")[-1].message.split())


@pytest.mark.parametrize(
    ("path", "headers", "counts", "reason"),
    [
        ("/cart", {"Authorization": IN_VAULT}, IN_VAULT, "aether_check_headers has a template"),
        (IN_VAULT, IN_VAULT, "all", "aether_check_path has a template"),
        ("cart", {}, {"cart": 2}, "aether_check_path is 'cart'"),
        ("/cart", {"A B": "secret-token"}, "all", "The header 'A B' of aether_check_headers"),
    ],
)
def test_status_shows_the_cluster_and_what_it_left_out(hosts, path, headers, counts, reason):
    hosts.variables.update(
        aether_check_path=path, aether_check_headers=headers, aether_slice_instances=counts
    )
    table = table_of(hosts.run(STATUS))
    assert NOT_CHECKED + reason in table
    assert NOT_COMPARED in table


def test_status_compares_no_counts_that_differ_between_hosts(hosts):
    hosts.variables.update(aether_slice_instances=2, aether_check_headers=IN_VAULT)
    hosts.host_variables["n3"]["aether_slice_instances"] = 3
    table = table_of(hosts.run(STATUS))
    assert f"{NOT_COMPARED} differs between n1 and n3" in table
    assert "application" not in table


@pytest.mark.parametrize("playbook", ["status", "capacity", "verify"])
def test_the_settings_of_other_playbooks_do_not_matter(hosts, playbook):
    names = "artifacts_dir blueprint check_headers check_path jar_url report_dir slice_instances"
    hosts.variables.update({f"aether_{name}": IN_VAULT for name in names.split()})
    hosts.variables["aether_window_seconds"] = 0.1
    assert hosts.run(f"pragmatica.aether.{playbook}").code == 0


def test_the_preflight_warns_of_a_key_in_the_environment(hosts, monkeypatch):
    monkeypatch.setenv("AETHER_API_KEY", "key-of-the-job-4711")
    hosts.variables.update(aether_api_key="key-of-the-inventory-4712")
    run = hosts.run("pragmatica.aether.preflight")
    (findings,) = run.of_task("Show the findings")
    assert findings.message.count("WARNING: The environment variable AETHER_API_KEY differs") == 1
    assert "key-of-the" not in run.output
