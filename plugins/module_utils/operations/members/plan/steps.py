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
from ....cluster.members.plan import EARLY_PLAY, Step, Want
from ...generation import Members
from .resume import canary

# Verbs that start a node with the release of the inventory. Every other change starts it with the
# release that the members run.
UPGRADES = ("upgrade", "full_restart")


def steps_for(
    members: Members, order: Sequence[Step], look: Look, want: Want, hosts: Sequence[Host]
) -> tuple[Step, ...]:
    by_id = {host.id: host for host in hosts}
    known = {i for v in look.answering for i in v.core_nodes}
    running = {v.id for v in look.answering}
    tried, untried = canary(order, want, hosts)
    steps, play, plays = list[Step](), 1, dict[str, int]()
    in_sync = set(look.with_state)
    for number, step in enumerate(order, 1):
        node, stops = step.node, step.action == "stop"
        host = by_id.get(node) or Host(node, node)
        if not step.has_short_list:  # a host has one step in each play
            play = plays[node] = max(play, plays.get(node, 0) + 1)
        release = "" if stops else release_to_start(host, hosts, want.change, step.action == "form")
        # After an interrupted growth, peer lists also name nodes that have never run.
        is_new = node not in known or (want.change == "add" and not host.state.peers)
        next_action = order[number].action if number < len(order) else ""
        steps.append(
            replace(
                step,
                number=number,
                count=len(order),
                play=EARLY_PLAY if step.has_short_list else play,
                host=host.host,
                new=step.new or (step.action == "join" and is_new),
                drain=step.action in ("restart", "stop") and node in in_sync,
                precedes_stop=next_action in ("restart", "stop"),
                trial=want.trial_seconds if step is tried else 0.0,
                untried=untried if step is tried else "",
                endpoints=tuple(by_id[i].endpoint for i in step.peers if i in by_id),
                former=host.state.release,
                release=release,
                release_from=_source(release, host, hosts),
                running=tuple(sorted(running)),
                ran=tuple(active_counts(look)),
            )
        )
        running = running - {node} if stops else running | {node}
        in_sync = in_sync - {node} if stops else in_sync | {node}
    return tuple(members.with_peer_lists(steps, look, hosts, want.replace))


def changed_jars(steps: Sequence[Step]) -> list[str]:
    changes = {(s.former, s.release) for s in steps if s.former and s.release not in ("", s.former)}
    return ["The Aether build changes from %s to %s." % change for change in sorted(changes)]


def release_to_start(node: Host, hosts: Sequence[Host], verb: str, forms: bool) -> str:
    """The release with which ``node`` starts: the beginning of its checksum, or empty.

    ``forms``: whether no member runs. Then the release of hosts that were members counts.
    """
    current, named = node.state.release, node.wanted_release
    if verb in UPGRADES:
        return named or current
    states = [host.state for host in hosts if host.state.release]
    running = [state.release for state in states if state.active]
    running = running or [state.release for state in states if state.has_states]
    if running and current not in running:
        return mode(running)
    return (named or current) if forms and not running else (current or named)


def generation_to_start(hosts: Sequence[Host], verb: str, forms: bool) -> str:
    """Of the release with which nodes start (basics/release.py). Empty if no JAR shows it."""
    on_hosts = [host.state.jar_releases for host in hosts]
    known = {name: data["generation"] for found in on_hosts for name, data in found.items() if data}
    known.update({h.wanted_release: h.wanted_generation for h in hosts if h.wanted_generation})
    releases = [release_to_start(host, hosts, verb, forms) for host in hosts if host.is_reached]
    return next((known[release] for release in releases if release and release in known), "")


def _source(release: str, node: Host, hosts: Sequence[Host]) -> str:
    """The host to copy the release from, if neither its own host nor the JAR has it."""

    def has_it(host: Host) -> bool:
        return release in host.state.releases and release not in host.state.removable

    if release in ("", node.wanted_release) or has_it(node):
        return ""
    return next((h.host for h in hosts if has_it(h)), "")
