# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the collection's own packet filter means for the tests of the network."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...basics.findings import NOTE, Finding
from ..firewall.admission import is_network
from ..system.ports import KEEPER

Entry = Mapping[str, Any]
LOOPBACK = ("127.0.0.1", "::1")
Probes = Sequence[tuple[str, Entry]]  # each with the host that has sent it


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
