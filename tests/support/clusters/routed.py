# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster whose slices have routes: org.example:NAME serves GET /NAME."""

from __future__ import annotations

import contextlib

from client import failure
from direct_reads import read_directly
from simnode.testing import SimCluster, with_application


def artifact(name, version="1.0.0"):
    return f"org.example:{name}:{version}"


def blueprint(application, version="1.0.0", **counts):
    """Return the text of a blueprint. ``version`` is that of its slices."""
    lines = [f'id = "{artifact(application)}"']
    for name, count in counts.items():
        lines += ["[[slices]]", f'artifact = "{artifact(name, version)}"']
        lines += [f"instances = {count}", "minAvailable = 1"]
    return "\n".join(lines) + "\n"


def without_jars(node):
    """Return an aether.toml with the local repository, which pretends to have every slice."""
    return with_application(node).replace('"builtin"', '"local", "builtin"')


def _fails(address, path):
    response = read_directly("GET", f"http://{address}{path}", {})
    return response.status >= 300 if response else bool(failure(address, "GET", path))


class RoutedCluster(SimCluster):
    """Its changes go straight to the API, past every guard of the collection."""

    def start(self, node, peers=None, **options):
        return super().start(node, peers, **{"toml": self._configuration, **options})

    def _configuration(self, node):
        """Give each section of a publisher or subscriber a topic, named as its last word."""
        pairs = [self.defaults.get(switch, "") for switch in ("publishers", "subscribers")]
        text = without_jars(node)
        for section in sorted({pair.partition("=")[2] for pair in " ".join(pairs).split()}):
            text += f'[{section}]\ntopic_name = "{section.rpartition(".")[2]}"\n'
        return text

    def losing(self, publisher, subscriber, version="1.0.0"):
        """Publish through each member; return those whose message does not reach the subscriber."""
        sent = {node: self.publish(node, artifact(publisher, version)) for node in self.running()}
        received = self.received(artifact(subscriber, version))
        return [node for node, message in sent.items() if message not in received]

    def deploy(self, application, version="1.0.0", **counts):
        self.post(self.running()[0], "/api/blueprint", blueprint(application, version, **counts))
        for name, count in counts.items():
            self.wait_for_count(name, count, version)

    def scale(self, name, count, version="1.0.0"):
        request = {"artifact": artifact(name, version), "instances": count}
        self.post(self.running()[0], "/api/scale", request)
        self.wait_for_count(name, count, version)

    def autoscale_to(self, name, count):
        self.autoscale("n1", artifact(name), count)
        self.wait_for_count(name, count)

    def lose_routes(self):
        """Run another application on every member and remove it, which empties all tables."""
        self.deploy("passing", guest=len(self.running()))
        self.request("DELETE", self.running()[0], f"/api/blueprint/{artifact('passing')}")
        self.wait_for_count("guest", 0)
        self.wait(lambda: not any(map(self.table, self.running())), "empty tables")

    def running(self):
        return [node for node, run in self._runs.items() if not run.done()]

    def hosts(self, name, version="1.0.0"):
        return sorted(self._states(self.running()[0], artifact(name, version)))

    def table(self, node):
        """Return the hosts that a member knows for each path."""
        routes = self.get(node, "/api/node/routes").get("routes", [])
        return {route["path"]: route["nodes"] for route in routes}

    def unreachable(self, *names):
        """Ask each slice on each member; return the failing members of those that have any."""
        failing = {}
        for node in self.running():
            address = f"127.0.0.1:{self.nodes[node].settings.app_port}"
            for name in names:
                if _fails(address, f"/{name}"):
                    failing.setdefault(name, []).append(node)
        return failing

    def wait_for_count(self, name, count, version="1.0.0"):
        def is_shown_by(node):
            states = self._states(node, artifact(name, version))
            return list(states.values()) == ["ACTIVE"] * count

        self.wait(lambda: all(map(is_shown_by, self.running())), f"{count} instances of {name}")

    def wait_for_entry(self, name, state):
        """Return the member whose instance every member shows in this state."""

        def hosts_shown_by(node):
            states = self._states(node, artifact(name))
            return [host for host in states if states[host] == state]

        self.wait(lambda: all(map(hosts_shown_by, self.running())), f"{name} to be {state}")
        return hosts_shown_by(self.running()[0])[0]

    def _states(self, node, coordinates):
        for entry in self.get(node, "/api/slices").get("slices", []):
            if entry["artifact"] == coordinates:
                return {instance["nodeId"]: instance["state"] for instance in entry["instances"]}
        return {}


@contextlib.contextmanager
def routed_cluster(size, counts, **switches):
    """Start members that run the application "shop", with so many instances of each slice."""
    with RoutedCluster(size, **{"time_factor": 0.04, "routed": "org.example", **switches}) as made:
        made.start_all()
        made.deploy("shop", **counts)
        yield made
