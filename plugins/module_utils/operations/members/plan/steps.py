# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the steps of a plan: for each change in the order, what its host needs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from statistics import mode

from ....cluster.applications.placement import active_counts
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Before, Start, Step, Want
from .comparison import needs_restart
from .other_releases import changed_builds

# Verbs that start a node with the release of the inventory. Every other change starts it with the
# release that the members run.
UPGRADES = ("upgrade", "full_restart")


def steps_for(
    order: Sequence[Step], look: Look, want: Want, hosts: Sequence[Host]
) -> tuple[Step, ...]:
    """Add to each step its place in the plan, how its node starts, and what runs before it."""
    by_id = {host.id: host for host in hosts}
    voters = {name for view in look.answering for name in view.core_nodes}
    running = {view.id for view in look.answering}
    slices = tuple(active_counts(look))
    restarts = [step for step in order if step.action == "restart"]
    canary = restarts[0] if len(restarts) > 1 else None
    steps: list[Step] = []
    last_play_of: dict[str, int] = {}
    play = 1
    for number, step in enumerate(order, 1):
        node = step.node
        host = by_id.get(node) or Host(node, node)
        play = max(play, last_play_of.get(node, 0) + 1)  # a host has one step in each play
        last_play_of[node] = play
        start = _start(step, host, order, want, hosts)
        if step is canary:
            start = replace(start, trial=want.trial_seconds)
        # After an interrupted growth, peer lists also name nodes that have never run.
        is_new = node not in voters or (want.change == "add" and not host.state.peers)
        steps.append(
            replace(
                step,
                number=number,
                count=len(order),
                play=play,
                host=host.host,
                new=step.new or (step.action == "join" and is_new),
                start=start,
                before=Before(host.state.release, tuple(sorted(running)), slices),
            )
        )
        running = set(steps[-1].running_after)
    return tuple(steps)


def _start(
    step: Step, host: Host, order: Sequence[Step], want: Want, hosts: Sequence[Host]
) -> Start:
    """Return the peer list and the build that the node of this step starts with."""
    sockets = {other.id: other.socket for other in hosts}
    forms = step.action == "form"
    ids = {each.node: each.start.node_id for each in order} if forms else {}
    peers = [name for name in step.peers if name in sockets]
    release = "" if step.action == "stop" else release_to_start(host, hosts, want.change, forms)
    return replace(
        step.start,
        entries=tuple(f"{ids.get(name, name)}:{sockets[name]}" for name in peers),
        release=release,
        release_from=_source(release, host, hosts),
        has_new_files=step.action == "restart" and needs_restart(host, hosts),
    )


def changed_jars(steps: Sequence[Step]) -> list[str]:
    """Say for the plan which builds change."""
    changes = sorted(set(changed_builds(steps)))
    return [f"The Aether build changes from {former} to {release}." for former, release in changes]


def release_to_start(node: Host, hosts: Sequence[Host], verb: str, forms: bool) -> str:
    """The release with which ``node`` starts: the beginning of its checksum, or empty.

    ``forms``: whether no member runs. Then the release of hosts that were members counts.
    """
    current, named = node.state.release, node.settings.wanted_release
    if verb in UPGRADES:
        return named or current
    states = [host.state for host in hosts if host.state.release]
    running = [state.release for state in states if state.active]
    running = running or [state.release for state in states if state.has_states]
    if running and current not in running:
        return mode(running)
    return (named or current) if forms and not running else (current or named)


def _source(release: str, node: Host, hosts: Sequence[Host]) -> str:
    """The host to copy the release from, if neither its own host nor the JAR has it."""

    def has_it(host: Host) -> bool:
        return release in host.state.releases and release not in host.state.removable

    if release in ("", node.settings.wanted_release) or has_it(node):
        return ""
    return next((h.host for h in hosts if has_it(h)), "")
