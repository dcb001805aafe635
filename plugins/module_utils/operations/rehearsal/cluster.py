# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster of scratch nodes. The operations of the plays change it, as they change a real one.

A rehearsal runs as one module on its host: only there can their network be reached, and everything
ends with one process.
"""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from ...basics.causes import explain
from ...basics.errors import AetherError, Data
from ...basics.options import with_defaults
from ...basics.waiting import Polled
from ...cluster.members.host import Host
from ...cluster.members.plan import Observed, Plan, Start, Step, Want
from ...cluster.members.planner import plan_members
from ...host.installed.belonging import with_identity
from ...host.scratch import Node, Scratch, last_words
from ..members import quorum_check
from ..members.plan.ordering import PASSING
from ..members.plan.steps import steps_for
from ..members.step import node as node_operation
from ..session import MemberHost, Session
from .data import ScratchData

# Seconds
START_TIMEOUT = 60.0
STOP_TIMEOUT = 15.0
WHOLE_TIMEOUT = 60.0
PLAN_TIMEOUT = 120.0  # young members may need that long to notice a death
FIRST_MEMBERS = 3
STATES = {"join": "started", "stop": "stopped"}


class ScratchCluster:
    """``available``: nodes as _aether_scratch takes them. Each start sets their id and peer list.

    ``secret``: the cluster secret of the nodes.
    ``launcher``: returns how a joiner starts, which its host chooses and not the plan.
    ``adapter``: the source of the admission adapter.

    ``nodes``: the members among them. ``started``: the step with which each has started last.
    ``ids``: those of all processes so far. ``outputs``: what processes wrote until they were
    stopped. ``state``: for the rows, what the cluster showed when it was saved. ``records``: for
    the rows, those of each partition by their offsets.
    """

    def __init__(
        self,
        runner: Scratch,
        available: Sequence[Node],
        session: Session,
        secret: str,
        launcher: Callable[[ScratchCluster, str], Step],
        adapter: str,
    ):
        self.runner = runner
        self.session = session
        self.secret = secret
        self.launcher = launcher
        self.adapter = adapter
        self.available = {node["name"]: node for node in available}
        self.endpoints = tuple(session.endpoints)
        self.started: dict[str, Step] = {}
        self.ids: list[str] = []
        self.outputs: list[Data] = []
        self.state: Data = {}
        self.records: dict[int, dict[int, str]] = {}
        self.data = ScratchData(runner, Path(str(session.folder)))
        self._connection = session.params
        self._unstopped: set[str] = set()
        self.set_members(list(self.available)[:FIRST_MEMBERS])
        session.on_host = self._on_host
        # A step may restart another member, to cure a damaged copy.
        session.host_of_member = lambda _name: MemberHost(self._on_host, None)

    def set_members(self, names: Sequence[str]) -> None:
        """Do what an edit of the inventory does. No node starts or stops."""
        session = self.session
        self.nodes = {name: self.available[name] for name in names}
        session.members = tuple(names)
        endpoints = tuple(endpoint for endpoint in self.endpoints if endpoint.name in names)
        session.endpoints = session.client.endpoints = endpoints

    def task(self, operation: Any, **options: Any) -> Data:
        """The result of an operation, as a task of a play gets it. Raises AetherError."""
        given = {**with_defaults(operation.ARGUMENT_SPEC, **options), **self._connection}
        self.session.params = given
        return dict(operation.run(given, self.session))

    # --- as the plays do it

    def plan(
        self, change: str, only: Sequence[str] = (), remove: Sequence[str] = ()
    ) -> tuple[Step, ...]:
        """The steps, at least one. Raises AetherError (``refused``) otherwise."""
        plans: list[Plan] = []
        want = Want(change, only=only, remove=remove)

        def poll() -> Polled:
            plan = plan_members(self.session.look(), want, Observed(last_ids=self.ids))
            plans.append(plan)
            is_early = any(refusal.code in PASSING for refusal in plan.refusals) or plan.done
            return not is_early, explain(plan.refusals) or "The plan has no step."

        last = self.session.wait(poll, PLAN_TIMEOUT).last
        if not plans[-1].steps:
            raise AetherError("refused", last)
        look, hosts = self.session.last, [self.host(name) for name in self.nodes]
        return steps_for(plans[-1].steps, look, want, hosts)

    def change(self, change: str, only: Sequence[str] = (), remove: Sequence[str] = ()) -> str:
        """Plan it, carry it out, and wait until the cluster is complete. Returns how it is."""
        for step in self.plan(change, only, remove):
            self._carry_out(step, step.as_data())
        self.set_members([name for name in self.nodes if name not in remove])
        return self.complete()

    def form(self) -> str:
        self.stop_all()
        return self.change("start")

    def complete(self) -> str:
        """As at the end of a play, members are restarted once if only that helps."""
        check = partial(self.task, quorum_check, require="complete", timeout=WHOLE_TIMEOUT)
        try:
            return str(check()["msg"])
        except AetherError as error:
            if not error.data.get("restart"):
                raise
            for name in error.data["restart"]:
                self._carry_out(self.started[name], {}, "restarted")
        return str(check()["msg"])

    def follower(self) -> str:
        """A member that does not lead. Raises AetherError unless the cluster is complete."""
        self.complete()
        return [name for name in self.nodes if name != self.session.last.leader][-1]

    def _carry_out(self, step: Step, planned: Data, state: str = "") -> None:
        state = state or STATES.get(step.action, "restarted")
        self.task(node_operation, name=step.node, state=state, step=planned, service={"step": step})

    def _on_host(self, _module: str, arguments: Mapping[str, Any]) -> Data:
        """In the place of _aether_service. No node starts by itself, so none has to be held."""
        if "state" not in arguments:
            return {"changed": False, "changed_files": []}
        name = arguments["step"].node if "step" in arguments else arguments["node_id"]
        done = {"changed": True, "changed_files": []}
        self.stop(name)
        if arguments["state"] == "stopped":
            return done
        start = self.start(self._step_to_start(name, arguments))
        if not start["running"]:
            text = "%s has ended with %s at its start. %s"
            raise AetherError("exited", text % (name, start["exit_code"], last_words(start)))
        return {**done, "start": start}

    def _step_to_start(self, name: str, arguments: Mapping[str, Any]) -> Step:
        if identity := arguments.get("identity"):
            start = Start(identity["node_id"], entries=tuple(identity["peers"]))
            return Step(name, "form", start=start)
        return self.launcher(self, name)

    def host(self, name: str) -> Host:
        port = next(w for w in self.available[name]["command"] if w.startswith("--port="))
        socket = "127.0.0.1:" + port.partition("=")[2]
        endpoint = next(str(endpoint) for endpoint in self.endpoints if endpoint.name == name)
        return Host(name, name, endpoint, peer="%s:%s" % (name, socket), socket=socket)

    # --- single processes

    def start(self, step: Step, configured: Callable[[str], str] = str) -> Data:
        """How the node is when it has answered or ended. ``configured``: changes aether.toml."""
        node, node_id = self.available[step.node], step.start.node_id or step.node
        command = shlex.split(
            with_identity(shlex.join(node["command"]), node_id, step.start.entries)
        )
        files = [
            {**f, "content": configured(f["content"])} if f["path"].endswith(".toml") else f
            for f in node["files"]
        ]
        self.data.prepare(node, node_id, is_founder=step.action == "form")
        self.started[step.node] = step
        self.ids.append(node_id)
        self._unstopped.add(step.node)
        self.runner.start({**node, "command": command, "files": files})
        return self.runner.outcome(node, time.monotonic() + START_TIMEOUT, 0.0)

    def stop(self, name: str, patience: float = STOP_TIMEOUT) -> None:
        """With SIGKILL after ``patience`` seconds."""
        if name in self._unstopped:
            self.runner.stop(self.available[name], patience)
            self._unstopped.remove(name)
            self.outputs.append({**self._now(name), "id": self.id_of(name)})

    def stop_all(self, patience: float = STOP_TIMEOUT) -> None:
        self.session.client.ask_all(partial(self.stop, patience=patience), list(self.available))

    def running(self) -> list[str]:
        return [name for name in sorted(self._unstopped) if self._now(name)["running"]]

    def id_of(self, name: str) -> str:
        return self.started[name].start.node_id or name

    def exit_code(self, name: str, timeout: float) -> int | None:
        """Waits for the end of a process. None if it still runs then."""
        self.session.wait(lambda: (not self._now(name)["running"], "%s runs." % name), timeout)
        code: int | None = self._now(name)["exit_code"]
        return code

    def _now(self, name: str) -> Data:
        return self.runner.outcome(self.available[name], 0.0, 0.0)
