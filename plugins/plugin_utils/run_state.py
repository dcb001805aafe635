# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What earlier tasks of this run have registered. Only run/gates.py also knows these names.

A result that no task has registered is empty.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Generic, TypeVar

from ..module_utils.basics.host_state import HostState
from ..module_utils.cluster.members.host import fields_in
from ..module_utils.cluster.members.plan import Step
from .ansible_compat.variables import raw_variables

Result = Mapping[str, Any]
Entry = TypeVar("Entry")

PRIVATE = "aether__"  # the prefix of these variables
PLAN = "aether__plan"
NO_PLAN: Result = {
    "change": "",
    "members": [],
    "notes": [],
    "steps": [],
}


@dataclass(frozen=True)
class ClusterBefore:
    """The cluster as the plan has found it."""

    baseline: Sequence[str] = ()
    left_down: Sequence[str] = ()
    stays_down: Sequence[str] = ()
    ran: Mapping[str, int] = field(default_factory=dict)
    previous_release: str = ""


@dataclass(frozen=True)
class PlanMessages:
    """What the plan tells the user."""

    summary: Sequence[str] = ()
    refusals: Sequence[Result] = ()
    remaining: Sequence[str] = ()
    lost: str = ""  # the data that a forming loses, as sentences


@dataclass(frozen=True)
class CountsToSet:
    """The instance counts that the end of the run sets."""

    slice_instances: object = None
    counts_last: Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True)
class RegisteredPlan:
    """What tasks and plugins read of the result ``plan`` of _aether_plan_info."""

    data: Result  # all of it
    change: str = ""
    at: float = 0.0
    since: str = ""
    members: Sequence[str] = ()
    new: Sequence[str] = ()
    everyone: Sequence[str] = ()
    reached: Sequence[str] = ()  # the members of those hosts
    founders: Sequence[str] = ()
    done: bool = False
    stays_stopped: bool = False
    anew: bool = False
    save: bool = False
    copies_jars: bool = True
    before: ClusterBefore = ClusterBefore()
    messages: PlanMessages = PlanMessages()
    counts: CountsToSet = CountsToSet()

    @classmethod
    def from_data(cls, data: Result) -> RegisteredPlan:
        """Read the result, which has the fields of the three parts beside the plan's own."""
        known = fields_in(cls, data)
        known["before"] = ClusterBefore(**fields_in(ClusterBefore, data))
        known["messages"] = PlanMessages(**fields_in(PlanMessages, data))
        known["counts"] = CountsToSet(**fields_in(CountsToSet, data))
        return cls(data, **known)

    @cached_property
    def steps(self) -> tuple[Step, ...]:
        return tuple(Step.from_data(step) for step in self.data["steps"])

    @property
    def forms(self) -> bool:
        """Whether its nodes start as a new cluster."""
        return any(step.action == "form" for step in self.steps)

    def step_of(self, host: str, play: int = 1) -> Step | None:
        """Find the host's step in this play. A host has at most one in each."""
        return next((step for step in self.steps if (step.host, step.play) == (host, play)), None)


@dataclass(frozen=True)
class HeldLock:
    """The cluster's lock, as the filter lock_verdict has counted it."""

    run: str = ""
    at: float = 0.0
    hosts: Mapping[str, str] = field(default_factory=dict)  # the boot of each

    def on(self, host: str) -> dict[str, str]:
        """Return what _aether_service needs to renew the lock on this host."""
        return {"run": self.run, "boot": self.hosts.get(host, "none")}


@dataclass(frozen=True)
class Due:
    """A host has this from role aether_plan until aether_roll has finished there."""

    at: float  # of the plan
    is_serial: bool
    is_prepared: bool = False
    settings: Mapping[str, str] = field(default_factory=dict)


class Registered:
    """An attribute of HostResults: a variable, or the entry ``key`` of a registered result."""

    def __init__(self, variable: str, key: str = ""):
        self._variable = variable
        self._key = key

    def _read(self, results: HostResults) -> Any:
        value = results.variables.get(self._variable)
        return value.get(self._key) if value and self._key else value


class AsMapping(Registered):
    def __get__(self, results: HostResults, _owner: object) -> Result:
        return self._read(results) or {}


class AsList(Registered, Generic[Entry]):
    def __get__(self, results: HostResults, _owner: object) -> Sequence[Entry]:
        return self._read(results) or []


class AsString(Registered):
    def __get__(self, results: HostResults, _owner: object) -> str:
        return str(self._read(results) or "")


class AsFlag(Registered):
    def __get__(self, results: HostResults, _owner: object) -> bool:
        return bool(self._read(results))


