# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster of 1.0.0-rc4 for the scenarios that apply to it (docs/product-rc4.md 8 and 9)."""

from __future__ import annotations

import json
import shutil
from contextlib import nullcontext

import judge
from client import Requests, failure
from cluster import APPLICATION_PORT, BLUEPRINT_PLAY, MEASURED, Cluster, ScenarioFailed
from simrc4.witness import Watcher

SCENARIOS = (
    *("rehearse", "form", "blueprint", "save-and-restore", "full-restart"),
    *("grow-to-5", "roll", "shrink-to-3"),
)
# The packet filter lets HAProxy reach only the keepers' health check.
GIVEN = json.dumps(
    {
        "aether_cluster_secret": "a secret for sandbox hosts",
        "aether_keeper": True,
        "aether_yes": True,
    }
)
THRESHOLD = {"metric": "cpu.usage", "warning": 0.6, "critical": 0.85}
DOWNTIME = "There is a downtime"


class Rc4Cluster(Cluster):
    API_PREFIX = "/api/v1"

    def __init__(self, *given):
        super().__init__(*given)
        text = self.blueprint.read_text(encoding="utf-8")
        self.blueprint.write_text(text.replace("instances = 2", "instances = 3"), encoding="utf-8")
        shutil.copy(self.slice.jar, self.lab.folder)  # deploy looks beside the blueprint

    def play(self, name, members, *arguments):
        if name != BLUEPRINT_PLAY:
            return super().play(name, members, "-e", GIVEN, *arguments)
        result = self.play("deploy", members, "-e", "aether_blueprint=%s" % self.blueprint)
        if not result.code:
            host = next(iter(members.values()))
            self.lab.request("POST", host, f"{self.API_PREFIX}/thresholds", json.dumps(THRESHOLD))
        return result

    def measure(self, what, play, after, *arguments, inventory=None):
        """The majority may be lost only if the play has announced that."""
        application = self.addresses(self.members, APPLICATION_PORT)
        serves = any(failure(member, "GET", self.slice.route) is None for member in application)
        with (
            Watcher({host: self.lab.url(host) for host in self.lab.hosts}) as witness,
            Requests(application, self.slice.route) if serves else nullcontext() as requests,
        ):
            result = self.play(play, inventory or after, *arguments)
        faults = ["the play failed: " + judge.reason(result.output)] if result.code else []
        faults += self.faults(after)
        lost = [span for span in witness.spans if DOWNTIME not in result.output]
        faults += ["the majority was lost"] if lost and self.members else []
        faults += ["%s was started twice" % node_id for node_id in witness.reused_ids()]
        record = dict.fromkeys(MEASURED)
        record.update(what=what, ended="; ".join(faults) or "well")
        record.update(seconds=round(result.seconds, 1))
        if requests:
            record.update(requests=requests.sent, failed_requests=requests.failed)
        self.keep(what, result.output, record)
        self.members = {} if faults else dict(after)
        self.settings.report(record)
        if faults:
            raise ScenarioFailed(record["ended"])
        return record

    def faults(self, members):
        try:
            ids = {host: self.lab.get(host, "/health/live")["nodeId"] for host in members.values()}
            found = [(fault, host) for host in ids for fault in self._faults_of(host, ids)]
        except (OSError, ValueError, KeyError) as error:
            return ["no answer: %r" % error]
        others = filter(self.lab.pool.powered, set(self.lab.hosts) - set(ids))
        found += [("still running", host) for host in others if self.lab.runs(host)]
        return ["%s: %s" % entry for entry in found]

    def _faults_of(self, host, ids):
        def get(path):
            return self.lab.get(host, self.API_PREFIX + path)

        voting = get("/nodes/status/" + ids[host])["voterReconfiguration"]
        if (voting["stage"], set(voting["installedVoters"])) != ("STABLE", set(ids.values())):
            yield "wrong voters"
        if not self.has_state:
            return
        levels = [{name: level.get(name) for name in THRESHOLD} for level in get("/thresholds")]
        if not get("/blueprints").get("blueprints") or THRESHOLD not in levels:
            yield "state lost"
        if failure("%s:%d" % (self.lab.ips[host], APPLICATION_PORT), "GET", self.slice.route):
            yield "slice down"
