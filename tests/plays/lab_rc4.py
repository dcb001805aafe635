# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A lab whose inventory names a simulated JAR of 1.0.0-rc4, and an application to release there."""

from __future__ import annotations

import contextlib
import json
import urllib.request

import hosts as sandbox
from lab import Lab
from simrc4.switches import OWN_FILE
from simrc4.witness import Watcher
from support.files.slice_jars import slice_jar

CART, ROUTE = "org.example:cart:1.0.0", "/notes/count"
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = %d\n'
SECRET = {"aether_cluster_secret": "a secret of the cluster"}
VARIABLES = {
    "aether_keeper": True,
    "aether_min_healthy_time": 1,
    "aether_yes": True,  # nobody is there to confirm
}


class Rc4Lab(Lab):
    """``answers``: switches that only the node of rc4 has."""

    def __init__(self, name, hosts, folder, time_factor=0.1, **answers):
        super().__init__(name, hosts, folder, time_factor, formation="ok")
        self.april, self.jar = self.jar, sandbox.jar("rc4")
        self.variables = {**VARIABLES, **SECRET, "aether_state_dir": str(folder / "states")}
        if answers.get("founder_retires"):
            self.variables["aether_repeated_replacements"] = True
        self.answer(**answers)

    def answer(self, **switches):
        """For the next start of each node."""
        for host in self.hosts:
            self.pool.exec(host, "sh", "-c", "cat > " + OWN_FILE, input=json.dumps(switches))

    def release_shop(self, hosts, instances=3, **variables):
        (self.folder / "shop.toml").write_text(SHOP % (CART, instances))
        slice_jar(self.folder / "cart-1.0.0.jar", CART, routes=[("GET", ROUTE, "public")])
        given = {"aether_blueprint": "shop.toml", "aether_check_path": ROUTE}
        self.play("deploy", hosts, given=given, **variables)

    def serves(self, hosts):
        """Whether the application answers on each of these hosts."""
        for host in hosts:
            url = "http://%s:8070%s" % (self.ips[host], ROUTE)
            urllib.request.urlopen(url, timeout=5).close()
        return True

    def enabled(self, host):
        """systemctl also ends well for a unit that cannot be enabled."""
        shown = self.pool.exec(host, "systemctl", "is-enabled", "aether", check=False)
        return shown.stdout.strip() == "enabled"

    def node_id(self, host):
        return self.get(host, "/health/live")["nodeId"]

    def is_cluster(self, hosts):
        """Whether each of these hosts has exactly their processes as its voters."""
        ids = {host: self.node_id(host) for host in hosts}
        for host, own in ids.items():
            voting = self.get(host, "/api/v1/nodes/status/" + own)["voterReconfiguration"]
            if (voting["stage"], set(voting["installedVoters"])) != ("STABLE", set(ids.values())):
                return False
        return True

    @contextlib.contextmanager
    def watched(self):
        """No id starts twice meanwhile, and no majority is lost without an excuse."""
        with Watcher({host: self.url(host) for host in self.hosts}) as witness:
            yield witness
        for host in self.hosts:
            journal = self.pool.exec(host, "journalctl", "--unit=aether", "--output=cat").stdout
            witness.read_log(host, "\n".join(filter(self._is_of_rc4, journal.splitlines())))
        assert witness.complaints() == []

    def _is_of_rc4(self, line):
        """A node of April has the name of its host as its id, in every start."""
        return not any("[id=%s]" % host in line for host in self.hosts)
