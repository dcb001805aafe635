# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What stands in the way of a switchover, and what it loses or doubles."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ...basics.findings import Finding
from ...basics.names import base
from ...basics.standby import ACTIVE
from ..applications.needs import Manifest
from ..load.sizing import HEAP_WARNING_SHARE
from ..report import short
from .sides import Side, SideHost
from .stages import BUILD, COMPARE, OPEN

BESIDES_HEAP_MB = 256  # the JVM itself, and the keeper
# Predictions, which aether_preflight_accept turns into warnings.
ACCEPTABLE = ("memory", "database", "database_connections")


def collisions(source: Sequence[SideHost], target: Sequence[SideHost]) -> Iterator[str]:
    """Name the settings that two nodes on one machine must not share."""
    for new in target:
        for old in _on_same_machine(new, source):
            shared = dict.fromkeys(
                name for claim, name in new.claims.items() if claim in old.claims
            )
            if shared:
                yield (
                    f"{old.name} and {new.name} are one machine, and collide in"
                    f" {', '.join(shared)}. Set aether_instance: green for the newer group, and"
                    " do not set these variables for both."
                )


def obstacles(
    source: Side, target: Side, stages: Sequence[str], ruled: Collection[str] = ()
) -> Iterator[Finding]:
    """``ruled``: the slices whose counts the target's inventory sets, in any version."""
    for side in (source, target) if stages else ():
        for host in side.hosts:
            if host.unsupported:
                yield Finding("release", f"{host.name} {host.unsupported}")
            if host.foreign:
                sentence = (
                    f"{host.name} has a node that was installed by hand, which a switchover cannot"
                    " start or stop. Remove it, or use other hosts."
                )
                yield Finding("not_switchable", sentence)
    if BUILD in stages or COMPARE in stages:
        yield from _incomplete(source, target)
    if BUILD in stages:
        yield from _in_use(target)
        yield from _shared_backup(source, target)
        yield from _too_small(source, target, ruled)
        for host in target.hosts:
            yield from _no_room(host, source)
    if OPEN in stages and not source.survey.no_majority:
        yield from _no_balancer(source, target, needs_keepers=COMPARE in stages)


def _incomplete(source: Side, target: Side) -> Iterator[Finding]:
    if source.survey.no_majority:
        sentence = f"The state of {source.group} cannot be read. {source.survey.no_majority}"
        yield Finding("not_switchable", sentence)
    if target.unreachable:
        hosts = ", ".join(target.unreachable)
        yield Finding("unreachable", f"{hosts} of {target.group} cannot be reached. Fix that.")
    for side in (source, target):
        for sentence in side.survey.strangers:
            yield Finding("not_switchable", f"In {side.group}: {sentence}")
    if not all(host.has_jar for host in target.hosts):
        yield Finding("jar", f"Set aether_jar or aether_jar_url for {target.group}.")


def _in_use(target: Side) -> Iterator[Finding]:
    """Only a cluster that a switchover has left, or an empty one, is discarded."""
    unnoted = [host for host in target.hosts if host.note.phase == ACTIVE]
    runs = any(host.runs for host in unnoted)
    if runs and target.survey.applications:
        names = ", ".join(map(base, target.survey.applications))
        reason = f"serves applications of its own ({names})"
    elif runs and target.survey.no_majority and not target.notes:
        reason = "has running nodes that do not show their state"
    elif not runs and any(host.is_installed and host.has_saved_applications for host in unnoted):
        reason = "has saved applications of its own"
    else:
        return
    sentence = (
        f"{target.group} {reason}. Check aether_to. To remove that cluster, run uninstall with"
        f" -e aether_group={target.group}."
    )
    yield Finding("target_in_use", sentence)


def _shared_backup(source: Side, target: Side) -> Iterator[Finding]:
    """A remote may contain a password, so only its kind is named."""
    used = {repository for host in source.hosts for repository in host.backups}
    shared = {repository for host in target.hosts for repository in host.backups & used}
    kinds = sorted({repository.split()[0] for repository in shared})
    if kinds:
        yield Finding(
            "not_switchable",
            f"{source.group} and {target.group} share the {' and the '.join(kinds)} of [backup],"
            f" so only one of them would be backed up. Give {target.group} its own.",
        )


