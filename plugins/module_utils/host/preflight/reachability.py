# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can every host reach the others on the ports of the nodes and keepers?

Every host asks every port of all hosts, also its own: if a port does not answer there, the network
is not the cause.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...basics.findings import ERROR, NOTE, WARNING, Finding
from ..firewall.admission import is_network
from ..system.ports import KEEPER

Entry = Mapping[str, Any]
# (state, name of the port) -> how _aether_reach_info tests it. The others are not tested: a running
# node's gossip port answers nobody, and only clients use app-http.
# "listener" sends a test packet to listening.py, and "connect" opens a TCP connection. "quic" sends
# a reserved version of QUIC: a server answers with its versions, and keeps no connection.
METHODS = {
    ("free", "cluster"): "listener",
    ("free", "gossip"): "listener",
    ("free", "management"): "listener",
    ("free", KEEPER): "listener",
    ("service", "cluster"): "quic",
    ("service", "management"): "connect",
    ("service", KEEPER): "connect",
}
UNTESTED = (
    "The %s port %d/udp of the running node answers no test, so the network path to it was not"
    " tested."
)
NO_ANSWER = (
    "The %s port %d/%s does not answer at %s, not even on the host itself. Check that"
    " aether_address is an address of this host, and check its firewall."
)
NOT_SENT = "%s cannot send a test packet to %s (%s): %s. Correct the name or aether_address."
BLOCKED = "%s cannot reach %s (%s) on %s. Open these ports in the firewalls between them."
KEEPER_BLOCKED = (
    "The keeper port %d/tcp of %s (%s) cannot be reached from here, so keepers could not restore"
    " the state. Open it in the firewalls between the hosts."
)
LOOPBACK = ("127.0.0.1", "::1")
Probes = Sequence[tuple[str, Entry]]  # each with the host that has sent it


def reach_targets(looks: Mapping[str, Entry]) -> list[dict[str, Any]]:
    """The ports that every host tests. ``looks``: host -> the result of _aether_preflight_info."""
    return [
        {
            **{name: port[name] for name in ("name", "protocol", "port")},
            "host": host,
            "address": look["wants"]["address"],
            "method": METHODS[port["state"], port["name"]],
        }
        for host, look in looks.items()
        for port in look["ports"]
        if (port["state"], port["name"]) in METHODS
    ]


def reach_findings(entries: Sequence[Entry]) -> Iterator[Finding]:
    """At most one for each pair of hosts and direction: ``node`` cannot reach ``peer``."""
    for entry in entries:
        for port in entry["facts"]["ports"]:
            if (port["state"], port["name"]) == ("service", "gossip"):
                text = UNTESTED % ("gossip", port["port"])
                yield Finding("not_judged", text, node=entry["host"], level=NOTE)
    by_host = {entry["host"]: entry for entry in entries}
    # An earlier play may have tested the way to a host that this one has not looked at.
    probes = [(e["host"], p) for e in entries for p in e["probes"] if p["host"] in by_host]
    yield from unlisted_sources(by_host, probes)
    held_back = [(h, p) for h, p in probes if is_held_back(by_host[h], by_host[p["host"]], p)]
    yield from not_tested(held_back)
    probes = [probe for probe in probes if probe not in held_back]
    heard = {(a, h) for h, p in probes if h == p["host"] for a in p["detail"].split()}
    answered = {frozenset((h, p["host"])) for h, p in probes if p["result"] == "ok"}
    # If a host hears another one, and nothing passes back, only the way back is blocked.
    one_way = {(a, b) for a, b in heard if (b, a) not in heard and {a, b} not in answered}
    failed = [(h, p) for h, p in probes if p["result"] != "ok" and (h, p["host"]) not in one_way]
    silent = [p for h, p in failed if h == p["host"] and p["result"] in ("refused", "timeout")]
    yield from map(_silent, silent)
    not_blocked = {(probe["host"], probe["name"]) for probe in silent}
    pairs = defaultdict(list)
    for source, probe in failed:
        if source != probe["host"] and (probe["host"], probe["name"]) not in not_blocked:
            pairs[source, probe["host"]].append(probe)
    ports = {entry["host"]: entry["facts"]["ports"] for entry in entries}
    for (source, target), blocked in pairs.items():
        untested = [port for port in ports[target] if _is_untested(target, port, not_blocked)]
        # Each source gets the same warning about a keeper, so that one line names them all.
        sources = [one for one, other in pairs if other == target]
        to_admit = sources if _level(blocked) == WARNING else [source]
        addresses = [address for host in to_admit for address in ipv4_addresses(by_host[host])]
        yield _of_pair(source, target, blocked, _likely_blocked(blocked, untested), addresses)


def _is_untested(host: str, port: Entry, silent: Collection[tuple[str, str]]) -> bool:
    """Tell whether it is a port between running nodes that answers no test."""
    if port["state"] != "service":
        return False
    return port["name"] == "gossip" or port["name"] == "cluster" and (host, "cluster") in silent


