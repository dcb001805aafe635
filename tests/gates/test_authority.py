# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook authority gives the controller what follows from the cluster's secret."""

import pytest

AUTHORITY = "pragmatica.aether.authority"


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
