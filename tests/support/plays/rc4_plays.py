# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays of members on simrc4's World: the collection's operations, without Ansible or waiting.

Only the transport, the clock and systemd are replaced. Each host runs the real launcher.
"""

import random
import re
import threading
import time
from contextlib import ExitStack, contextmanager, nullcontext
from functools import cache, partial
from unittest import mock

from ansible_collections.pragmatica.aether.plugins.action._aether_admission import widened
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import (
    Answer,
    Client,
    EndpointTrouble,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import node
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import (
    MemberHost,
    Session,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles

from support.clusters.fakes import parameters
from support.hosts.launched_hosts import LaunchedWorld

RC4 = {"name": "1.0.0-rc4", "generation": "rc4", "is_later": False}
BOOT_TIME = 10.0  # seconds
STATES = {"join": "started", "stop": "stopped"}


def environment_of(unit):
    return dict(re.findall(r"^Environment=(\w+)=(.*)", unit, re.M))


@cache
def _environment_on(host):
    step = {"node": "n", "entries": [f"n:{host}:8090"]}
    variables = environment_of(NodeFiles({}, MemberStep.from_data(step)).unit())
    # These hosts have no files, so the world gives the secret and the keys as variables.
    return {name: value for name, value in variables.items() if not name.endswith("_FILE")}


class Killed(BaseException):
    """The play ends here, as after SIGKILL."""


class Site:
    """``names``: the inventory. ``stride``: the controller sleeps up to so many seconds at once.

    ``kill_in``: the play is killed at that one of its writes, pauses and tasks on hosts.
    ``on_pause``: called in each pause. ``config``: what aether_config adds to aether.toml.
    ``reads_logs``: whether the hosts tell which of their copies are damaged.
    ``tells_seats``: whether they tell that their node has had a seat. They have no saved states.
    ``load``: the load average of each host, which has two cores.
    ``touched``: the members whose service a play has stopped or started.
    """

    def __init__(self, size=3, seed=1, stride=3.0, **switches):
        self.world = LaunchedWorld(seed, **switches)
        self.random = random.Random(seed)
        self.stride = stride
        self.names = ["n%d" % n for n in range(1, size + 1)]
        self.unreachable = set()
        self.release = "aaaaaaaaaaaa"
        self.config = ""
        self.reads_logs = True
        self.tells_seats = False
        self.load = 0.5
        self.kill_in = None
        self.on_pause = None
        self.touched = []
        self._defaults = {}

    # --- what a user types

    def plan(self, change="start", hosts=None, **options):
        return self.task(plan_info, change=change, hosts=hosts or self.hosts(), **options)["plan"]

    def play(self, change="start", **options):
        """Returns the results of the steps. Raises AetherError."""
        plan = self.plan(change, **options)
        self.admit(plan)
        is_announced = "There is a downtime" in plan["summary"][0]
        stopping = plan["everyone"] if plan["anew"] and plan["steps"] else ()
        # As playbooks/form_anew.yml does.
        if stopping and not plan["save"] and not options.get("phase"):
            self._refuse_with_majority()
        for unit in self._units(stopping):
            self._tick()
            with self.world.witness.excusing("announced") if is_announced else nullcontext():
                self._stop(unit)
        results = [self.step(step) for step in plan["steps"]]
        self.names = plan["members"]
        for unit in self._units(self.names):
            if unit.has_launcher:
                unit.list_members(self._lines(self.names))
        self.task(quorum_check, require="majority" if self.unreachable else "complete", timeout=60)
        return results

    def admit(self, plan):
        """As _aether_admission before the steps."""
        units = self._units(plan["everyone"])
        lines = self._lines(plan["members"])
        if not any(step["action"] == "form" for step in plan["steps"]):
            running = [unit for unit in units if unit.host in self.world.running]
            present = dict.fromkeys(line for unit in running for line in unit.lines)
            lines = widened(list(present), lines)
        starting = self._units(step["node"] for step in plan["steps"] if step["action"] != "stop")
        for unit in units:
            if unit.has_launcher or unit in starting:
                unit.list_members(lines)

    def step(self, step, **options):
        state = STATES.get(step["action"], "restarted")
        service = {"enabled": False}
        if state != "stopped":
            service = {"enabled": True, "files": self.config, "release": step["release"]}
        given = {"name": step["node"], "state": state, "step": step, "service": service}
        return self.task(node, **{**given, **options})

    def task(self, operation, check_mode=False, **options):
        if operation not in self._defaults:
            needed = {"change": "start"} if operation is plan_info else {}
            self._defaults[operation] = parameters(operation, **needed)
        endpoints = [f"{name}=http://{name}:8080" for name in self.names]
        params = {**self._defaults[operation], "endpoints": endpoints, **options}
        on_host = partial(self._run, check_mode=check_mode)

        def run_on_member(module, arguments):
            if arguments.get("request") == "copy_logs":
                return {"answer": self._histories(arguments["arguments"]["node_id"])}
            return on_host(module, arguments)

        with self._in_the_world(), Session(params, check_mode, None, on_host) as session:
            session.host_of_member = lambda _name: MemberHost(run_on_member, None)
            return operation.run(params, session)

    # --- what happens to the hosts

    def form_without_adapter(self):
        """Form the cluster as release 0.15.0 of the collection has."""
        self.world.form(len(self.names), adapter=False)
        for name in self.names:
            unit = self.world.unit(name)
            unit.member = name
            unit.release = self.release
            (unit.folder / "used-ids").write_text(f"{name}-1\n", encoding="utf-8")

    def reboot(self, *hosts):
        """The units that are enabled start again."""
        self.shut_down(*hosts)
        for unit in map(self.world.unit, hosts):
            if unit.is_enabled:
                unit.start(BOOT_TIME)

    def shut_down(self, *hosts):
        """The nodes end at once, and nothing starts their units until a play does."""
        for host in hosts:
            self.world.unit(host).deactivate()
        self.crash(*hosts)

    def crash(self, *hosts):
        with self.world.witness.excusing("crash"):
            self.world.kill(*hosts)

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

    def leader(self):
        (host,) = [host for host, node in self.world.running.items() if node.can_write()]
        return host

    def seats(self):
        """Return the number of voters, and the number that the cluster is to have."""
        state = self.world.running[self.leader()].state
        return len(state.voters), state.wanted

    def machine_of(self, member):
        return member

    def hosts(self):
        return [self.host(name) for name in self.names]

    def host(self, name):
        """As plugin_utils/hosts/facts.py has it."""
        unit = self.world.unit(name)
        seen = self._seen(unit)
        wanted = {}
        if seen["active"] and unit.config != self.config:
            seen.update(foreign=[], command=["java", "-Dfiles=previous"])
            wanted["arguments"] = ["-Dfiles=wanted"]
        return {
            "id": name,
            "host": name,
            "endpoint": "%s=http://%s:8080" % (name, name),
            "peer": "%s:%s:8090" % (name, name),
            "socket": "%s:8090" % name,
            "management_port": 8080,
            "in_play": True,
            "installed": False,
            "wanted_release": self.release,
            "wanted": wanted,
            "seen": {} if name in self.unreachable else seen,
        }

    # --- inside

    def _seen(self, unit):
        lacks_adapter = bool(unit.member) and not unit.has_launcher
        listed = {member.name: member.socket for member in unit.files.members()}
        peers = [f"{name}:{socket}" for name, socket in listed.items() if unit.has_launcher]
        if lacks_adapter:
            peers = list(map(":".join, self.world.runs[unit.host].node.settings.peers.items()))
        return {
            "active": unit.host in self.world.running,
            "enabled": unit.is_enabled,
            "last_id": "".join(unit.history.used_ids()[-1:]),
            "has_had_seat": self.tells_seats and unit.history.has_had_seat,
            "peers": peers,
            "members": unit.lines,
            "has_launcher": unit.has_launcher,
            "lacks_adapter": lacks_adapter,
            "release": unit.release,
            "jar_releases": {unit.release: RC4, "current": RC4} if unit.member else {},
        }

    def _units(self, members):
        machines = [self.machine_of(member) for member in members]
        return [self.world.unit(name) for name in machines if name not in self.unreachable]

    def _lines(self, members):
        hosts = {member: self.machine_of(member) for member in members}
        return [f"{n} {h}:8090 http://{h}:8080 http://{h}:8095" for n, h in hosts.items()]

    def _refuse_with_majority(self):
        if self.task(info)["majority"]:
            raise AetherError("refused", "The cluster has a majority now. [outdated_plan]")

    def _tick(self):
        if self.kill_in is not None:
            self.kill_in -= 1
            if self.kill_in < 0:
                self.kill_in = None
                raise Killed

    def _run(self, module, arguments, check_mode=False):
        """_aether_service"""
        if check_mode:
            return {"changed": True, "changed_files": []}
        name = arguments["node_id"]
        unit = self.world.unit(self.machine_of(name))
        state = arguments.get("state")
        self._tick()
        if unit.host in self.unreachable:
            return {"unreachable": True}
        self._write_files(unit, arguments)
        if "launcher" in arguments:
            if not unit.has_launcher:
                return {"failed": True, "msg": "The node has no launcher. [no_adapter]"}
            unit.direct_launcher(arguments["launcher"])
        if not state:
            report = {"start": {"load": self.load, "cores": 2}} if "timeout" in arguments else {}
            return {"changed": False, "changed_files": [], **report}

        self.touched.append(name)
        was_enabled = unit.is_enabled
        unit.is_enabled = arguments.get("enabled", was_enabled)
        if state == "stopped":
            is_changed = unit.host in self.world.running or unit.is_enabled != was_enabled
            self._stop(unit)
            self._tick()
            return {"changed": is_changed, "changed_files": []}
        unit.stop()
        self._tick()
        unit.invite(arguments.get("identity", {}).get("peers", []))
        unit.start()
        self.world.advance(0)
        self._tick()
        report = {"start": unit.report()} if arguments.get("report", True) else {}
        return {"changed": True, "changed_files": [], **report}

    def _histories(self, node_id):
        """Tell for each copy of this id whether its log is whole."""
        states = [node.state for node in self.world.running.values() if node.id == node_id]
        if not (states and self.reads_logs):
            return {}
        return {
            f"{name}:{number}": [name, number, node_id] not in states[0].damaged
            for name, stream in states[0].streams.items()
            for number, partition in enumerate(stream["partitions"])
            if node_id in partition["copies"]
        }

    def _write_files(self, unit, arguments):
        if arguments.get("former"):
            unit.config = unit.previous_config
        elif "files" in arguments:
            unit.previous_config = unit.config
            unit.config = arguments["files"]
            unit.member = arguments["node_id"]
            unit.release = arguments["release"]
            unit.has_launcher = True
            keys = {"AETHER_API_KEYS": self.world.key + ":plays::ADMIN"}
            unit.environ = {**_environment_on(unit.host), **keys}

    def _stop(self, unit):
        if unit.has_launcher:
            unit.direct_launcher("held")
        unit.stop()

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
        if method != "GET":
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
