# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster of real nodes on sandbox hosts: plays change it as a user types them, and are measured."""

from __future__ import annotations

import contextlib
import json
import re
import time
import zipfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Dict, Iterable, List, Mapping, Optional, Sequence

import judge
from built import Application
from client import Requests, Writes, failure
from database import Database
from lab import Lab, Result
from topics import Topic

APPLICATION_PORT = 8070
BLUEPRINT_PLAY = "../tests/sandbox/playbooks/blueprint"
BLUEPRINT = 'id = "org.example:real:1.0.0"\n\n[[slices]]\nartifact = "%s"\ninstances = 2\n'
# Up to seven JVMs share the processors of one machine. They start with less work for the compiler and the collector.
SMALL = {
    "aether_heap": "512m",  # the default; simulated nodes get less
    "aether_gc": "g1",
    "aether_java_options": ["-XX:TieredStopAtLevel=1"],
}
LONGEST_NOTICE = 150  # seconds until members notice a loss; docs/product.md 2 has 117 at most
WARNING = "Warning: each slice has its minimum"
# What results.py reads of a measurement, besides what was done.
MEASURED = ("starts_out_of_sync", "longest_write_gap", "requests", "failed_requests")


class ScenarioFailed(AssertionError):
    """The rest of the scenario cannot be measured. The class Lab raises AssertionError, too."""


class TargetMissed(ScenarioFailed):
    """A figure is not good enough. The next scenario can use the cluster."""


@dataclass(frozen=True)
class Slice:
    """The JAR of a slice, its coordinates, and a path that answers a plain GET."""

    jar: Path
    artifact: str
    route: str

    @classmethod
    def read(cls, jar: Path, route: str) -> Slice:
        """Raises ValueError when the JAR's manifest does not make it a slice."""
        with zipfile.ZipFile(jar) as archive:
            manifest = archive.read("META-INF/MANIFEST.MF").decode().replace("\r\n", "\n")
        found = re.search(r"^Slice-Artifact: (\S+)$", manifest.replace("\n ", ""), re.M)
        if found is None:
            raise ValueError("%s is no slice: its manifest has no Slice-Artifact" % jar)
        return cls(jar, found[1], route)

    @property
    def repository_path(self) -> str:
        group, name, version = self.artifact.split(":")
        folder = "/".join([group.replace(".", "/"), name, version])
        return "/repository/%s/%s-%s.jar" % (folder, name, version)


@dataclass(frozen=True)
class Settings:
    """``play_options``: words that every play gets. ``write_every``: seconds, or 0 for no writes.

    ``folder``: for files to find a cause in. ``report``: called with each measurement.
    """

    play_options: Sequence[str]
    write_every: float
    folder: Path
    report: Callable[[dict], None]
    application: Optional[Application] = None
    config: Optional[dict] = None  # the variables in play_options that the application needs
    linger: float = 120  # seconds for which the client goes on after a play
    minutes: float = 30  # of random plays
    seed: int = 1
    topics: Sequence[Topic] = ()  # of the application, whose messages are counted


