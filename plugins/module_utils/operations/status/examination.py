# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what ``status`` needs beside its status poll, and collects what needs attention."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property

from ...api.untrusted import printable
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.standby import Standby
from ...basics.waiting import Polled, wait_until
from ...cluster.applications.count_rule import VARIABLE, describe_changes
from ...cluster.applications.failures import Event, not_started, removed_by_product
from ...cluster.applications.migrations import holding, in_effect
from ...cluster.applications.routes import Routing
from ...cluster.data.copies import Copies
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.members.judgement import DEPOSED, NEEDING_A_RESTART, faults_of
from ...cluster.members.verdict import damage_in
from ...cluster.operator_warnings import open_warnings
from ...cluster.standby import prevailing, standby_of
from ...saving.keepers import ask_keepers
from ...saving.versions import Report
from ..applications.count_plan import count_members, plan_counts, rule_of
from ..applications.held_counts import unheld_counts
from ..applications.released import read_downgraded, unfinished_deployments
from ..data.whole_copies import wait_for_copies
from ..members.plan.comparison import Comparison
from ..members.plan.hung_nodes import with_causes
from ..routes import confirmed_routing
from ..session import Session
from ..state.unset_overrides import NOTE, read_unset
from .application_check import ApplicationCheck
from .attention import flagged, needs_attention, of_nodes, of_routes, of_slices, with_plays
from .compared_hosts import stale_locks, with_hosts, with_tls_change
from .forecast import of_forecasts
from .host_history import (
    of_april_builds,
    of_crashes,
    of_saved_states,
    with_identities,
    with_lost_states,
)
from .member_advice import of_changes, of_members, with_cures, without_effects

NOT_STOPPED = (
    "%s runs, although a switchover has stopped this cluster. Stop and disable its service."
)
UNFINISHED = (
    "The deployment of %s has not finished, so the new version is unchecked, and two versions may"
    " serve. Unless deploy is still running, run the same deploy command again. It finishes the"
    " deployment, or rolls a bad version back."
)
KEEPERS_CONFIRM = 6.0  # seconds
DAMAGE_SHOWS = 45.0  # seconds until a damaged copy can be told from one that catches up

UNSET = (
    "The secret configuration override {key} was not restored, because no backup has its value. Set"
    " it with the module aether_settings. If you no longer need it, remove the override {note}."
)


@dataclass
class Examination:
    """Each property asks the cluster once."""

    params: Options
    session: Session
    look: Look
    hosts: Sequence[Host]
    compared: Comparison
    application: ApplicationCheck
    certificates: Sequence[Data]

    @cached_property
    def keepers(self) -> dict[str, Report] | None:
        """None if they are not asked."""
        return _keepers(self.params, self.session) if self.params["keeper_port"] else None

    @cached_property
    def events(self) -> Sequence[Event]:
        return self.session.events() if self.look.reliable else []

    @cached_property
    def removed(self) -> Mapping[str, Event]:
        return removed_by_product(self.events, self.look.witness.blueprints)

    @cached_property
    def routing(self) -> Routing:
        return confirmed_routing(self.session)

    @cached_property
    def unfinished(self) -> list[str]:
        return [UNFINISHED % version for version in unfinished_deployments(self.session)]

    @cached_property
    def standby(self) -> Standby:
        if self.keepers:
            return prevailing(report.standby for report in self.keepers.values())
        return standby_of(self.hosts)

    @cached_property
    def of_data(self) -> list[Finding]:
        """Only the playbook status waits to tell damage, and only if no member explains it."""
        if not self.look.holds("majority"):
            return []
        waits = self.params["compare"] and self.look.holds("complete")
        told = damage_in(report.verdict for report in (self.keepers or {}).values())
        return wait_for_copies(self.session, self.look, DAMAGE_SHOWS if waits else 0.0, told=told)

    @cached_property
    def deposed(self) -> list[Finding]:
        """A member that hangs has a finding from its host."""
        faults = (f for name in self.look.ids for f in faults_of(name, self.look, Copies()))
        return [fault for fault in faults if fault.code == DEPOSED]

    @property
    def faulty(self) -> set[str]:
        findings = [*self.deposed, *self.of_data]
        return {str(each.node) for each in findings if each.code in NEEDING_A_RESTART}

    def advise(self) -> list[Finding]:
        """List what needs attention, the most urgent first, with the playbook for each."""
        if not self.look.answering and (refusals := of_april_builds(self.hosts)):
            return refusals
        if self.standby.is_stopped:  # every playbook leaves it so
            running = [view.id for view in self.look.answering]
            to_fix = of_nodes("not_stopped", running, NOT_STOPPED)
        else:
            to_fix = self._with_causes(self._findings())
        return with_plays(to_fix, in_standby=not self.standby.gets_traffic)

    def _findings(self) -> list[Finding]:
        session, hosts, compares = self.session, self.hosts, self.params["compare"]
        findings = [
            *(stale_locks(hosts) if compares else ()),  # the lock refuses the other remedies
            *of_crashes(hosts),  # a start does not help such a member for long
            *with_hosts(self._of_cluster(), self.compared, self.look),
            *_of_unset_overrides(session),
            *_of_warnings(session, self.look),
            *_count_drift(session, self.params),
        ]
        if compares:
            findings += of_saved_states(hosts)
        # Last, because each other finding may be the cause of failed requests.
        unfinished = [flagged("unfinished_deploy", text) for text in self.unfinished]
        return [*findings, *(unfinished or self.application.findings())]

    def _of_cluster(self) -> list[Finding]:
        keepers = self.keepers or {}
        slices = self._of_slices()
        hosts_up = {*keepers, *(host.id for host in self.hosts if host.state.current_jar)}
        explained = with_causes(self.look, self.hosts, keepers)
        deposed = {fault.node for fault in self.deposed}
        others = [each for each in of_members(explained, hosts_up) if each.node not in deposed]
        members = [*self.deposed, *others]
        findings = [
            *needs_attention(self.look, members, slices, self.certificates, self.keepers),
            *of_routes(self.routing),
            *of_changes(self.look),
            *self.of_data,
            *of_forecasts(keepers),
        ]
        return with_cures(findings, keepers)

    def _of_slices(self) -> list[Finding]:
        session, look = self.session, self.look
        failed = not_started(self.events)
        is_saved = any(report.version for report in (self.keepers or {}).values())
        findings = _held(session) or of_slices(look, self.removed, failed, is_saved)
        with suppress(AetherError):  # the table shows a member that does not answer
            downgraded = read_downgraded(session)
            findings += [flagged("downgraded", sentence) for sentence in downgraded.values()]
        return findings

    def _with_causes(self, findings: list[Finding]) -> list[Finding]:
        """Put what the hosts explain in the place of its effects."""
        look, hosts = self.look, self.hosts
        named = with_identities(findings, look, hosts)
        ordered = sorted(without_effects(named), key=lambda entry: entry.code != "not_in_inventory")
        return with_lost_states(with_tls_change(ordered, look, hosts), look, hosts)


