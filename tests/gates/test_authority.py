# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook authority keeps its key, and the role aether_tls proves the issued certificates."""

import pytest
from local_hosts import play

AUTHORITY = "pragmatica.aether.authority"


@pytest.mark.processes
def test_a_wrong_passphrase_leaves_the_key_as_it_is(hosts, tmp_path):
    folder = tmp_path / "authority"
    hosts.variables.update(aether_tls_own_ca=str(folder), aether_tls_ca_passphrase="the right one")
    run = hosts.run(AUTHORITY)
    assert run.code == 0, run.output
    key = (folder / "ca.key").read_bytes()

    hosts.variables["aether_tls_ca_passphrase"] = "a wrong one"
    assert hosts.run(AUTHORITY).code != 0
    assert (folder / "ca.key").read_bytes() == key


@pytest.mark.processes
def test_the_role_proves_the_client_certificate_of_the_plays_environment(empty_hosts, tmp_path):
    hosts = empty_hosts
    hosts.variables.update(aether_api="runbook", aether_tls=True)
    hosts.variables["aether_tls_own_ca"] = str(tmp_path / "authority")
    assert hosts.run(AUTHORITY).code == 0
    broken = tmp_path / "broken.pem"
    broken.write_text("no certificate")

    environment = {"AETHER_CLIENT_CERT": str(broken)}
    run = hosts.run([play("aether_tls", serial=None, environment=environment)])
    assert "No credentials were written on" in run.failures[0].message
    assert "'client_cert' or 'client_key' lacks its certificate" in run.failures[0].message


@pytest.mark.processes
def test_the_controller_gets_the_ca_once_for_each_secret(empty_hosts, tmp_path):
    hosts = empty_hosts
    hosts.variables["aether_access_dir"] = str(tmp_path / "access")
    folder = tmp_path / "access" / "aether_nodes"
    certificates = []
    for secret in ("the first secret of all", "the first secret of all", "the second secret"):
        hosts.variables["aether_cluster_secret"] = secret
        run = hosts.run(AUTHORITY)
        assert run.code == 0, run.output
        certificates.append((folder / "ca.pem").read_text())
    assert certificates[0] == certificates[1] != certificates[2]
    assert "-----BEGIN CERTIFICATE-----" in certificates[2]
    assert "AETHER_API_KEY=aeth_" in (folder / "cli.env").read_text()
    assert (folder / "cli.env").stat().st_mode & 0o777 == 0o600
