# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may read the keepers, and a port that is taken while a node is down."""

from __future__ import annotations

import pytest
from lab_rc4 import Rc4Lab

THREE = ["n1", "n2", "n3"]
OUTSIDE = "outside"
TAKE_PORT = "import socket, time; s = socket.socket(2, 2); s.bind(('', 8190)); time.sleep(300)"


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Rc4Lab("t-closed", [*THREE, OUTSIDE], tmp_path_factory.mktemp("closed")) as made:
        made.pool.add_witness()
        made.variables["aether_keeper"] = True
        made.play("site", THREE)
        made.release_shop(THREE)
        made.wait(lambda: made.has_saved("org.example:shop", *THREE), "the keepers to save")
        yield made


def status_of_keeper(lab, source, path):
    url = f"http://{lab.ips['n1']}:9186{path}"
    return lab.pool.exec(source, "curl", "-so", "/dev/null", "-w", "%{http_code}", url).stdout


def test_a_stranger_gets_only_the_health_check(lab):
    assert status_of_keeper(lab, OUTSIDE, "/") == "403"
    assert status_of_keeper(lab, OUTSIDE, "/ready") == "200"
    assert status_of_keeper(lab, "n2", "/") == "200"


def test_the_plan_names_a_port_that_was_taken_while_the_node_was_down(lab):
    lab.pool.exec("n3", "systemctl", "stop", "aether")
    lab.pool.exec("n3", "systemd-run", "python3", "-c", TAKE_PORT)
    used_ids = lab.pool.exec("n3", "cat", "/var/lib/aether/used-ids").stdout
    refused = lab.play("site", THREE, ok=False)
    assert "n3: the gossip port (aether_cluster_port + 100) is 8190/udp" in refused.text
    assert lab.pool.exec("n3", "cat", "/var/lib/aether/used-ids").stdout == used_ids


def test_status_reads_the_keepers_while_no_node_runs(lab):
    for host in THREE:
        lab.pool.exec(host, "systemctl", "stop", "aether")
    shown = lab.play("status", THREE, ok=None).text
    assert "Saved state: version" in shown, shown
