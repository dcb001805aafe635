# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster, its hosts and its playbooks, without processes. The decisions are the real ones.

Keepers write real folders, and playbooks read them as an inspection does. The cluster is a
dictionary that is lost with its majority. tests/unit/module_utils/saving/test_life.py judges.
"""

import itertools
import json
import shutil
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.host.states.state_reports import (
    state_reports,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import (
    keeping,
    restart_journal,
    saved,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.host_states import HostStates
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.shelf import Shelf
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Keepers
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import state_choice
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

KEPT_VERSIONS = 2
USUAL_COUNT = 3


@dataclass(eq=False)
class Machine:
    name: str
    folder: Path
    id: str = ""
    is_on: bool = True
    is_installed: bool = False  # its node and its keeper start when it boots
    run: str = ""  # empty while its node is stopped
    shelf: Shelf | None = None  # while its keeper runs
    note: dict = field(default_factory=dict)  # of an unfinished recovery


@dataclass
class Memory:
    """What the members hold. ``apps``: the version of each application."""

    apps: dict = field(default_factory=dict)
    level: int = 0
    count: int = USUAL_COUNT

    @property
    def slices(self):
        return [f"org.example:{name}:{version}.0.0" for name, version in sorted(self.apps.items())]

    @property
    def state(self):
        blueprints = [
            Kept(f"org.example:{name}-app:1.0.0", (Part(artifact, USUAL_COUNT),))
            for name, artifact in zip(sorted(self.apps), self.slices)
        ]
        levels = {"org.example": str(self.level)} if self.level else {}
        return State(tuple(blueprints), dict.fromkeys(self.slices, self.count), levels=levels)


@dataclass(frozen=True)
class Outcome:
    has_succeeded: bool
    text: str = ""


def memory_in(path):
    """Read a saved state without the collection's code."""
    state = json.loads(Path(path, "state.json").read_text())
    names = [artifact.split(":")[1:] for artifact in state["counts"]]
    return Memory(
        {name: int(version.split(".")[0]) for name, version in names},
        int(state["levels"].get("org.example", 0)),
        min(state["counts"].values(), default=USUAL_COUNT),
    )


