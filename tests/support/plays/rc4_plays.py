# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays of members on simrc4's World: the collection's operations, without Ansible or waiting.

Only the transport, the clock and the hosts are replaced. A host starts any id that it is told to,
so that the witness sees a spent one.
"""

import random
import re
import threading
import time
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import replace
from unittest import mock

from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import (
    Answer,
    Client,
    EndpointTrouble,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    node,
    plan_info,
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from simrc4.world import World

from support.clusters.fakes import parameters

RC4 = {"name": "1.0.0-rc4", "generation": "rc4", "is_later": False}
STATES = {"join": "started", "stop": "stopped"}


def environment_of(unit):
    return dict(re.findall(r"^Environment=(\w+)=(.*)", unit, re.M))


class Killed(BaseException):
    """The play ends here, as after SIGKILL."""


class Site:
    """``names``: the inventory. ``stride``: the controller sleeps up to so many seconds at once.

    ``kill_in``: the play is killed at that one of its writes, pauses and tasks on hosts.
    ``on_pause``: called in each pause. ``repeated``: aether_repeated_replacements.
    """

    def __init__(self, size=3, seed=1, stride=3.0, **switches):
        self.world, self.random, self.stride = World(seed, **switches), random.Random(seed), stride
        self.names = ["n%d" % n for n in range(1, size + 1)]
        self.units, self.unreachable, self.release = {}, set(), "aaaaaaaaaaaa"
        self.kill_in, self.on_pause, self.touched = None, None, []
        self.repeated, self._defaults = True, {}

    # --- what a user types

    def plan(self, change="start", **options):
        hosts = [self.host(name) for name in self.names]
        options["repeated_replacements"] = self.repeated
        return self.task(plan_info, change=change, hosts=hosts, **options)["plan"]

    def play(self, change="start", **options):
        """Returns the results of the steps. Raises AetherError."""
        plan = self.plan(change, **options)
        is_announced = "There is a downtime" in plan["summary"][0]
        stopping = plan["everyone"] if plan["anew"] and plan["steps"] else ()
        # As playbooks/form_anew.yml does.
        if stopping and not plan["save"] and not options.get("phase"):
            self._refuse_with_majority()
        for name in stopping:
            self._tick()
            with self.world.witness.excusing("announced") if is_announced else nullcontext():
                self.world.stop(name)
        results = [self.step(step) for step in plan["steps"]]
        self.names = plan["members"]
        self.task(quorum_check, require="majority" if self.unreachable else "complete", timeout=60)
        return results

    def step(self, step, **options):
        state = STATES.get(step["action"], "restarted")
        service = {key: step[key] for key in ("entries", "release")}
        service.update(starts_as=step["node_id"], step=step)
        given = {"name": step["node"], "state": state, "step": step, "service": service}
        return self.task(node, **{"api": "rc4", **given, **options})

    def task(self, operation, check_mode=False, **options):
        if operation not in self._defaults:
            needed = {"change": "start"} if operation is plan_info else {}
            self._defaults[operation] = parameters(operation, **needed)
        endpoints = ["%s=http://%s:8080" % (name, name) for name in self.names]
        params = {**self._defaults[operation], "endpoints": endpoints, **options}
        on_host = (lambda *unused: {"changed": True, "changed_files": []}) if check_mode else None
        with (
            self._in_the_world(),
            Session(params, check_mode, None, on_host or self._run) as session,
        ):
            return operation.run(params, session)

    # --- what happens to the hosts

    def reboot(self, *names):
        with self.world.witness.excusing("reboot"):
            self.world.kill(*names)

    def damage_a_copy(self, stream):
        """Damage a replica of the first partition, wait until it stops, and return its member."""
        node_id = self.world.damage_copy(stream)
        self.world.advance(70)
        return node_id.rpartition("-")[0]

    def cut(self, *sides):
        with self.world.witness.excusing("cut"):
            self.world.cut(*sides)

    # --- how it is, without the collection

    def ids(self):
        return [self.world.running[n].id for n in self.names if n in self.world.running]

    def is_whole(self):
        nodes, ids = self.world.running, sorted(self.ids())
        return len(ids) == len(self.names) and all(
            nodes[n].runtime == "ACTIVE" and nodes[n].leader and nodes[n].state.voters == ids
            for n in self.names
        )

    def host(self, name):
        """As plugin_utils/hosts/facts.py has it."""
        unit, seen = self.units.get(name, {}), {"active": name in self.world.running}
        seen.update(enabled=False, last_id=unit.get("starts_as", ""))
        seen.update(peers=unit.get("entries", []), release=unit.get("release", ""))
        seen["jar_releases"] = {seen["release"]: RC4, "current": RC4} if unit else {}
        return {
            "id": name,
            "host": name,
            "endpoint": "%s=http://%s:8080" % (name, name),
            "peer": "%s:%s:8090" % (name, name),
            "socket": "%s:8090" % name,
            "management_port": 8080,
            "in_play": True,
            "retired": False,
            "installed": False,
            "wanted_release": self.release,
            "wanted_generation": "rc4",
            "seen": {} if name in self.unreachable else seen,
        }

    # --- inside

    def _refuse_with_majority(self):
        if self.task(info)["majority"]:
            raise AetherError("refused", "The cluster has a majority now. [outdated_plan]")

    def _tick(self):
        if self.kill_in is not None:
            self.kill_in -= 1
            if self.kill_in < 0:
                self.kill_in = None
                raise Killed

    def _run(self, module, arguments):
        """_aether_service"""
        name = arguments["node_id"]
        self._tick()
        self.touched.append(name)
        self.world.stop(name)
        if arguments["state"] != "stopped":
            self._tick()
            self.units[name] = arguments
            self._tick()
            unit = NodeFiles({}, replace(MemberStep.from_data(arguments["step"]), api="rc4")).unit()
            entries = re.search(r"--peers=(\S+)", unit)[1].split(",")
            peers = dict(entry.split(":")[:2] for entry in entries)
            environ = {**environment_of(unit), "AETHER_API_KEYS": self.world.key + ":plays::ADMIN"}
            self.world.start_node(name, arguments["starts_as"], peers, environ=environ)
        self._tick()
        return {"changed": True, "changed_files": []}

    def _pause(self, seconds):
        self._tick()
        if self.on_pause:
            self.on_pause()
        self.world.advance(max(seconds, self.random.random() * self.stride))

    def _probe(self, endpoint, method, path, body=None, headers=None, most=0):
        try:
            response = self.world.request(endpoint.name, method, path, body or b"", headers)
        except ConnectionRefusedError:
            raise EndpointTrouble("down", "no connection to %s" % endpoint.url) from None
        except TimeoutError:
            raise EndpointTrouble("hanging", "%s does not answer" % endpoint.url) from None
        if "/nodes/" in path and method != "GET":
            self._tick()
        is_text = isinstance(response.body, (str, bytes))
        return Answer(response.status, None if is_text else response.body)

    @contextmanager
    def _in_the_world(self):
        own = threading.get_ident()

        def here(simulated, real):
            return lambda *given: (simulated if threading.get_ident() == own else real)(*given)

        def ask_all(client, question, endpoints=None):
            return [question(e) for e in (client.endpoints if endpoints is None else endpoints)]

        replaced = [
            (time, "time", here(lambda: self.world.now, time.time)),
            (time, "monotonic", here(lambda: self.world.now, time.monotonic)),
            (time, "sleep", here(self._pause, time.sleep)),
            (Client, "probe", self._probe),
            (Client, "ask_all", ask_all),
        ]
        with ExitStack() as stack:
            for place, name, value in replaced:
                stack.enter_context(mock.patch.object(place, name, value))
            yield