def _likely_blocked(blocked: Sequence[Entry], untested: Sequence[Entry]) -> Sequence[Entry]:
    """The untested ports, unless the test of the cluster port shows that nodes are let in.

    Once the blocked ports are open, nothing would show that these are still closed.
    """
    cluster_passes = all(port["name"] != "cluster" for port in (*blocked, *untested))
    return () if cluster_passes or _level(blocked) == WARNING else untested


def _silent(probe: Entry) -> Finding:
    host, name, port = probe["host"], probe["name"], probe["port"]
    if probe["method"] == "quic":
        return Finding("not_judged", UNTESTED % (name, port), node=host, level=NOTE)
    text = NO_ANSWER % (name, port, probe["protocol"], probe["address"])
    return Finding("no_answer", text, node=host, level=_level([probe]))


def _of_pair(
    source: str,
    target: str,
    probes: Sequence[Entry],
    untested: Sequence[Entry],
    addresses: Sequence[str],
) -> Finding:
    first, pair = probes[0], (source, target, probes[0]["address"])
    level = _level(probes)
    if first["result"] in ("unresolved", "error"):
        text = NOT_SENT % (*pair, first["detail"])
        is_unresolved = first["result"] == "unresolved"
        finding = Finding("unresolved" if is_unresolved else "probe", text, level=level)
        return replace(finding, node=source, peer=target)
    text = BLOCKED % (*pair, _named(probes))
    if untested:
        text += f" Also open {_named(untested)}, which cannot be tested while the node runs."
    if level == WARNING:
        text = KEEPER_BLOCKED % (first["port"], target, first["address"])
    if addresses:
        command = _firewall_command([*probes, *untested], addresses)
        text += f" With firewalld, run on {target}: {command}"
    return Finding("blocked", text, node=source, peer=target, level=level)


def _named(ports: Sequence[Entry]) -> str:
    return ", ".join(f"{port['name']} {port['port']}/{port['protocol']}" for port in ports)


def _level(failed: Sequence[Entry]) -> str:
    """A cluster forms and changes without the port of its keepers."""
    return WARNING if all(probe["name"] == KEEPER for probe in failed) else ERROR


def _firewall_command(probes: Sequence[Entry], addresses: Sequence[str]) -> str:
    """Open the ports to these addresses alone, now and after a reboot.

    A reload would drop the rules of other programs.
    """
    rules = " ".join(
        f"--add-rich-rule='rule family=ipv4 source address={address}"
        f" port port={probe['port']} protocol={probe['protocol']} accept'"
        for address in addresses
        for probe in probes
    )
    return f"firewall-cmd {rules} && firewall-cmd --permanent {rules}"


def _interfaces(entry: Entry) -> Sequence[str]:
    return list(entry["facts"]["firewall"]["addresses"])


def ipv4_addresses(entry: Entry) -> list[str]:
    """List the addresses from which a host may send to its peers."""
    address = entry["wants"]["address"]
    if is_network(address) and address in _interfaces(entry):
        return [address]
    known = [address, *_interfaces(entry)]
    return [one for one in known if is_network(one) and ":" not in one]


def is_held_back(source: Entry, target: Entry, probe: Entry) -> bool:
    """Tell whether a test has failed at a filter that does not admit its sender yet.

    That filter refuses TCP. If the management port is silent instead, something else blocks.
    """
    admitted = target["facts"]["firewall"]["admitted"]
    if admitted is None or probe["name"] == KEEPER or probe["result"] not in ("refused", "timeout"):
        return False
    is_silent = any(
        (one["host"], one["name"], one["result"]) == (target["host"], "management", "timeout")
        for one in source["probes"]
    )
    return not (is_silent or source is target or set(_interfaces(source)) <= set(admitted))


def not_tested(held_back: Probes) -> Iterator[Finding]:
    for source in dict.fromkeys(host for host, _probe in held_back):
        targets = dict.fromkeys(probe["host"] for host, probe in held_back if host == source)
        text = (
            f"The packet filter of {', '.join(targets)} does not admit this host yet, so the way"
            " there was not tested. The playbook that adds the host admits it, and tests that."
        )
        yield Finding("not_judged", text, node=source, level=NOTE)


def unlisted_sources(entries: Mapping[str, Entry], probes: Probes) -> Iterator[Finding]:
    """Find the hosts whose packets arrive from an address that no filter would admit."""
    known = {*LOOPBACK, *(one for entry in entries.values() for one in _interfaces(entry))}
    known.update(probe.get("resolved", "") for _host, probe in probes)  # each aether_address
    unknown = [
        (host, probe["source"])
        for host, probe in probes
        if probe.get("source") and probe["source"] not in known
        if host != probe["host"] and entries[probe["host"]].get("gets_filter")
    ]
    for host, address in dict.fromkeys(unknown):
        text = (
            f"Its packets arrive from {address}, which is neither its aether_address nor an address"
            " of the host, so the packet filter would drop them. Let it send from one of those. If"
            " your network protects the ports of the nodes, set aether_firewall: false."
        )
        yield Finding("unlisted_source", text, node=host)
