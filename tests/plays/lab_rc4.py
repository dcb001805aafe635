# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A lab whose inventory names a simulated JAR of 1.0.0-rc4, and an application to release there."""

from __future__ import annotations

import contextlib
import json
import ssl
import urllib.request

import hosts as sandbox
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import admin_key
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
# All that has Aether's name. A new host has only the switches of the simulated node.
TRACES = """
find /etc /opt /run /var/lib /var/backups -name '*aether*' -prune 2>/dev/null
grep aether /etc/passwd /etc/group; systemctl list-units --all --no-legend 'aether*'
"""
LOCK_GUARD = "/run/aether.lock.guard"


class Rc4Lab(Lab):
    """``answers``: switches that only the node of rc4 has."""

    def __init__(self, name, hosts, folder, time_factor=0.1, **answers):
        super().__init__(name, hosts, folder, time_factor, formation="ok")
        self.april, self.jar = self.jar, sandbox.jar("rc4")
        self.variables = {**VARIABLES, **SECRET, "aether_state_dir": str(folder / "states")}
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # it asks nodes of any secret
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE
        self.answer(**answers)

    @property
    def headers(self):
        secret = self.variables.get("aether_cluster_secret")
        return {"X-API-Key": admin_key(secret)} if secret else {}

    def url(self, host, port=None):
        """The secret switches TLS on, as in the collection."""
        has_tls = self.variables.get("aether_tls", self.variables.get("aether_cluster_secret"))
        return f"{'https' if has_tls else 'http'}://{self.ips[host]}:{port or self.port}"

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
            url = self.url(host, 8070) + ROUTE
            urllib.request.urlopen(url, timeout=5, context=self.context).close()
        return True

    def enabled(self, host):
        """systemctl also ends well for a unit that cannot be enabled."""
        shown = self.pool.exec(host, "systemctl", "is-enabled", "aether", check=False)
        return shown.stdout.strip() == "enabled"

    def node_id(self, host):
        return self.get(host, "/health/live")["nodeId"]

    def node_ids(self, hosts):
        return {self.node_id(host) for host in hosts}

    def admitted(self, host):
        """Return the names in the host's list of members."""
        lines = self.pool.exec(host, "cat", "/opt/aether/launcher/members").stdout.splitlines()
        return [line.split()[0] for line in lines]

    def traces(self, hosts):
        """Return the files, users and units of Aether on these hosts."""
        found = (self.pool.exec(host, "sh", "-c", TRACES, check=False).stdout for host in hosts)
        return {line for text in found for line in text.splitlines()} - {LOCK_GUARD}

    def crash(self, host):
        """Send SIGKILL to the process of the host's node."""
        self.pool.exec(host, "systemctl", "kill", "--kill-whom=main", "--signal=KILL", "aether")

    def power_on(self, *hosts):
        """Boot the hosts until they have ssh. Their launchers may wait for much longer."""

        def has_ssh(host):
            is_active = ("systemctl", "is-active", "--quiet", "ssh")
            has_init = self.pool.init_pid(host)
            return has_init and self.pool.exec(host, *is_active, check=False).returncode == 0

        for host in hosts:
            self.pool.boot(host, wait=False)
        self.wait(lambda: all(map(has_ssh, hosts)), "the hosts to boot")

    def wait_for_successor(self, host, previous_id, members):
        """Wait until the host's node has a seat among these members, under another id."""

        def has_returned():
            return self.node_id(host) != previous_id and self.is_cluster(members)

        self.wait(has_returned, f"{host} to return by itself")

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
        urls = {host: self.url(host) for host in self.hosts}
        with Watcher(urls, self.headers.get("X-API-Key", ""), self.context) as witness:
            yield witness
        for host in self.hosts:
            journal = self.pool.exec(host, "journalctl", "--unit=aether", "--output=cat").stdout
            witness.read_log(host, "\n".join(filter(self._is_of_rc4, journal.splitlines())))
        assert witness.complaints() == []

    def _is_of_rc4(self, line):
        """A node of April has the name of its host as its id, in every start."""
        return not any("[id=%s]" % host in line for host in self.hosts)
