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
from typing import Any

from ..module_utils.basics.host_state import HostState
from ..module_utils.cluster.members.host import fields_in
from ..module_utils.cluster.members.plan import Step
from .ansible_compat.variables import raw_variables

Result = Mapping[str, Any]

PRIVATE = "aether__"  # the prefix of these variables
PLAN = "aether__plan"
NO_PLAN: Result = {
    "change": "",
    "members": [],
    "notes": [],
    "steps": [],
}


@dataclass(frozen=True)
class RegisteredPlan:
    """What tasks and plugins read of the result ``plan`` of _aether_plan_info."""

    data: Result  # all of it
    change: str = ""
    at: float = 0.0
    since: str = ""
    members: Sequence[str] = ()
    new: Sequence[str] = ()
    baseline: Sequence[str] = ()
    left_down: Sequence[str] = ()
    stays_down: Sequence[str] = ()
    ran: Mapping[str, int] = field(default_factory=dict)
    everyone: Sequence[str] = ()
    remaining: Sequence[str] = ()
    lost: str = ""  # the data that a forming loses, as sentences
    previous_release: str = ""
    summary: Sequence[str] = ()
    refusals: Sequence[Result] = ()
    done: bool = False
    stays_stopped: bool = False
    anew: bool = False
    save: bool = False
    copies_jars: bool = True
    slice_instances: object = None
    counts_last: Mapping[str, int] = field(default_factory=dict)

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