class HostResults:
    """The results among the variables of one host, or of a task on it."""

    def __init__(self, variables: Mapping[str, Any]):
        self.variables = variables

    @classmethod
    def of(cls, hostvars: Any, host: str) -> HostResults:
        """Read them without rendering, which is slow. Results have no templates."""
        return cls(raw_variables(hostvars, host))

    def _result(self, name: str) -> Result:
        return self.variables.get(name) or {}

    # --- the inventory, the lock and the inspection

    # What the checks of earlier roles have noted for later ones.
    role_notes = AsMapping("aether__settings")
    # The place in the play of the role that may use the inspection of the one before it.
    inspected_for = AsString("aether__checked", "inspected_for")
    # The names of what earlier roles were given.
    role_parameters = AsList[Result]("aether__settings", "parameters")
    lock_answer = AsMapping("aether__lock")
    # The result of _aether_host_info, also of one that has failed.
    inspection = AsMapping("aether__host")
    # Its files, as host/inspection.py describes them. Empty unless it was found in order.
    running_keeper = AsMapping("aether__host", "running_keeper")
    # That after packages were installed.
    later_inspection = AsMapping("aether__java_now")
    # That of the JAR which role aether_install has verified for the host.
    verified_release = AsString("aether__wanted_release")

    @property
    def brings_saved_data(self) -> bool:
        """Whether restore_state restarts the cluster for the data of a saved state."""
        return bool(self.variables.get("aether__saved_data"))

    @property
    def is_inventory_checked(self) -> bool:
        return "aether__inventory" in self.variables

    @property
    def translated(self) -> Sequence[Result]:
        """The facts that the last checks of a playbook and of a role have set."""
        checks = (self._result("aether__inventory"), self.role_notes)
        return [fact for check in checks for fact in check.get("translated") or ()]

    @property
    def is_just_inspected(self) -> bool:
        """No task can have changed the host between its inspection and the running role."""
        is_promised = self._result("aether__checked").get("is_inspected")
        return bool(is_promised) and "active" in self.inspection

    @property
    def kept_releases(self) -> int | None:
        """The parameter aether_keep_releases of role aether_install."""
        return self.role_notes.get("kept_releases")

    @property
    def lock(self) -> HeldLock | None:
        verdict = self._result("aether__lock_verdict")
        return HeldLock(**fields_in(HeldLock, verdict)) if verdict else None

    @cached_property
    def state(self) -> HostState:
        """What the inspection has found."""
        return HostState(**fields_in(HostState, self.inspection))

    # --- the preflight

    preflight_facts = AsMapping("aether__look")
    jar_download = AsMapping("aether__download")
    port_probes = AsList[Result]("aether__probed", "probes")
    database_check = AsMapping("aether__databases")
    preflight_findings = AsList[Result]("aether__ready", "findings")

    @property
    def any_facts(self) -> Result:
        return self.inspection or self.preflight_facts

    # --- the plan

    # The play sets this, so only the variables of a task have it.
    is_rolling_reboot = AsFlag("aether__reboots")
    # What role aether_reboot has to do on the host.
    maintenance = AsMapping("aether__maintenance")
    exporter_secrets = AsList[Result]("aether__exporter_secrets", "results")

    def plan(self) -> RegisteredPlan | None:
        data = self._result(PLAN).get("plan")
        return RegisteredPlan.from_data(data) if data else None

    # --- a user's play with the roles

    # The Batch with which role aether_roll has ended.
    finished_batch = AsMapping("aether__finished_batch")
    # Only the rendered variables of a task have them, while a role plans.
    hosts_to_plan = AsList[str]("aether__own_play", "hosts")
    # Role aether_roll has begun on the host, and has not succeeded.
    is_rolling = AsFlag("aether__is_rolling")
    # A task sets this if its visit must refuse a host with another node.
    checks_identity = AsFlag("aether__checks_identity")
    # The playbook deploy sets this for its check of the inventory.
    is_deployment = AsFlag("aether__deploys")
    # A playbook names here the variables of the places that only it writes to.
    written_places = AsList[str]("aether__writes")
    # A task sets this if it does the work of the host to which it is delegated.
    stands_in = AsFlag("aether__stands_in")

    @property
    def due(self) -> Due | None:
        """None if the newest plan is that of a playbook, or the host has done its part."""
        noted = self._result("aether__due")
        plan = self.plan()
        return Due(**noted) if noted and plan and noted["at"] == plan.at else None

    @property
    def healthy_in_plan(self) -> Sequence[str]:
        members = (self._result(PLAN).get("cluster") or {}).get("members") or ()
        return [member["id"] for member in members if member["healthy"]]

    # --- the old host of a member that is replaced

    # The hosts of the cluster have it.
    old_host_inspection = AsMapping("aether__old")
    # A host of the cluster, which has the plan.
    planned_on = AsString("aether__planned_on")
    # The hosts of the members before the replacement.
    present_hosts = AsList[str]("aether__present_hosts")

    # --- the steps, and the end of a change

    # What was left to do when aether_window ended the changes at this host.
    steps_left = AsMapping("aether__left")
    application_probes = AsList[Mapping[str, int]]("aether__probes")
    # That of role aether_keeper, in a run without a plan.
    keeper_inspection = AsMapping("aether__keeper_look")
    is_keeper_updated = AsFlag("aether__kept", "changed_files")
    # The last quorum check of the play verify.
    health = AsMapping("aether__health")
    status = AsMapping("aether__status")
    scaling = AsMapping("aether__counts")

    @property
    def has_finished_step(self) -> bool:
        """A step with a sequence sets a fact, because the skipped plain one replaces its result."""
        plain_step = self._result("aether__changed")
        is_changed = bool(plain_step.get("changed")) and not plain_step.get("failed")
        return is_changed or "aether__finished" in self.variables

    @property
    def has_keeper_role_run(self) -> bool:
        """Whether it has visited the host, or has tried to."""
        result = self._result("aether__kept")
        has_outcome = any(map(result.get, ("changed", "failed", "unreachable")))
        return has_outcome or "changed_files" in result

    @property
    def verified_plan(self) -> float | None:
        """When the plan was made whose change has ended."""
        planned_at = self.variables.get("aether__verified_plan")
        return None if planned_at is None else float(planned_at)

    @property
    def is_last_restart(self) -> bool:
        """Whether role aether_verify is in its last round. Only a task's variables show that."""
        return self.variables.get("aether__restarts_left") == 0

    # --- a full restart

    # The one that the user has called. Only the variables of a task have it.
    playbook = AsString("aether__playbook")
    # The result of _aether_state_info, from before the first stop.
    shown_state = AsMapping("aether__seen")
    interrupted_phase = AsString("aether__seen", "phase")
    restart_journal = AsList[Result]("aether__noted", "journal")
    rollback_note = AsMapping("aether__former", "note")
    rollback_failure = AsString("aether__back_failure")

    # --- a switchover

    side_facts = AsMapping("aether__side_facts", "found")
    # Only the first host of each cluster has it.
    side_survey = AsMapping("aether__side_survey", "survey")
    # The plan, once the user has confirmed it.
    switchover = AsMapping("aether__switchover")
    # Only the variables of a play or a task have it, and only within a switchover.
    stage = AsString("aether__stage")
    # That of a monitoring host, in Base64.
    exporter_config = AsString("aether__exporter_config", "content")
    passed_stages = AsList[str]("aether__passed")
    stage_problems = AsList[str]("aether__problems")
    # A task sets this if two clusters will use the same databases.
    hosts_of_other_cluster = AsList[str]("aether__other_hosts")

    # --- other plays

    installed_parts = AsMapping("aether__installed")
    support_report = AsMapping("aether__support")


