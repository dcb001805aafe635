# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The text of a node's nftables table, and of the files that load it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from dataclasses import asdict, dataclass
from ipaddress import collapse_addresses, ip_address, ip_network
from typing import Any

from ..system.unit import MARK, UNIT
from .admission import Admission, Sources, entries_of
from .repair import SCRIPT, TIMER, repair_files

RULES = "/etc/%s-firewall.nft"
OWN_UNIT = UNIT % "%s-firewall"
DROP_IN = UNIT % "nftables" + ".d/%s-firewall.conf"
LINK = UNIT % "{0}" + ".requires/{0}-firewall.service"
RECORD = re.compile(r"^# (\{.*\})$", re.M)
FAMILIES = {4: "ip", 6: "ip6"}
COUNTING = "_counting"  # ends the name of the table that drops nothing

# The first two lines let one transaction replace a table that may not exist.
TABLE = """\
table inet {name}
delete table inet {name}
table inet {name} {{
  {sets}
  chain members {{
    iif "lo" accept
    ip saddr @members_ip accept
    ip6 saddr @members_ip6 accept
  }}
  {strangers}
  chain cluster {{
    jump members
    jump {of_cluster}
  }}
  chain management {{
    jump members
    ip saddr @clients_ip accept
    ip6 saddr @clients_ip6 accept
    jump {of_management}
  }}
  chain input {{
    type filter hook input priority {priority}; policy accept;
    {ports}
  }}
}}
"""
# A refusal sends the controller through ssh at once, where silence would cost a timeout.
SHUT_OUT = """\
chain strangers {
    meta l4proto tcp counter reject with tcp reset
    counter drop
  }"""
NOTE_SOURCE = """\
set {chain}_ip {{ type ipv4_addr; flags dynamic; size 64; }}
  set {chain}_ip6 {{ type ipv6_addr; flags dynamic; size 64; }}
  chain {chain} {{
    add @{chain}_ip {{ ip saddr }}
    add @{chain}_ip6 {{ ip6 saddr }}
  }}"""
UNIT_TEXT = """\
{mark}
[Unit]
Description=Packet filter of {service}.service
Before={service}.service
After=nftables.service
Wants={timer}
StartLimitIntervalSec=0
# The node requires this unit, and would stop with it. To repair the table, start the unit.
RefuseManualStop=yes

[Service]
Type=oneshot
ExecStart=/bin/sh {script} repair
# The journal gets each repair, but not each start by the timer.
SyslogLevel=notice
LogLevelMax=notice
"""
DROP_IN_TEXT = """\
{mark}
# This service flushes all tables, also the packet filter of {service}.service.
[Service]
ExecStartPost=-{load}
ExecReload=-{load}
ExecStopPost=-{load}
"""


def table_name(service: str) -> str:
    return "pragmatica_" + re.sub("[:@]", "_", service)


@dataclass(frozen=True)
class Rules:
    """``resolved``: the addresses of each host name. At boot, no name server may answer yet."""

    service: str
    admission: Admission
    resolved: Sources

    @classmethod
    def from_text(cls, service: str, text: str) -> Rules | None:
        """Read the comment that a file of rules has. None if it is missing or damaged."""
        try:
            record = json.loads(RECORD.findall(text)[0])
            return cls(service, Admission(**record["admission"]), record["resolved"])
        except (IndexError, KeyError, TypeError, ValueError):
            return None

    def files(self, nft: str) -> dict[str, str]:
        """Return the text of each file by its path. ``nft``: the path of that program."""
        service = self.service
        values = {"mark": MARK, "service": service}
        unit = UNIT_TEXT.format(**values, script=SCRIPT % service, timer=TIMER % service)
        return {
            RULES % service: f"{MARK}\n# {self._record()}\n{self._enforcing_table()}",
            **repair_files(service, nft, table_name(service), RULES % service),
            OWN_UNIT % service: unit,
            DROP_IN % service: DROP_IN_TEXT.format(**values, load=f"{nft} -f {RULES % service}"),
        }

    def admits(self, address: str) -> bool:
        """Tell whether an address may use the management port, also by a host name."""
        source = ip_address(address)
        networks = self.networks(self.admission.entries, source.version)
        return any(source in network for network in networks)

    def counting_table(self) -> str:
        """Return a table that only notes whom these rules would shut out.

        It comes after other filters, and so does not see what they drop already.
        """
        chains = {"of_cluster": "on_cluster", "of_management": "on_management"}
        strangers = "\n  ".join(NOTE_SOURCE.format(chain=chain) for chain in chains.values())
        name = table_name(self.service) + COUNTING
        return self._table(name=name, priority=1000, strangers=strangers, **chains)

    def networks(self, entries: Iterable[str], version: int) -> list[Any]:
        """List the networks of one IP version that these addresses and host names stand for."""
        addresses = {address for entry in entries for address in self.resolved.get(entry, [entry])}
        return sorted(one for one in map(ip_network, addresses) if one.version == version)

    def _enforcing_table(self) -> str:
        return self._table(
            name=table_name(self.service),
            priority=-10,
            strangers=SHUT_OUT,
            of_cluster="strangers",
            of_management="strangers",
        )

    def _table(self, **parts: object) -> str:
        admission = self.admission
        sets = []
        for version in FAMILIES:
            members = self.networks(entries_of(admission.members), version)
            clients = self.networks(entries_of(admission.clients), version)
            sets.append(_set("members", version, "timeout", (m.network_address for m in members)))
            sets.append(_set("clients", version, "interval", collapse_addresses(clients)))
        ports = [_jump(port, "cluster") for port in admission.cluster_ports]
        ports += [_jump(port, "management") for port in admission.management_ports]
        return TABLE.format(sets="\n  ".join(sets), ports="\n    ".join(ports), **parts)

    def _record(self) -> str:
        record = {"admission": asdict(self.admission), "resolved": self.resolved}
        return json.dumps(record, sort_keys=True)


def _set(name: str, version: int, flags: str, elements: Iterable[object]) -> str:
    listed = ", ".join(map(str, elements))
    content = f" elements = {{ {listed} }};" if listed else ""
    return f"set {name}_{FAMILIES[version]} {{ type ipv{version}_addr; flags {flags};{content} }}"


def _jump(port: str, chain: str) -> str:
    number, protocol = port.split("/")
    return f"{protocol} dport {number} jump {chain}"