class HostResults:
    """The results among the variables of one host, or of a task on it."""

    def __init__(self, variables: Mapping[str, Any]):
        self._variables = variables

    @classmethod
    def of(cls, hostvars: Any, host: str) -> HostResults:
        """Read them without rendering, which is slow. Results have no templates."""
        return cls(raw_variables(hostvars, host))

    def _result(self, name: str) -> Result:
        return self._variables.get(name) or {}

    # --- the inventory, the lock and the inspection

    @property
    def is_inventory_checked(self) -> bool:
        return "aether__inventory" in self._variables

    @property
    def translated(self) -> Sequence[Result]:
        """The facts that the last checks of a playbook and of a role have set."""
        checks = (self._result("aether__inventory"), self.role_notes)
        return [fact for check in checks for fact in check.get("translated") or ()]

    @property
    def role_notes(self) -> Result:
        """What the checks of earlier roles have noted for later ones."""
        return self._result("aether__settings")

    @property
    def inspected_for(self) -> str:
        """The place in the play of the role that may use the inspection of the one before it."""
        return str(self._result("aether__checked").get("inspected_for") or "")

    @property
    def is_just_inspected(self) -> bool:
        """No task can have changed the host between its inspection and the running role."""
        is_promised = self._result("aether__checked").get("is_inspected")
        return bool(is_promised) and "active" in self.inspection

    @property
    def role_parameters(self) -> Sequence[Result]:
        """The names of what earlier roles were given."""
        return self.role_notes.get("parameters") or []

    @property
    def kept_releases(self) -> int | None:
        """The parameter aether_keep_releases of role aether_install."""
        return self.role_notes.get("kept_releases")

    @property
    def lock_answer(self) -> Result:
        return self._result("aether__lock")

    @property
    def lock(self) -> HeldLock | None:
        verdict = self._result("aether__lock_verdict")
        return HeldLock(**fields_in(HeldLock, verdict)) if verdict else None

    @property
    def inspection(self) -> Result:
        """The result of _aether_host_info, also of one that has failed."""
        return self._result("aether__host")

    @cached_property
    def state(self) -> HostState:
        """What the inspection has found."""
        return HostState(**fields_in(HostState, self.inspection))

    @property
    def running_keeper(self) -> Mapping[str, str]:
        """Its files, as host/inspection.py describes them. Empty unless it was found in order."""
        return self.inspection.get("running_keeper") or {}

    @property
    def later_inspection(self) -> Result:
        """That after packages were installed."""
        return self._result("aether__java_now")

    @property
    def verified_release(self) -> str:
        """That of the JAR which role aether_install has verified for the host."""
        return str(self._variables.get("aether__wanted_release") or "")

    # --- the preflight

    @property
    def preflight_facts(self) -> Result:
        return self._result("aether__look")

    @property
    def any_facts(self) -> Result:
        return self.inspection or self.preflight_facts

    @property
    def jar_download(self) -> Result:
        return self._result("aether__download")

    @property
    def port_probes(self) -> Sequence[Result]:
        return self._result("aether__probed").get("probes") or []

    @property
    def database_check(self) -> Result:
        return self._result("aether__databases")

    @property
    def preflight_findings(self) -> Sequence[Result]:
        return self._result("aether__ready").get("findings") or []

    # --- the plan

    @property
    def is_rolling_reboot(self) -> bool:
        """The play sets this, so only the variables of a task have it."""
        return bool(self._variables.get("aether__reboots"))

    @property
    def maintenance(self) -> Result:
        """What role aether_reboot has to do on the host."""
        return self._result("aether__maintenance")

    @property
    def exporter_secrets(self) -> Sequence[Result]:
        return self._result("aether__exporter_secrets").get("results") or []

    def plan(self, variable: str = PLAN) -> RegisteredPlan | None:
        data = self._result(variable).get("plan")
        return RegisteredPlan(data, **fields_in(RegisteredPlan, data)) if data else None

    # --- a user's play with the roles

    @property
    def due(self) -> Due | None:
        """None if the newest plan is that of a playbook, or the host has done its part."""
        noted = self._result("aether__due")
        plan = self.plan()
        return Due(**noted) if noted and plan and noted["at"] == plan.at else None

    @property
    def finished_batch(self) -> Result:
        """The Batch with which role aether_roll has ended."""
        return self._result("aether__finished_batch")

    @property
    def hosts_to_plan(self) -> Sequence[str]:
        """Only the rendered variables of a task have them, while a role plans."""
        return self._result("aether__own_play").get("hosts") or []

    @property
    def is_rolling(self) -> bool:
        """Role aether_roll has begun on the host, and has not succeeded."""
        return bool(self._variables.get("aether__is_rolling"))

    @property
    def healthy_in_plan(self) -> Sequence[str]:
        members = (self._result(PLAN).get("cluster") or {}).get("members") or ()
        return [member["id"] for member in members if member["healthy"]]

    @property
    def checks_identity(self) -> bool:
        """A task sets this if its visit must refuse a host with another node."""
        return bool(self._variables.get("aether__checks_identity"))

    @property
    def is_deployment(self) -> bool:
        """The playbook deploy sets this for its check of the inventory."""
        return bool(self._variables.get("aether__deploys"))

    @property
    def written_places(self) -> Sequence[str]:
        """A playbook names here the variables of the places that only it writes to."""
        return self._variables.get("aether__writes") or []

    @property
    def stands_in(self) -> bool:
        """A task sets this if it does the work of the host to which it is delegated."""
        return bool(self._variables.get("aether__stands_in"))

    # --- the old host of a member that is replaced

    @property
    def old_host_inspection(self) -> Result:
        """The hosts of the cluster have it."""
        return self._result("aether__old")

    @property
    def planned_on(self) -> str:
        """A host of the cluster, which has the plan."""
        return str(self._variables.get("aether__planned_on") or "")

    @property
    def present_hosts(self) -> Sequence[str]:
        """The hosts of the members before the replacement."""
        return self._variables.get("aether__present_hosts") or []

    # --- the steps, and the end of a change

    @property
    def has_finished_step(self) -> bool:
        """A step with a sequence sets a fact, because the skipped plain one replaces its result."""
        plain_step = self._result("aether__changed")
        is_changed = bool(plain_step.get("changed")) and not plain_step.get("failed")
        return is_changed or "aether__finished" in self._variables

    @property
    def steps_left(self) -> Result:
        """What was left to do when aether_window ended the changes at this host."""
        return self._result("aether__left")

    @property
    def application_probes(self) -> Sequence[Mapping[str, int]]:
        return self._variables.get("aether__probes") or []

    @property
    def keeper_inspection(self) -> Result:
        """That of role aether_keeper, in a run without a plan."""
        return self._result("aether__keeper_look")

    @property
    def has_keeper_role_run(self) -> bool:
        """Whether it has visited the host, or has tried to."""
        result = self._result("aether__kept")
        has_outcome = any(map(result.get, ("changed", "failed", "unreachable")))
        return has_outcome or "changed_files" in result

    @property
    def is_keeper_updated(self) -> bool:
        return bool(self._result("aether__kept").get("changed_files"))

    @property
    def verified_plan(self) -> float | None:
        """When the plan was made whose change has ended."""
        planned_at = self._variables.get("aether__verified_plan")
        return None if planned_at is None else float(planned_at)

    @property
    def health(self) -> Result:
        """The last quorum check of the play verify."""
        return self._result("aether__health")

    @property
    def is_last_restart(self) -> bool:
        """Whether role aether_verify is in its last round. Only a task's variables show that."""
        return self._variables.get("aether__restarts_left") == 0

    @property
    def status(self) -> Result:
        return self._result("aether__status")

    @property
    def scaling(self) -> Result:
        return self._result("aether__counts")

    # --- a full restart

    @property
    def playbook(self) -> str:
        """The one that the user has called. Only the variables of a task have it."""
        return str(self._variables.get("aether__playbook") or "")

    @property
    def shown_state(self) -> Result:
        """The result of _aether_state_info, from before the first stop."""
        return self._result("aether__seen")

    @property
    def interrupted_phase(self) -> str:
        return str(self.shown_state.get("phase") or "")

    @property
    def restart_journal(self) -> Sequence[Result]:
        return self._result("aether__noted").get("journal") or []

    @property
    def rollback_note(self) -> Result:
        return self._result("aether__former").get("note") or {}

    @property
    def rollback_failure(self) -> str:
        return str(self._variables.get("aether__back_failure") or "")

    # --- a switchover

    @property
    def side_facts(self) -> Result:
        return self._result("aether__side_facts").get("found") or {}

    @property
    def side_survey(self) -> Result:
        """Only the first host of each cluster has it."""
        return self._result("aether__side_survey").get("survey") or {}

    @property
    def switchover(self) -> Result:
        """The plan, once the user has confirmed it."""
        return self._result("aether__switchover")

    @property
    def stage(self) -> str:
        """Only the variables of a play or a task have it, and only within a switchover."""
        return str(self._variables.get("aether__stage") or "")

    @property
    def exporter_config(self) -> str:
        """That of a monitoring host, in Base64."""
        return str(self._result("aether__exporter_config").get("content") or "")

    @property
    def passed_stages(self) -> Sequence[str]:
        return self._variables.get("aether__passed") or []

    @property
    def stage_problems(self) -> Sequence[str]:
        return self._variables.get("aether__problems") or []

    @property
    def hosts_of_other_cluster(self) -> Sequence[str]:
        """A task sets this if two clusters will use the same databases."""
        return self._variables.get("aether__other_hosts") or []

    # --- other plays

    @property
    def installed_parts(self) -> Result:
        return self._result("aether__installed")

    @property
    def support_report(self) -> Result:
        return self._result("aether__support")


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
        return {} if self.has_ended else self.plan.ran

    @property
    def inspections(self) -> dict[str, Result]:
        """Those of all hosts that the plan has reached."""
        return {host: self.of(host).inspection for host in self.plan.everyone}

    @property
    def steps_left(self) -> Result:
        """What aether_window has left of the plan."""
        noted = (self.of(step.host).steps_left for step in self.plan.steps)
        return next(filter(None, noted), {})