def _keepers(params: Options, session: Session) -> dict[str, Report]:
    """After an outage, keepers need a moment to confirm the state. That is no failure to save."""
    reports: dict[str, Report] = {}

    def confirmed() -> Polled:
        reports.update(ask_keepers(session.endpoints, params["keeper_port"]))
        return all(r.trouble or not r.is_behind for r in reports.values()), ""

    wait_until(confirmed, min(params["settle_timeout"], KEEPERS_CONFIRM))
    return reports


def _held(session: Session) -> list[Finding]:
    """Failed migrations, where they keep slices from starting."""
    told = session.ask_witness(session.dialect.schemas) or {}
    schemas = in_effect(told, session.last.witness.blueprints)
    return [
        flagged("failed_migration", finding.sentence, database=section)
        for section, schema in sorted(schemas.items())
        for finding in holding({section: schema})
    ]


def _count_drift(session: Session, params: Options) -> list[Finding]:
    """More instances than the inventory asks for are no drift: the autoscaler adds some."""
    if reason := params["unusable"].get("slice_instances"):
        return [flagged("slice_instances", f"The instance counts are not compared: {reason}")]
    rule = rule_of(params)
    if not session.last.holds("majority"):
        return []
    try:
        plan = plan_counts(session, rule, count_members(session.last))
    except AetherError as error:
        sentence = f"{VARIABLE} is not compared: {error.message}"
        return [flagged("slice_instances", sentence)] if rule else []
    mistakes = [*(refusal.sentence for refusal in plan.ruled.refusals), *plan.ruled.warnings]
    to_fix = [flagged("slice_instances", sentence) for sentence in mistakes]
    higher = plan.to_raise(len(session.last.layout.on_duty))
    if changes := describe_changes(plan.running, higher):
        to_fix.append(flagged("fewer_instances", f"{VARIABLE} asks for more instances: {changes}."))
    with suppress(AetherError):  # the blueprints could be read a moment ago
        to_fix += unheld_counts(session, plan.counts)
    return to_fix


def _of_warnings(session: Session, look: Look) -> list[Finding]:
    """Quote Aether's open critical warnings, once for each code and subject."""
    events = session.ask_witness(session.dialect.operator_warnings) or ()
    warnings = {(each.code, each.subject): each for each in open_warnings(events, look.witness)}
    return [
        flagged("operator_warning", f"Aether warns of {each.code} on {each.member}: {each.summary}")
        for each in warnings.values()
    ]


def _of_unset_overrides(session: Session) -> list[Finding]:
    return [
        flagged("unset_override", UNSET.format(key=key, note=NOTE + key))
        for key in map(printable, read_unset(session))
    ]