class RunState:
    """The results of one cluster, as its host ``host`` has them.

    A run may change several clusters. Each has its plan and its lock on its own hosts.
    """

    def __init__(self, hostvars: Any, host: str):
        self.hostvars = hostvars
        self.host = host
        self._by_host: dict[str, HostResults] = {}
        self.own = self.of(host)
        self.plan = self.own.plan() or RegisteredPlan(NO_PLAN)

    @classmethod
    def of_newest_plan(cls, hostvars: Any, group: str = "") -> RunState | None:
        """Find the cluster that was planned last, or that of ``group``. None without a plan."""
        hosts: Iterable[str] = hostvars or ()
        if group and hosts:
            hosts = raw_variables(hostvars, next(iter(hosts)))["groups"].get(group, ())
        plans = {host: plan for host in hosts if (plan := HostResults.of(hostvars, host).plan())}
        if not plans:
            return None
        return cls(hostvars, max(plans, key=lambda host: plans[host].at))

    def of(self, host: str) -> HostResults:
        if host not in self._by_host:  # each time, Ansible merges all variables of the host
            self._by_host[host] = HostResults.of(self.hostvars, host)
        return self._by_host[host]

    @property
    def is_planned(self) -> bool:
        return self.plan.data is not NO_PLAN

    @property
    def has_ended(self) -> bool:
        """Whether the planned change is verified already, and a later playbook runs."""
        return any(self.of(host).verified_plan == self.plan.at for host in self.plan.everyone)

    @property
    def brings_state(self) -> bool:
        """Whether the run is a full restart with a state that it has saved itself."""
        return self.plan.save or (self.plan.anew and bool(self.own.interrupted_phase))

    @property
    def ran_before(self) -> Mapping[str, int]:
        """The slices that the change must leave running. Empty once it has ended."""
        return {} if self.has_ended else self.plan.before.ran

    @property
    def inspections(self) -> dict[str, Result]:
        """Those of all hosts that the plan has reached."""
        return {host: self.of(host).inspection for host in self.plan.everyone}

    @property
    def steps_left(self) -> Result:
        """What aether_window has left of the plan."""
        noted = (self.of(step.host).steps_left for step in self.plan.steps)
        return next(filter(None, noted), {})
