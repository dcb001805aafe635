# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook authority never replaces the key with which the nodes' certificates are signed."""

import pytest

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
