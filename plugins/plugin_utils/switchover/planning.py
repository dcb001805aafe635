# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the plan of a switchover from the inventory and from what the play has found."""

from __future__ import annotations

import os
from collections.abc import Iterator
from dataclasses import asdict, replace
from functools import cached_property

from ansible import constants as C

from ...module_utils.api.untrusted import printable
from ...module_utils.basics.errors import Data, with_code
from ...module_utils.basics.findings import Finding
from ...module_utils.basics.standby import Standby
from ...module_utils.cluster.applications.count_rule import VARIABLE, RuledCounts, read_rule
from ...module_utils.cluster.data.data_loss import CONSENT, DataLoss
from ...module_utils.cluster.switchover import stages, steps
from ...module_utils.cluster.switchover.checks import (
    ACCEPTABLE,
    left_on_source,
    obstacles,
    side_effects,
)
from ...module_utils.cluster.switchover.plan import (
    begun_earlier,
    data_left_behind,
    phase_after,
    plan_switchover,
)
from ...module_utils.cluster.switchover.sides import Expected, Proof, Side, SideHost, Survey
from ...module_utils.host.jars.slice_jar import UnfitJar, read_slice
from ...module_utils.operations.applications.predictions import refusals_and_warnings
from ...module_utils.operations.members.plan.client_effects import balancer_lines, key_lines
from ...module_utils.saving import saved
from ..hosts.facts import setting_errors
from ..hosts.inventory_jar import jar_checksum
from ..inventory.cluster import members_of
from ..inventory.variables import HostVariables, value_of
from ..inventory.window import window
from ..plain import plain
from ..run_state import HostResults
from .applications import Applications
from .exporters import why_unwatched
from .groups import Groups, side_host
from .running import Switchover