def _too_small(source: Side, target: Side, ruled: Collection[str]) -> Iterator[Finding]:
    """What was only scaled beyond the target's size is no obstacle: the copy gets less."""
    size = len(target.hosts)
    for artifact, count in sorted(source.survey.counts.items()):
        if base(artifact) in map(base, ruled):
            continue
        is_declared = source.survey.declared.get(artifact, 0) > size
        if is_declared and size < count <= len(source.hosts):
            yield Finding(
                "no_place",
                f"{artifact} has {count} instances, and the {size} members of {target.group} run"
                f" one each. First run scale_slices with -e aether_group={source.group}"
                f" -e aether_artifact={artifact} -e aether_instances={size}, or set"
                f" aether_slice_instances for {target.group}.",
            )


def _no_room(host: SideHost, source: Side) -> Iterator[Finding]:
    if host.busy_ports:
        ports = ", ".join(map(str, host.busy_ports))
        yield Finding("port_taken", f"{host.name} has no free port {ports}. Choose another one.")
    if not host.is_reached:
        return
    neighbours = _on_same_machine(host, source.hosts)
    heaps = host.heap_mb + sum(neighbour.heap_mb for neighbour in neighbours)
    needed = host.heap_mb + BESIDES_HEAP_MB
    if neighbours and heaps > host.memory_mb * HEAP_WARNING_SHARE:
        lack = f"{host.memory_mb} MB of memory, too little for two heaps of {heaps} MB together"
    elif not host.runs and host.available_mb < needed:
        lack = f"{host.available_mb} MB of free memory, and its node needs {needed} MB"
    else:
        return
    yield Finding("memory", f"{host.name} has {lack}. Lower aether_heap, or use other hosts.")


def _no_balancer(source: Side, target: Side, needs_keepers: bool) -> Iterator[Finding]:
    if needs_keepers and source.survey.unfit_keepers:
        yield Finding(
            "not_switchable",
            f"The keepers of {', '.join(source.survey.unfit_keepers)} do not answer, or are too"
            f" old for standby. Run the playbook keeper with -e aether_group={source.group} first.",
        )
    elif source.survey.balancers:
        if not all(host.has_keeper for host in target.hosts):
            sentence = (
                f"The load balancer asks keepers. Set aether_keeper: true for {target.group}."
            )
            yield Finding("no_balancer", sentence)
    elif needs_keepers and not (source.has_hooks and target.has_hooks):
        yield Finding(
            "no_balancer",
            f"No load balancer checks /ready on the keepers of {source.group}, so nothing would"
            " move the traffic. Let it check both clusters, or set aether_before_member and"
            " aether_after_member for both.",
        )


def _on_same_machine(host: SideHost, others: Sequence[SideHost]) -> list[SideHost]:
    return [other for other in others if other.address == host.address]


def side_effects(slices: Sequence[Manifest], unread: Sequence[str]) -> Iterator[str]:
    """Name what runs twice, and what does not move. ``unread``: slices without a readable JAR."""
    busy = [short(manifest.artifact) for manifest in slices if not manifest.only_answers]
    if busy:
        yield (
            "Subscriptions run on both clusters meanwhile, and scheduled tasks until those in"
            f" standby are paused: {', '.join(busy)}."
        )
    in_memory = {
        f"{resource.section} of {short(manifest.artifact)}"
        for manifest in slices
        for resource in manifest.resources
        if "Stream" in resource.kind or "Entity" in resource.kind
    }
    if in_memory:
        yield f"Streams and entities start empty: {', '.join(sorted(in_memory))}."
    if unread:
        yield (
            f"The JARs of {', '.join(map(short, unread))} cannot be read. Their scheduled tasks run"
            " on both clusters meanwhile, and their streams and entities start empty."
        )
    if not (busy or in_memory or unread):
        yield "No running slice declares scheduled tasks, streams or entities."
    yield from left_on_source(slices, is_all=not unread)


def left_on_source(slices: Sequence[Manifest] = (), is_all: bool = False) -> Iterator[str]:
    """Name what only the source holds. ``is_all``: it runs no other slices."""
    topics = {handler.section for manifest in slices for handler in manifest.subscriptions}
    if topics or not is_all:
        names = f" Check: {', '.join(sorted(topics))}." if topics else ""
        yield f"Messages that a durable topic has not delivered yet do not move.{names}"
    guarded = {
        short(manifest.artifact)
        for manifest in slices
        if any("Idempotency" in resource.kind for resource in manifest.resources)
    }
    if guarded or not is_all:
        names = f" Check: {', '.join(sorted(guarded))}." if guarded else ""
        yield f"Idempotency records do not move, so a repeated request may run again.{names}"
    yield "Keys that were made or revoked through the API do not move."
