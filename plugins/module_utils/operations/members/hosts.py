# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the hosts of a cluster mean for a plan (plugin_utils/hosts/facts.py): what is wanted, what
is in the way, and what each step needs.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import fields, replace
from functools import partial
from statistics import mode
from typing import Any
from urllib.parse import urlsplit

from ...api.client import Endpoint, EndpointTrouble
from ...api.deadlines import leave
from ...basics.errors import AetherError, Options
from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.migrations import still_migrating
from ...cluster.plan import Plan, Step, Want
from ...cluster.refusals import found
from ...host.belonging import strangers
from ...saving import restart_journal, saved
from ..session import SHORTEST_LOOK, Session
from .comparison import listed as running_peers
from .comparison import release_of
from .resume import with_trial

Host = Mapping[str, Any]

NEEDED_MB = 100  # for a release, and for what a step writes
# Verbs that start a node with the release of the inventory. Every other change starts it with the
# release that the members run.
UPGRADES = ("upgrade", "full_restart")


def wanted(params: Options) -> Want:
    hosts = [h for h in params["hosts"] if not h["retired"]]
    remove, reached = params["remove"], [h for h in hosts if h["seen"]]
    in_play = [h["id"] for h in hosts if h["in_play"]]
    unreachable = [h["id"] for h in hosts if not h["seen"]]
    dead = [i for i in remove if i in unreachable and params["remove_dead"]]
    # A removed node needs another step while its unit exists: a purge may be unfinished.
    purged = remove if params["purge"] else ()
    unpurged = [h for h in reached if h["id"] in purged and h["seen"].get("peers")]
    idle = [h for h in reached if not (h["seen"]["active"] or h["seen"].get("enabled"))]
    ids, lists = {h["id"] for h in hosts}, disk_lists(hosts)
    return Want(
        **{field.name: params[field.name] for field in fields(Want) if field.name in params},
        only=in_play,
        maintenance={h["id"]: h["maintenance"] for h in hosts if "maintenance" in h},
        outdated=[h["id"] for h in reached if is_outdated(h)],
        unreachable=unreachable,
        limited=[i for i in unreachable if i not in in_play],
        gone=[*params["confirmed_dead"], *dead],
        disabled=[h["id"] for h in idle if h not in unpurged],
        misled=[
            h["id"] for h in hosts if former_entries(h, hosts) or set(lists.get(h["id"], ())) - ids
        ],
        last_ids=[h["seen"]["last_id"] for h in reached if h["seen"].get("last_id")],
        listed_ids=[p.partition(":")[0] for h in reached for p in h["seen"].get("peers") or ()],
    )


def is_outdated(host: Host) -> bool:
    """Whether the node runs another release than the inventory names, or starts with one next."""
    releases = {release_of(host), host["seen"].get("release") or ""}
    return bool(host["wanted_release"]) and releases != {host["wanted_release"]}


def former_entries(host: Host, hosts: Sequence[Host]) -> list[str]:
    """Entries of the peer lists of its unit and its process with a former address of a member."""
    peers = {h["id"]: h["peer"] for h in hosts}
    both = [*(host["seen"].get("peers") or ()), *running_peers(host)]
    entries = [e for e in both if e.count(":") == 2]
    return [e for e in entries if peers.get(e.partition(":")[0], e) != e]


def disk_lists(hosts: Sequence[Host], replaced: str = "") -> dict[str, list[str]]:
    """The peer lists on the hosts' disks, for an API that shows none: {id: [id, ...]}.

    These lists have addresses. One that is not in the inventory is used as the id, unless it is the
    former one of the member ``replaced``, whose new host has its id.
    """
    id_of = {h["socket"]: h["id"] for h in hosts}
    kept = replaced if replaced in id_of.values() else ""
    lists = {}
    for host in hosts:
        peers = host["seen"].get("peers") or []
        if peers and all(p.count(":") == 1 for p in peers):
            lists[host["id"]] = sorted({host["id"]} | {id_of.get(p, kept or p) for p in peers})
    return lists


# --- what is in the way


def silent(hosts: Sequence[Host], look: Look, plan: Plan) -> list[Finding]:
    """Steps of nodes that run and do not answer: one may have the only copy of the state."""
    answering = {v.id for v in look.answering}
    unknown = {s.node for s in plan.steps} - answering if answering else {h["id"] for h in hosts}
    is_locked = {r.code for r in look.reasons} & {"unauthorized", "tls"}
    if plan.change == "full_restart" or is_locked and not answering:  # the plan says what is wrong
        return []
    return found(silent=[h["id"] for h in hosts if h["id"] in unknown and h["seen"].get("active")])


def migrating(session: Session) -> list[Finding]:
    """A restart of members during a migration stops the whole application (docs/product.md 6).

    Without a leader no migration goes on, and a restart may bring one.
    """
    look = session.last
    if not (look.leader and look.reliable and session.dialect.CAN_APPLY):
        return []
    leave(SHORTEST_LOOK)  # the look may have used up the time of a wait
    try:
        return still_migrating(session.ask(look.witness.id, session.dialect.schemas))
    except EndpointTrouble as error:
        if error.trouble.kind == "not_aether":  # a release without migrations
            return []
        text = "It is unknown whether a migration of a database runs: %s"
        return [Finding("migrating", text % error.trouble.text)]


