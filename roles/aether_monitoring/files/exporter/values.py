# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values of the metrics. Each is ``(name, value, *labels)``, with the value None if unknown."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from aether.basics.findings import Finding
from aether.basics.times import seconds_of
from aether.cluster.applications.answers import Answered
from aether.cluster.applications.failures import Event, removed_by_product
from aether.cluster.applications.routes import Routing
from aether.cluster.look import Look
from aether.cluster.operator_warnings import OperatorWarning, open_warnings
from aether.operations.status.forecast import forecasts_in
from aether.saving.archive_report import ArchiveReport
from aether.saving.keepers import Report

Sample = tuple[Any, ...]
Samples = list[Sample]
OF_MEMBER = {
    "answers": "aether_member_up",
    "ready": "aether_member_ready",
    "has_quorum": "aether_member_has_quorum",
    "has_state": "aether_member_has_state",
    "led": "aether_member_led",
    "healthy": "aether_member_healthy",
}


def of_probe(answer: Answered) -> Iterator[Sample]:
    """A port that cannot be reached from here says nothing about the application."""
    yield "aether_application_checked", answer.is_conclusive, answer.member
    if answer.is_conclusive:
        yield "aether_application_up", not answer.problem, answer.member


def of_certificate(found: Mapping[str, Any], node: str = "", file: str = "") -> Iterator[Sample]:
    if found.get("seconds_left") is not None:
        yield "aether_certificate_left_seconds", found["seconds_left"], node, file
        yield "aether_certificate_renewal", 1, node, file, found["renewal"]


def of_look(look: Look, events: Sequence[Event], heard: Collection[str]) -> Iterator[Sample]:
    """What follows from the answers of all members. Of those ``heard`` of, only others tell."""
    layout, witness = look.layout, look.witness
    for node, member in look.members.items():
        yield "aether_member_unasked", node in heard, node
        if node in heard:
            yield "aether_member_up", True, node
            continue
        yield from ((metric, getattr(member, name), node) for name, metric in OF_MEMBER.items())
        view = look.view(node)
        if view and view.trouble:
            yield "aether_member_trouble", 1, node, view.trouble.kind
    yield "aether_cluster_members", len(look.ids)
    yield "aether_cluster_needed_members", look.needed
    yield "aether_cluster_healthy_members", look.have
    yield "aether_cluster_can_lose_members", look.can_lose
    yield "aether_cluster_quorum", look.quorate
    yield "aether_cluster_complete", look.holds("complete")
    for code, node in sorted({(r.code, r.node or "") for r in look.reasons}):
        yield "aether_cluster_finding", 1, code, node
    if not look.reliable:  # lifecycle and slices are unknown
        return
    yield "aether_cluster_on_duty_members", len(layout.on_duty)
    for node, state in layout.states.items():
        yield "aether_member_lifecycle", 1, node, state
    silent = {node for node, member in look.members.items() if not member.answers}
    for artifact in layout.hosts:
        active = set(layout.active(artifact)) - silent
        yield "aether_slice_wanted_instances", layout.targets.get(artifact), artifact
        yield "aether_slice_active_instances", len(active), artifact
    for blueprint in removed_by_product(events, witness.blueprints):
        yield "aether_blueprint_removed", 1, blueprint


def of_warnings(look: Look, warnings: Sequence[OperatorWarning]) -> Iterator[Sample]:
    raised = {(each.code, each.member) for each in open_warnings(warnings, look.witness)}
    for code, node in sorted(raised):
        yield "aether_operator_warning", 1, code, node


def of_copies(of_all: Sequence[Finding], heard: Collection[str]) -> Iterator[Sample]:
    """Copies that cannot be read count as not whole, unless their member is only ``heard`` of."""
    findings = [finding for finding in of_all if finding.node not in heard]
    yield "aether_cluster_data_whole", not findings
    for code, node in sorted({(finding.code, finding.node or "") for finding in findings}):
        yield "aether_data_finding", 1, code, node


def of_routing(routing: Routing) -> Iterator[Sample]:
    """A member whose table cannot be read has no sample."""
    lost = {(loss.artifact, loss.member): len(loss.routes) for loss in routing.lost()}
    at_risk = routing.at_risk()
    for artifact in routing.routes:
        yield "aether_slice_routes_at_risk", artifact in at_risk, artifact
        for member in routing.tables:
            yield "aether_slice_lost_routes", lost.get((artifact, member), 0), artifact, member
    losing = routing.unsubscribed
    for artifact in sorted({*losing, *routing.subscribers, *routing.publishers}):
        yield "aether_slice_loses_messages", artifact in losing, artifact


def of_keepers(nodes: Sequence[str], reports: Mapping[str, Report]) -> Iterator[Sample]:
    for node in nodes:
        report = reports.get(node)
        yield "aether_keeper_up", report is not None, node
        if report and report.version:
            with suppress(ValueError):  # no date
                yield "aether_state_saved_timestamp_seconds", seconds_of(report.version.at), node
            confirmed = None if report.confirmed is None else time.time() - report.confirmed
            yield "aether_state_confirmed_timestamp_seconds", confirmed, node
        elif report and report.trouble:  # it has never saved anything
            yield "aether_state_confirmed_timestamp_seconds", 0, node
        if report and report.archive:
            yield from _of_archive(node, report.archive)
        if report and report.verdict:
            yield "aether_member_cures", report.verdict.cures, node
            yield from (("aether_member_fault", 1, code, node) for code in report.verdict.faults)
    for node, forecast in forecasts_in(reports).items():
        yield "aether_heap_left_seconds", forecast.heap, node
        yield "aether_dht_left_seconds", forecast.dht, node


def _of_archive(node: str, archive: ArchiveReport) -> Iterator[Sample]:
    yield "aether_archive_partitions", archive.partitions, node
    yield "aether_archive_entities", archive.entities, node
    yield "aether_archive_records", archive.records, node
    yield "aether_archive_bytes", archive.bytes, node
    yield "aether_archive_behind_seconds", archive.behind_seconds, node
    yield "aether_archive_trouble", bool(archive.trouble), node
    yield "aether_archive_needs_restart", archive.needs_restart, node