class Life:
    """``members``: the machines in the inventory. ``memory``: None without a majority."""

    def __init__(self, folder):
        self.machines = [Machine(f"n{n}", folder / f"n{n}", f"n{n}") for n in range(1, 8)]
        self.members = self.machines[:3]
        self.memory = None
        self.is_locked = False
        self.is_lowered = False
        self.log = []
        self.after_confirming = lambda machine: None
        self._ticks = itertools.count(1)
        self.site()

    # --- hosts

    @property
    def spares(self):
        return [machine for machine in self.machines if machine not in self.members]

    @property
    def is_whole(self):
        return all(machine.run and not machine.note for machine in self.members)

    def start(self, machine):
        machine.run = f"start-{next(self._ticks)}"
        self._count_nodes()

    def stop(self, machine):
        machine.run = ""
        self._count_nodes()

    def _count_nodes(self):
        running = [machine for machine in self.members if machine.run]
        if 2 * len(running) <= len(self.members):
            self.memory = None
        elif self.memory is None:
            self.memory = Memory()

    def install_keeper(self, machine):
        machine.folder.mkdir(exist_ok=True)
        machine.is_installed = True
        if not machine.shelf:
            machine.shelf = Shelf(str(machine.folder), "aether", KEPT_VERSIONS, self.log.append)

    def switch_off(self, machine):
        machine.is_on = False
        machine.shelf = None
        self.stop(machine)

    def switch_on(self, machine):
        if not machine.is_on and machine.is_installed and machine in self.members:
            self.start(machine)
            self.install_keeper(machine)
        machine.is_on = True

    def reinstall(self, machine):
        self.switch_off(machine)
        shutil.rmtree(machine.folder, ignore_errors=True)
        machine.is_installed = False
        machine.is_on = True
        machine.note = {}

    def set_members(self, members):
        for machine in set(self.members) - set(members):
            machine.is_installed = False
            machine.shelf = None
            machine.run = ""
        self.members = list(members)

    # --- keepers

    def settle(self):
        for quiet in (0, 0, 10 * keeping.TURN):
            has_acted = [self.keep(machine, quiet) for machine in self.members]
            if not any(has_acted):
                return

    def keep(self, machine, quiet=0):
        """Run one round of a keeper, as keeper/saved_state.py does. Tells whether it had work."""
        shelf = machine.shelf
        if not (shelf and self.memory):
            return False
        slices = set(self.memory.slices)
        uptimes = {member.id: 0.0 for member in self.members if member.run}
        lowered = slices if self.is_lowered else ()
        shown = self.memory.state
        seen = keeping.Seen(shown, slices, [], uptimes, quiet, {}, self.is_locked, lowered)
        now = 1.8e9 + next(self._ticks)
        verdict = keeping.consider(seen, shelf, self._keepers(machine), now, now)
        action, why = verdict.decision
        self.log.append(f"{machine.name}: {action} {verdict.version.number}: {why}")
        if action == keeping.RESTORE and not self.is_locked:
            self._put_back(shelf.copy_of(verdict.version).path)
        if action == keeping.SAVE:
            about = {**verdict.version._asdict(), "lineage": verdict.lineage.as_data()}
            about.update(cluster="aether", endpoints=[], left_out=[])
            shelf.add(verdict.version, lambda path: saved.finish(path, about, verdict.state, {}))
        if action in (keeping.SAVE, keeping.NOTHING):
            keepers = self._keepers(machine)
            is_shared = bool(shelf.copy) and keepers.agree(shelf.copy.version.digest)
            shelf.confirm(uptimes, keepers.runs, is_shared)
            shelf.amend(keepers)
            if not self.is_locked:
                shelf.rotate()
            self.after_confirming(machine)
        return action != keeping.NOTHING

    def _keepers(self, machine):
        told = {each.id: each.shelf.report(each.run) for each in self.members if each.shelf}
        addresses = {each.id: each.name for each in self.members}
        return Keepers(machine.id, tuple(addresses), told, addresses=addresses)

    def _put_back(self, path, overwrite=False, only_settings=False):
        copy = memory_in(path)
        memory = self.memory
        if overwrite or not memory.level:
            memory.level = copy.level or memory.level
        if not only_settings:
            memory.apps = memory.apps | copy.apps if overwrite else copy.apps | memory.apps

    # --- playbooks. ``stop_at``: where each is interrupted

    def change_members(self, members, stop_at=""):
        """Restart each member that stays, with lowered counts, while others come and go."""
        self.is_locked = self.is_lowered = True
        self.memory.count = USUAL_COUNT - 1
        staying = [machine for machine in self.members if machine in members]
        for machine in members:
            if machine not in staying:
                machine.is_on = True
                machine.note = {}
                self.set_members([*(m for m in self.members if m.id != machine.id), machine])
                self.start(machine)
                self.install_keeper(machine)
                self._one_round()
        for machine in staying:
            self.start(machine)
            self._one_round()
        if not stop_at:
            self.set_members(members)
            self.memory.count = USUAL_COUNT
            self.is_lowered = False
        self.is_locked = False

    def _one_round(self):
        for machine in self.members:
            self.keep(machine)

    def inspect(self):
        hosts = []
        for machine in self.members:
            state = HostState(
                peers=["listed"] if machine.is_installed else [],
                state_reports=state_reports(str(machine.folder), machine.run),
                full_restart="saved" if machine.note else "",
                interrupted_run=machine.note,
            )
            endpoint = f"{machine.id}=http://{machine.name}:8080"
            seen = {"state": state, "is_reached": True} if machine.is_on else {}
            hosts.append(Host(machine.id, machine.name, endpoint=endpoint, **seen))
        return HostStates(hosts)

    def _run_state(self, states, plan):
        slices = self.memory.slices if self.memory else []
        results = {
            "aether__plan": {"plan": {"everyone": [h.host for h in states.hosts], "at": 1, **plan}},
            "aether__status": {"majority": True, "slices": {"n1": slices}},
        }
        hostvars = {h.host: {**results, "aether__host": vars(h.state)} for h in states.hosts}
        return RunState(hostvars, states.hosts[0].host)

    def _unfinished(self, states):
        run = restart_journal.interrupted_run(states.hosts)
        is_empty = not (self.memory and self.memory.apps)
        return states.command_line(run.command) if run and is_empty else ""

    def status(self):
        states = self.inspect()
        if command := self._unfinished(states):
            return command
        if not self.memory:
            return states.command_line("site")
        return "\n".join(states.lines_about_loss(states.lost(self.memory.slices)))

    def site(self, stop_at=""):
        states = self.inspect()
        if command := self._unfinished(states):
            return Outcome(False, command)
        action = "start" if any(machine.run for machine in self.members) else "form"
        down = [machine for machine in self.members if not machine.run]
        plan = {
            "change": "start",
            "steps": [{"node": machine.id, "action": action} for machine in down],
            "ran": dict.fromkeys(self.memory.slices if self.memory else (), USUAL_COUNT),
        }
        choice = state_choice.after_start(states, self._run_state(states, plan), {})
        return self._bring_up(states, plan, choice, {}, stop_at)

    def recover(self, stop_at="", **options):
        states = self.inspect()
        plan = {"change": "full_restart", "steps": [], "anew": True, "save": True}
        variables = {"aether_recover": True, **options}
        run = self._run_state(states, plan)
        try:
            choice = state_choice.before_full_restart(states, run, variables)
        except AetherError as error:
            return Outcome(False, error.message)
        for machine in self.members:
            machine.note = json.loads(json.dumps(choice["note"]))
            self.stop(machine)
        return self._bring_up(states, plan, choice, variables, stop_at)

    def _bring_up(self, states, plan, choice, variables, stop_at):
        self.is_locked = True
        for machine in self.members[:-1] if stop_at == "start" else self.members:
            if not machine.run:
                self.start(machine)
            if stop_at != "start":
                self.install_keeper(machine)
        self._one_round()
        if choice["path"] and stop_at != "start":
            self._put_back(choice["path"], only_settings=stop_at == "restore")
            self._one_round()
        self.is_locked = False
        if stop_at:
            return Outcome(False)
        for machine in self.members:
            machine.note = {}
        self.memory.count = USUAL_COUNT
        self.is_lowered = False
        lost = state_choice.lost_states(states, self._run_state(states, plan), variables)
        return Outcome(not lost.fail_the_run, "\n".join(lost.lines))

    def restore_state(self, stop_at="", **options):
        try:
            choice = state_choice.on_request(self.inspect(), None, options)
        except AetherError as error:
            return Outcome(False, error.message)
        for path in itertools.chain(*choice["discards"].values()):
            Path(path, "discarded").mkdir(exist_ok=True)
        text = "\n".join(choice["lines"])
        if choice["path"]:
            overwrite = options.get("aether_state_overwrite")
            is_newer = not self.memory.apps.items() <= memory_in(choice["path"]).apps.items()
            if is_newer and not overwrite:
                return Outcome(False, text)
            self._put_back(choice["path"], overwrite, only_settings=bool(stop_at))
        return Outcome(not stop_at, text)

    def type(self, line):
        """Run a command that a playbook has printed."""
        playbook, *options = line.partition("pragmatica.aether.")[2].split(" -e ")
        values = dict(option.split("=") for option in options)
        flags = {name: True for name, value in values.items() if value == "true"}
        return getattr(self, playbook)(**(values | flags))