class Planner:
    def __init__(self, groups: Groups):
        self.groups = groups
        self.source = read_side(groups, groups.source)
        self.target = read_side(groups, groups.target)
        self.request = groups.request()
        self.plan = plan_switchover(self.source, self.target, self.request)
        self.loss = DataLoss(data_left_behind(self.source, self.plan), groups.option(CONSENT))
        self.builds = stages.BUILD in self.plan.stages
        # Ansible removes this folder at the end of the run.
        self.state_path = os.path.join(C.DEFAULT_LOCAL_TMP, f"state-of-{groups.source}")

    @cached_property
    def state(self) -> saved.Saved | None:
        """The state of the source, once the play has saved it."""
        is_saved = self.builds and os.path.isdir(self.state_path)
        return saved.read(self.state_path) if is_saved else None

    def refusals(self) -> Iterator[Finding]:
        for finding in self._findings:
            if finding.code not in ACCEPTABLE:
                yield finding
            elif finding.code not in self.groups.option("aether_preflight_accept"):
                yield replace(finding, option=f"aether_preflight_accept={finding.code}")
        yield from self._predictions[0]
        yield from self.loss.refusals("The playbook upgrade keeps the data, with a downtime.")

    @cached_property
    def _applications(self) -> Applications | None:
        if self.state is None or self.plan.refusals:
            return None
        groups = self.groups
        blueprint = groups.option("aether_blueprint")
        return Applications(
            self.state,
            blueprint=blueprint or "",
            jar_folders=groups.option("aether_jars") or (),
        )

    @cached_property
    def _ruled(self) -> RuledCounts:
        """The counts that the target's inventory sets. Their limits are in the saved state."""
        nodes = self.groups.nodes(self.target.group)
        rule = read_rule(value_of(VARIABLE, nodes[0]))
        if self._applications:
            return self._applications.ruled_counts(rule, len(nodes))
        amounts = {artifact: rule.amount_for(artifact) for artifact in self.source.survey.counts}
        return RuledCounts({a: amount.of(len(nodes)) for a, amount in amounts.items() if amount})

    @cached_property
    def _predictions(self) -> tuple[list[Finding], list[str]]:
        """The refusals and the warnings that the deployment would only find on a built target."""
        findings = self._applications.findings() if self._applications else ()
        allowed = set(self.groups.option("aether_deploy_allow"))
        return refusals_and_warnings(findings, allowed)

    @cached_property
    def _findings(self) -> list[Finding]:
        if self.plan.refusals:
            return list(self.plan.refusals)
        findings = list(obstacles(self.source, self.target, self.plan.stages, self._ruled.counts))
        findings += self._ruled.refusals
        if self.state:
            findings += self._unfit_target()
        hours = self.groups.option("aether_window")
        begins = stages.COMPARE in self.plan.stages
        if begins and hours and not window(hours).is_open():
            sentence = f"It is outside of aether_window ({hours})."
            findings.append(Finding("window", sentence, "aether_window=''"))
        return list(dict.fromkeys(findings))

    def _unfit_target(self) -> Iterator[Finding]:
        """Find out why the target's nodes could not start."""
        nodes = self.groups.nodes(self.target.group)
        names = [member["id"] for member in members_of(nodes)]
        for node in nodes:
            jar = [value_of(f"aether_{name}", node) for name in ("jar", "jar_url", "jar_sha256")]
            if not node.get("aether_release"):
                jar_checksum(*jar)  # refuses a JAR that cannot be used
            for sentence in setting_errors(node, names):
                yield Finding("configuration", sentence)
            databases = HostResults(node).database_check
            for sentence in databases.get("refused", ()):
                yield Finding("database", sentence)
            for sentence in databases.get("short", ()):
                yield Finding("database_connections", f"Both clusters run at once. {sentence}")

    def summary(self) -> list[str]:
        source, target = self.source, self.target
        if not self.plan.stages:
            return [f"{target.group} has the traffic already. There is nothing to do."]
        kind = "Rollback" if self.request.rollback else "Switchover"
        lines = [
            f"{kind} from {source.group} ({len(source.hosts)} members) to {target.group}"
            f" ({len(target.hosts)} members):"
        ]
        lines += steps.plan_lines(self.plan.stages, source.group, target.group)
        return [*lines, *self.plan.notes, *self.loss.plan_lines(), *self._remarks()]

    def _remarks(self) -> Iterator[str]:
        source, target = self.source, self.target
        if self.builds and any(host.is_installed for host in target.hosts):
            yield f"What {target.group} had before is discarded. Its saved states are set aside."
        if self.state:
            yield from _side_effects(self.state)
            if self.state.left_out:
                yield printable(f"Not copied, as allowed: {', '.join(self.state.left_out)}.")
        elif stages.OPEN in self.plan.stages:
            yield f"What streams and entities hold on {source.group} does not move."
            yield from left_on_source()
        if self._applications:
            yield from self._applications.count_remarks(
                self._ruled, len(target.hosts), target.group
            )
            yield from self._applications.differences()
        if stages.OPEN in self.plan.stages:
            yield from self._changes_for_clients()
        if stages.DEPLOY in self.plan.stages:
            yield f"Migrations run while {source.group} still serves, and are never rolled back."
        if stages.OBSERVE in self.plan.stages and not self.groups.option("aether_check_path"):
            yield "Set aether_check_path to check the application itself, too."
        if source.unreachable:
            yield f"Unreachable, and left as they are: {', '.join(source.unreachable)}."
        yield from why_unwatched(self.groups.inventory, source.group, target.group)
        for finding in self._findings:
            yield f"Accepted: {with_code(finding.sentence, finding.code)}"
        for warning in self._predictions[1]:
            yield f"Accepted: {warning}"

    def _changes_for_clients(self) -> Iterator[str]:
        source = self.groups.nodes(self.source.group)
        target = self.groups.nodes(self.target.group)
        sockets = [
            (member["id"], f"{member['address']}:{value_of('aether_app_http_port', node)}")
            for member, node in zip(members_of(target), target)
        ]
        had_tls = value_of("aether_tls", source[0])
        yield from balancer_lines(had_tls, value_of("aether_tls", target[0]), sockets)
        routes = self.source.survey.open_routes
        if routes is not None and value_of("aether_app_access", target[0]) != "public":
            yield from key_lines(routes)

    def switchover(self) -> Switchover:
        """Return all that the stages need. Only for a plan without refusals."""
        source, target, planned = self.source, self.target, self.plan.stages
        observed = self.groups.option("aether_observe_seconds") if stages.OBSERVE in planned else 0
        return Switchover(
            source=source.group,
            target=target.group,
            stages=list(planned),
            headings=steps.headings(planned, source, target),
            begun_earlier=begun_earlier(source, target),
            notes=self._notes(),
            expected={side.group: asdict(side) for side in self._expected()},
            proof={"source": source.survey.state, "settings": self.request.settings},
            state_path=self.state_path,
            unreachable=[*source.unreachable, *target.unreachable],
            is_new=not any(host.is_installed for host in target.hosts),
            is_rollback=self.request.rollback,
            is_paused=self.request.stop_before_switch,
            source_runs=source.runs,
            asks=bool(planned) and not self.request.rollback,
            drain_seconds=max(0, self.groups.option("aether_balancer_delay") - observed),
            lost_data=list(self.loss.names),
        )

    def _notes(self) -> dict[str, Data]:
        """By stage, the note that it writes on its hosts."""
        source, target = self.source.group, self.target.group
        notes = {}
        for stage, phase in phase_after(self.source, self.request).items():
            other = target if stage in stages.ON_SOURCE else source
            notes[stage] = asdict(Standby(phase, other, self.request.blueprint))
        return notes

    def _expected(self) -> tuple[Expected, Expected]:
        source, target = self.source, self.target
        both = Expected(
            balancers={**target.survey.balancers, **source.survey.balancers},
            has_hooks=source.has_hooks and target.has_hooks,
            has_applications=bool(source.survey.counts),
        )
        copied = target.proof.source if target.proof and not self.builds else source.survey.state
        is_copy = self.builds and not self.request.blueprint
        return (
            replace(both, group=source.group, state=copied),
            replace(
                both,
                group=target.group,
                all_members=not self.request.rollback,
                slices=[name for name, count in source.survey.counts.items() if is_copy and count],
            ),
        )


def read_side(groups: Groups, group: str) -> Side:
    nodes = groups.nodes(group)
    survey = next(filter(None, (HostResults(node).side_survey for node in nodes)))
    return Side(group, [_inspected(node) for node in nodes], Survey(**plain(survey)))


def _inspected(node: HostVariables) -> SideHost:
    facts = plain(HostResults(node).side_facts)
    if not facts:
        return replace(side_host(node), is_reached=False)
    facts["note"] = Standby.from_data(facts["note"])
    try:
        facts["proof"] = Proof(**facts["proof"])
    except TypeError:  # none, or a damaged one
        facts["proof"] = None
    return replace(side_host(node), **facts)


def _side_effects(state: saved.Saved) -> Iterator[str]:
    manifests = []
    unread = []
    for artifact in state.state.names():
        try:
            manifests.append(read_slice(state.jars[artifact]))
        except (KeyError, UnfitJar):
            unread.append(artifact)
    return side_effects(manifests, unread)