class Cluster:
    """``members``: {node id: host}, empty when the cluster has to be formed anew.

    ``has_state``: are the blueprint and the threshold set, so that every member must show them?
    """

    API_PREFIX = "/api"  # of the paths of the management API

    def __init__(self, lab: Lab, slice_: Slice, settings: Settings, database: Optional[Database]):
        self.lab, self.slice, self.settings, self.database = lab, slice_, settings, database
        self.members: Dict[str, str] = {}
        self.has_state = False
        self.deployed: Optional[Application] = None  # the version that serving.py has deployed
        self.pair = None  # the two clusters that switchover.py has left on the hosts
        self.turns: Counter = Counter()  # for scenarios that do something else each time
        self.blueprint = lab.folder / "blueprint.toml"
        self.blueprint.write_text(BLUEPRINT % slice_.artifact, encoding="utf-8")

    # --- before a measurement

    def prepare(self, size: int, with_state: bool = True) -> None:
        """Provide the members n1 to n``size``; form a new cluster only where the present one differs."""
        if sorted(self.members) != ids(size) or self.has_state > with_state:
            self.form(size)
        if with_state and not self.has_state:
            self.play_first(BLUEPRINT_PLAY, self.members, *self.blueprint_options())
            self.has_state = True

    def form(self, size: int, node_ids: Sequence[str] = ()) -> None:
        """Form a new cluster without a blueprint, by default of n1 to n``size``."""
        self.wipe()
        members = self.with_new(*(node_ids or ids(size)))
        self.play_first("site", members)
        self.members = members

    def wipe(self) -> None:
        if self.pair:
            self.pair.sides.wipe()
            self.pair = None
        for host in filter(self.lab.pool.powered, self.lab.hosts):  # else site restores the state
            self.stop_keeper(host)
        self.lab.empty()
        self.members, self.has_state = {}, False
        self.deployed = None

    def stop_keeper(self, host: str) -> None:
        """Stop the host's keeper, and delete the states that it has saved."""
        forget = "systemctl stop aether-keeper.socket aether-keeper; rm -rf /var/lib/aether-state/*"
        self.lab.pool.exec(host, "sh", "-c", forget, check=False)

    def play_first(self, name: str, members: Mapping[str, str], *arguments: str) -> None:
        result = self.play(name, members, *arguments)
        if result.code:
            self.keep(name + time.strftime(" failed %H%M%S"), result.output)
            message = "%s, which had to come first, failed: %s"
            raise ScenarioFailed(message % (name, judge.reason(result.output)))

    def play(self, name: str, members: Mapping[str, str], *arguments: str, others: Sequence[str] = ()) -> Result:
        node_ids = {host: node for node, host in members.items()}
        options = [*self.settings.play_options, *arguments]
        result = self.lab.play(name, list(node_ids), *options, ok=None, ids=node_ids, others=others, **SMALL)
        self.settings.folder.mkdir(parents=True, exist_ok=True)
        last = self.settings.folder / ("last-%s.txt" % Path(name).name)
        last.write_text(result.output, encoding="utf-8")
        dated = self.folder_for("playbooks") / f"{time.strftime('%m%d-%H%M%S')}-{Path(name).name}.txt"
        dated.write_text(result.output, encoding="utf-8")
        return result

    def play_until(self, name: str, line: str, then: Callable, *arguments: str) -> Result:
        """Run a playbook on the members, and give its process to ``then`` when it prints ``line``."""
        node_ids = {host: node for node, host in self.members.items()}
        options = [*self.settings.play_options, *arguments]
        return self.lab.play_until(name, list(node_ids), line, then, *options, ids=node_ids, **SMALL)

    def blueprint_options(self) -> List[str]:
        values = {"sandbox_blueprint_file": self.blueprint, "sandbox_slice_jar": self.slice.jar}
        return [word for name, value in values.items() for word in ("-e", "%s=%s" % (name, value))]

    # --- members and hosts

    def with_new(self, *nodes: str) -> Dict[str, str]:
        """The members and new ones, each on a free host."""
        after = dict(self.members)
        for node in nodes:
            after[node] = self.free_host(node, after)
        return after

    def free_host(self, node: str, members: Mapping[str, str]) -> str:
        """A host for a new node: the one of its name if no member has it."""
        free = [host for host in self.lab.hosts if host not in members.values()]
        return node if node in free else free[-1]

    def without(self, *nodes: str) -> Dict[str, str]:
        return {node: host for node, host in self.members.items() if node not in nodes}

    def lose_power(self, *nodes: str) -> None:
        for node in nodes:
            self.lab.pool.kill(self.members[node])

    def boot(self, *nodes: str) -> None:
        for node in nodes:
            self.lab.pool.boot(self.members[node], wait=False)

    def boot_without_node(self, host: str) -> None:
        """For a host whose node is not a member any more. Another node may use it next."""
        self.lab.boot(host)
        self.stop_keeper(host)
        self.lab.wipe(host)

    def wait_until_unseen(self, gone: str, by: str) -> None:
        def unseen() -> bool:
            nodes = self.lab.get(self.members[by], "/api/status")["cluster"].get("nodes", [])
            return gone not in [node["id"] for node in nodes]

        self.lab.wait(unseen, "%s to notice that %s is gone" % (by, gone), LONGEST_NOTICE)

    def addresses(self, nodes: Iterable[str], port: int) -> List[str]:
        return ["%s:%d" % (self.lab.ips[self.members[node]], port) for node in nodes]

    # --- the measurement

    def measure(
        self,
        what: str,
        play: str,
        after: Mapping[str, str],
        *arguments: str,
        inventory: Optional[Mapping[str, str]] = None,
    ) -> dict:
        """Run a play, and report and return how it went. Raises ScenarioFailed when it did not end well.

        ``after``: the members that there must be then, {node id: host}.
        ``inventory``: the members in the inventory, where they are not the same.
        """
        running = [node for node, host in self.members.items() if self.lab.pool.powered(host)]
        application = self.addresses(running, APPLICATION_PORT)
        with contextlib.ExitStack() as watching:
            witness = watching.enter_context(self.lab.witness({**self.members, **after}))
            requests = writes = None
            if any(failure(member, "GET", self.slice.route) is None for member in application):
                requests = watching.enter_context(Requests(application, self.slice.route))
            if self.settings.write_every and running:
                management = self.addresses(running, self.lab.port)
                writes = watching.enter_context(Writes(management, self.settings.write_every))
            result = self.play(play, inventory or after, *arguments)
            if requests:
                time.sleep(self.settings.linger)
        faults = self.faults(after)
        # Instances beyond the minimum may stay away, if the play says so.
        warned = [fault for fault in faults if " instances (" in fault and WARNING in result.output]
        faults = [fault for fault in faults if fault not in warned]
        if result.code:
            faults.insert(0, "the play failed: " + judge.reason(result.output))
        record = {
            "what": what,
            "ended": "; ".join(faults) or "well",
            "warned": "; ".join(warned) or None,
            "starts_out_of_sync": (
                judge.starts_out_of_sync(witness.timeline) if self.has_state else None
            ),
            "seconds": round(result.seconds, 1),
            "longest_write_gap": round(writes.longest_gap, 1) if writes else None,
            "requests": requests.sent if requests else None,
            "failed_requests": requests.failed if requests else None,
        }
        failures = requests.failures if requests else []
        name = what + time.strftime(" failed %H%M%S") if faults else what
        self.keep(name, result.output, witness.table(), record, *failures)
        self.members = {} if faults else dict(after)
        self.settings.report(record)
        if faults:
            raise ScenarioFailed(record["ended"])
        return record

    def measure_return(self, what: str, seconds: float) -> None:
        """Report how long the members take until all is well again, while no play runs. Raises ScenarioFailed after so many seconds."""
        began = time.monotonic()
        faults = self.faults(self.members)
        while faults and time.monotonic() - began < seconds:
            time.sleep(2)
            faults = self.faults(self.members)
        self.judged(what, "; ".join(faults) or "well", time.monotonic() - began)

    def judged(self, what: str, ended: str, seconds: float) -> None:
        """Report a time that is not that of a play. Raises ScenarioFailed unless it succeeded."""
        record = dict(dict.fromkeys(MEASURED), what=what, ended=ended, seconds=round(seconds, 1))
        self.settings.report(record)
        if ended != "well":
            self.keep(what + time.strftime(" failed %H%M%S"), "", record)
            raise ScenarioFailed(ended)

    def faults(self, members: Mapping[str, str]) -> List[str]:
        """What is not as it must be after a play, each with the nodes that show it."""
        found: Dict[str, List[str]] = {}
        running = {node: self.running(node, host) for node, host in members.items()}
        for node, host in members.items():
            for fault in self.faults_of(host, list(members), running):
                found.setdefault(fault, []).append(node)
        # A few members may show an old entry of an instance (docs/product.md 5).
        for fault in [f for f, nodes in found.items() if " instances (" in f and 2 * len(nodes) < len(members)]:
            del found[fault]
        for host in set(self.lab.hosts) - set(members.values()):
            if self.lab.pool.powered(host) and self.lab.runs(host):
                found.setdefault("still running", []).append("host " + host)
        application = self.addresses(members, APPLICATION_PORT) if members == self.members else []
        if self.has_state and application and all(failure(a, "GET", self.slice.route) for a in application):
            found["slice down"] = list(members)
        return ["%s: %s" % (fault, ", ".join(nodes)) for fault, nodes in found.items()]

    def running(self, node: str, host: str) -> List[str]:
        """The slices that a node has loaded, and that have become active there, as the cluster's events tell."""
        try:
            loaded = self.lab.get(host, "/api/node/slices").get("slices", [])
            events = self.lab.get(host, "/api/events")
        except (OSError, ValueError):
            return []
        told = [(e["timestamp"], e["type"], e.get("details", {})) for e in events]
        last = {d["artifact"]: kind for _at, kind, d in sorted(told, key=lambda t: t[0]) if d.get("nodeId") == node and "artifact" in d}
        return [artifact for artifact in loaded if last.get(artifact) == "DEPLOYMENT_COMPLETED"]

    def faults_of(self, host: str, peer_list: Sequence[str], running: Mapping[str, Sequence[str]]) -> List[str]:
        try:
            found = judge.faults(lambda path: self.lab.get(host, path), peer_list, self.has_state, running)
        except (OSError, ValueError):
            return ["no answer"]
        if self.has_state and not self.has_jar(host):
            found.append("artifact lost")
        return found

    def has_jar(self, host: str) -> bool:
        """Whether the host's disk or the cluster's repository has the JAR of the slice."""
        path = "/var/lib/aether" + self.slice.repository_path
        address = "%s:%d" % (self.lab.ips[host], self.lab.port)
        on_disk = self.lab.pool.exec(host, "test", "-e", path, check=False).returncode == 0
        return on_disk or failure(address, "GET", self.slice.repository_path) is None

    def folder_for(self, what: str) -> Path:
        folder = self.settings.folder / re.sub(r"\W+", "-", what).strip("-")
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def keep(self, what: str, output: str, *seen: object) -> None:
        """Keep the logs of nodes and keepers, and what was seen. They replace those of the same name."""
        folder = self.folder_for(what)
        (folder / "play.txt").write_text(output, encoding="utf-8")
        text = "".join("%s\n" % (s if isinstance(s, str) else json.dumps(s)) for s in seen)
        (folder / "seen.txt").write_text(text, encoding="utf-8")
        for host in filter(self.lab.pool.powered, self.lab.hosts):
            journal = self.lab.pool.exec(
                host, "journalctl", "--unit=aether*", "--output=short-precise", check=False
            )
            (folder / ("journal-%s.txt" % host)).write_text(journal.stdout, encoding="utf-8")


def ids(size: int) -> List[str]:
    return ["n%d" % number for number in range(1, size + 1)]
