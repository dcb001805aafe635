# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""adopt with three hosts that were each installed in another way, and with a step that fails."""

from __future__ import annotations

import by_hand
import pytest
from lab import BLUEPRINT, SLICES, Lab, slice_jar

THREE = ["n1", "n2", "n3"]
PACKAGED = "/usr/lib/systemd/system/shop.service"
DROP_INS = "/etc/systemd/system/shop.service.d/"
JAVA = "java -Xmx128m -Dmaven.repo.local=jars -jar node.jar --config=shop.toml"
SETTINGS = "SYNC_RETRY_INTERVAL_MS=300 SHOP_MODE=live NODE_ID=%s CLUSTER_PEERS=%s"
UNIT = "[Service]\nWorkingDirectory=/opt/shop\nExecStart=/usr/bin/env %s\n" % JAVA


def install_in_a_folder(lab, host, jars):
    files = {"node.jar": lab.jar.read_bytes(), "shop.toml": by_hand.TOML}
    for path, content in {**files, **{"jars/" + p: jar for p, jar in jars.items()}}.items():
        by_hand.put(lab, host, "/opt/shop/" + path, content)


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    """n1 has a unit of another name with drop-ins, n2 none. Both run as root."""
    folder = tmp_path_factory.mktemp("odd")
    with Lab("t-odd", THREE, folder, time_factor=0.5, formation="ok", artifacts="none") as made:
        names = [entry["artifact"].split(":") for entry in SLICES]
        jars = {"org/example/{1}/{2}/{1}-{2}.jar".format(*name): slice_jar() for name in names}
        settings = {host: SETTINGS % (host, by_hand.peers(made, THREE)) for host in THREE}
        install_in_a_folder(made, "n1", jars)
        by_hand.put(made, "n1", PACKAGED, UNIT)
        by_hand.put(made, "n1", DROP_INS + "env.conf", "[Service]\nEnvironment=" + settings["n1"])
        by_hand.put(made, "n1", DROP_INS + "nice.conf", "[Service]\nNice=1\n")
        install_in_a_folder(made, "n2", jars)
        by_hand.install(made, "n3", THREE, jars)
        detached = "cd /opt/shop && setsid -f env %s %s > /var/log/shop.log 2>&1 < /dev/null"
        commands = {"n1": "systemctl start shop", "n2": detached % (settings["n2"], JAVA)}
        by_hand.start(made, THREE, commands)
        made.request("POST", "n1", "/api/blueprint", BLUEPRINT)
        made.wait(lambda: made.active("n1") == 5, "the slices to be active")
        made.variables = {"aether_jar": ""}
        yield made


def command(lab, host):
    return lab.pool.exec(host, "ps", "-ww", "-o", "user=,args=", "-C", "java").stdout


def test_a_step_that_fails_is_undone_and_the_next_run_goes_on(lab):
    printed = by_hand.paste(lab, lab.play("adopt", THREE, "--check", ok=False).output)
    wrong = {"aether_java_options": ["-XX:Nothing"], "aether_adopt_accept": ["aether_java_options"]}
    failed = lab.play("adopt", THREE, *printed, *lab.of_hosts(n2=wrong), ok=False)
    assert "n2 has its previous configuration and JAR again" in failed.text, failed.tail()
    assert command(lab, "n2").split() == ["root", *JAVA.split()]
    assert by_hand.environment(lab, "n2")["SHOP_MODE"] == "live"

    lab.play("adopt", THREE, *printed)
    for host in THREE:
        assert command(lab, host).startswith("aether ")
        assert command(lab, host).count("/opt/aether/current/aether-node.jar") == 1
        assert lab.active(host) == 5
    assert by_hand.environment(lab, "n1", "shop")["SHOP_MODE"] == "live"
    assert lab.pool.exec("n1", "ls", DROP_INS).stdout.split() == ["nice.conf"]
    copies = "/var/backups/shop-before-adopt"
    assert "NODE_ID=n1" in by_hand.read(lab, "n1", copies + DROP_INS + "env.conf")