def obstacles(hosts: Sequence[Host], plan: Plan) -> list[Finding]:
    """Hosts on which a node could not start, or would start wrongly.

    Role aether_preflight checks more, but only if there are new nodes.
    """
    releases = {s.node: s.release for s in plan.steps if s.action != "stop"}
    starting = [h for h in hosts if h["id"] in releases]
    reached = [h for h in starting if h["seen"]]
    # With aether_release, the hosts must have it.
    named = [h for h in reached if h["installed"] and h["wanted_release"] == releases[h["id"]]]
    full = [
        h for h in reached if (h["seen"].get("machine") or {}).get("disk_mb", NEEDED_MB) < NEEDED_MB
    ]
    refusals = found(
        no_release=[h["id"] for h in named if h["wanted_release"] not in h["seen"]["releases"]],
        disk=[h["id"] for h in full],
        another_cluster=strangers(hosts),
    )
    for host in reached:
        for obstacle in host["seen"].get("obstacles") or ():
            text = "%s: %s" % (host["id"], obstacle["message"])
            refusals.append(Finding(obstacle["code"], text))
    lockouts = dict.fromkeys(host["lockout"] for host in starting if host.get("lockout"))
    refusals += [Finding("key_lockout", sentence) for sentence in lockouts]
    errors = dict.fromkeys(error for h in starting for error in h.get("errors") or ())
    return refusals + [Finding("configuration", error) for error in errors]


def interrupted(
    session: Session, look: Look, hosts: Sequence[Host], directory: str
) -> list[Finding]:
    """A full restart was interrupted, and the cluster does not have its state.

    ``directory``: where the first release left the state, on the controller that began it.
    """
    if any(view.blueprints for view in look.answering):
        return []
    try:
        states = saved.listing(directory) if directory else []
    except AetherError:  # only full_restart.yml needs the directory
        states = []
    urls = [endpoint.url for endpoint in session.endpoints]
    known = restart_journal.interrupted(hosts) or restart_journal.interrupted_here(states, urls)
    return found(interrupted=bool(known))


def running_twice(session: Session, look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """A node also runs at a former address, which peer lists on disk still have.

    So a host that was declared dead is back.
    """
    own, endpoints = {h["id"]: h for h in hosts}, []
    for entry in sorted({entry for h in hosts for entry in former_entries(h, hosts)}):
        node, address, _port = entry.split(":")
        scheme = urlsplit(own[node]["endpoint"].partition("=")[2]).scheme
        url = "%s://%s:%d" % (scheme, address, own[node]["management_port"])
        endpoints.append(Endpoint(url, entry))
    if not endpoints:
        return []
    views = session.client.ask_all(partial(session.dialect.read_view, session.client), endpoints)
    seen = replace(look, views=(*look.views, *views))
    return [reason for reason in seen.reasons if reason.code == "runs_twice"]


# --- the steps


def with_hosts(plan: Plan, look: Look, hosts: Sequence[Host], trial_seconds: float) -> Plan:
    """The plan with what each host needs for its steps, and with each change of a release."""
    by_id = {h["id"]: h for h in hosts}
    known = {i for v in look.answering for i in v.core_nodes}
    running = {v.id for v in look.answering}
    steps, play, plays = list[Step](), 1, dict[str, int]()
    for number, step in enumerate(plan.steps, 1):
        node, stops = step.node, step.action == "stop"
        host = by_id.get(node) or {"host": node, "seen": {}, "wanted_release": ""}
        play = plays[node] = max(play, plays.get(node, 0) + 1)  # a host has one step in each play
        release = "" if stops else release_to_start(host, hosts, plan.change, step.action == "form")
        listed = [by_id[i] for i in step.peers if i in by_id]
        steps.append(
            replace(
                step,
                number=number,
                count=len(plan.steps),
                play=play,
                host=host["host"],
                new=step.new or step.action == "join" and node not in known,
                drain=step.action in ("restart", "stop") and node in look.with_state,
                endpoints=tuple(h["endpoint"] for h in listed),
                former=host["seen"].get("release") or "",
                release=release,
                release_from=_source(release, host, hosts),
                running=tuple(sorted(running)),
            )
        )
        running = running - {node} if stops else running | {node}
    text = "The release changes from %s to %s."
    changes = {(s.former, s.release) for s in steps if s.former and s.release not in ("", s.former)}
    notes = [*plan.notes, *(text % change for change in sorted(changes))]
    return with_trial(replace(plan, steps=tuple(steps), notes=tuple(notes)), hosts, trial_seconds)


def release_to_start(node: Host, hosts: Sequence[Host], verb: str, forms: bool) -> str:
    """The release with which ``node`` starts: the beginning of its checksum, or empty.

    ``forms``: whether no member runs. Then the release of hosts that were members counts.
    """
    current, named = node["seen"].get("release") or "", node["wanted_release"]
    if verb in UPGRADES:
        return named or current
    seen = [h["seen"] for h in hosts if h["seen"].get("release")]
    running = [s["release"] for s in seen if s.get("active")]
    running = running or [s["release"] for s in seen if s.get("has_states")]
    if running and current not in running:
        return mode(running)
    return (named or current) if forms and not running else (current or named)


def generation_to_start(hosts: Sequence[Host], verb: str, forms: bool) -> str:
    """Of the release with which nodes start (basics/release.py). Empty if no JAR shows it."""
    on_hosts = [host["seen"].get("jar_releases") or {} for host in hosts]
    known = {name: data["generation"] for found in on_hosts for name, data in found.items() if data}
    known.update(
        {h["wanted_release"]: h["wanted_generation"] for h in hosts if h.get("wanted_generation")}
    )
    releases = [release_to_start(host, hosts, verb, forms) for host in hosts if host["seen"]]
    return next((known[release] for release in releases if release and release in known), "")


def _source(release: str, node: Host, hosts: Sequence[Host]) -> str:
    """The host to copy the release from, if neither its own host nor the JAR has it."""

    def has_it(host: Host) -> bool:
        seen = host["seen"]
        return release in (seen.get("releases") or ()) and release not in seen.get("removable", ())

    if release in ("", node["wanted_release"]) or has_it(node):
        return ""
    return next((h["host"] for h in hosts if has_it(h)), "")
