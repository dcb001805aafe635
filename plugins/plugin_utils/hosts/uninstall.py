# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides what the play uninstall removes from which host, or why it must not begin."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.cluster.members.ids import name_in_unit
from ...module_utils.host.installed.belonging import names_one_of
from ...module_utils.host.installed.running import NOT_OURS
from ..inventory.cluster import Inventory, Member, members_of
from ..inventory.monitoring import other_side
from ..inventory.variables import as_list
from ..run_state import HostResults
from .identity_gate import identity_refusal

Looks = Mapping[str, Mapping[str, Data]]  # host -> the result ``parts`` of _aether_uninstall
DONE = "Nothing of the cluster %s is left to remove."
ENDS = "The cluster %s and its applications end for good."


def uninstall_plan(
    hostvars: Any,
    groups: Mapping[str, Sequence[str]],
    group: str,
    play_hosts: Sequence[str],
    cluster: str,
    dead: Any = "",
) -> Data:
    """See plugins/filter/_uninstall_plan.yml."""
    inventory = Inventory({"hostvars": hostvars, "groups": groups, "aether_group": group})
    answers = {host: HostResults.of(hostvars, host).installed_parts for host in play_hosts}
    looks = {host: answer["parts"] for host, answer in answers.items() if "parts" in answer}
    whole = Cluster(cluster, members_of(inventory.nodes), as_list(dead or []), looks)
    parts = {host: whole.parts_on(host) for host in looks}
    done = not any(looks[host][part]["changes"] for host in looks for part in parts[host])
    refusals = " ".join(whole.refusals(play_hosts))
    visits = {host: look["node"] for host, look in looks.items()}
    wrong_hosts = identity_refusal(inventory.nodes, visits)  # a dry run has taken no lock
    return {
        "msg": wrong_hosts or (refusals and f"No changes were made. {refusals}"),
        "parts": parts,
        "members": inventory.hosts,
        "done": done,
        "summary": [
            *whole.going(),
            *whole.staying(play_hosts),
            *whole.unwatched(other_side(hostvars, groups, group)),
            (DONE if done else ENDS) % cluster,
        ],
    }


class Cluster:
    """``dead``: ids of members that are gone for good."""

    def __init__(self, name: str, members: list[Member], dead: list[str], looks: Looks):
        self.name, self.members, self.dead, self.looks = name, members, dead, looks
        self.nodes = {member["host"]: member for member in members}

    def refusals(self, play_hosts: Sequence[str]) -> Iterator[str]:
        """A member that is left over would run on, or bring the cluster back."""
        missing = self._missing()
        silent = [m["id"] for m in self.members if m["host"] in set(play_hosts) - set(self.looks)]
        # Ansible keeps only the last value of a variable, so each advice names them all.
        gone = ",".join(dict.fromkeys([*self.dead, *silent, *missing]))
        option = f"-e aether_confirm_dead={gone}"
        for member in self.members:
            host = member["host"]
            if host in self.looks:
                yield from self._not_ours(member)
            elif member["id"] in self.dead:
                continue
            elif host in play_hosts:
                text = f"{host} is unreachable. Fix it. If it is gone for good, add {option}."
                yield with_code(text, "unreachable")
            else:
                text = (
                    "--limit leaves %(host)s out, and uninstall removes the whole cluster. Run it"
                    " without --limit. The playbook remove_node removes single members."
                )
                yield with_code(text % member, "left_out")
        if missing:
            text = (
                f"The peer lists name {','.join(missing)}, and the inventory does not. Put all"
                f" members into it. If they are gone for good, add {option}."
            )
            yield with_code(text, "lists")

    def parts_on(self, host: str) -> list[str]:
        """Those that belong to this cluster."""
        node = self.nodes.get(host)
        parts = ["exporter"] if self._owns_exporter(host) else []
        return [*parts, "keeper", "node"] if node and not any(self._not_ours(node)) else parts

    def _owns_exporter(self, host: str) -> bool:
        exporter = self.looks[host]["exporter"]
        asked = [e for side in exporter.get("sides", [exporter]) for e in side["endpoints"]]
        return not asked or (self._has_any(asked) and not self._other_sides(host))

    def _other_sides(self, host: str) -> list[str]:
        """List the other clusters that still need the exporter of a host."""
        sides = self.looks[host]["exporter"].get("sides", ())
        return [s["group"] for s in sides if not (s["is_gone"] or self._has_any(s["endpoints"]))]

    def _has_any(self, endpoints: Sequence[str]) -> bool:
        own = {"%(address)s:%(management_port)d" % member for member in self.nodes.values()}
        return any(endpoint.partition("://")[2] in own for endpoint in endpoints)

    def unwatched(self, other_side: str) -> Iterator[str]:
        """Warn if an exporter goes that was set up before the other side of the pair."""
        for host, look in self.looks.items():
            is_alone = look["exporter"]["endpoints"] and "sides" not in look["exporter"]
            if other_side and is_alone and self._owns_exporter(host):
                yield (
                    f"Warning: the exporter on {host} does not watch {other_side}. If that cluster"
                    f" runs, first run the playbook monitoring with -e aether_group={other_side}."
                )

    def going(self) -> list[str]:
        things = {host: self._of_parts(host, "removes") for host in self.looks}
        return _lists("This is removed from %s:", things)

    def staying(self, play_hosts: Sequence[str]) -> list[str]:
        things = {host: ["everything: the playbook does not reach it"] for host in play_hosts}
        for host, look in self.looks.items():
            own = self.parts_on(host)
            kinds = ("node", "exporter") if host in self.nodes else ("exporter",)
            others = [part for part in kinds if part not in own and look[part]["changes"]]
            things[host] = self._of_parts(host, "stays")
            things[host] += [self._of_another_cluster(host, part) for part in others]
        return _lists("This stays on %s:", things)

    def _of_another_cluster(self, host: str, part: str) -> str:
        if part == "exporter" and self._other_sides(host):
            return f"the exporter and its alerts, for {' and '.join(self._other_sides(host))}"
        return f"the {part}, which belongs to another cluster"

    def _of_parts(self, host: str, name: str) -> list[str]:
        return [
            thing for part in self.parts_on(host)[::-1] for thing in self.looks[host][part][name]
        ]

    def _not_ours(self, member: Member) -> Iterator[str]:
        host = member["host"]
        node, saves = self.looks[host]["node"], self.looks[host]["keeper"].get("cluster")
        if node["foreign"]:
            text = "On %s, %s" % (host, NOT_OURS % " and ".join(node["foreign"]))
            yield with_code(text, "not_ours")
        elif node["node_id"] and member["id"] != _name(node["node_id"], node):
            text = "%s has the node %s, not %s. Correct the inventory."
            yield with_code(text % (host, node["node_id"], member["id"]), "other_node")
        elif self._is_stranger(member):
            text = (
                "The node on %s belongs to another cluster: its peers are %s. Correct the"
                " inventory. If all hosts have got new addresses, set aether_address to the"
                " previous ones."
            )
            yield with_code(text % (host, ", ".join(node["peers"])), "other_node")
        elif saves not in (None, self.name):
            text = (
                "%s belongs to the cluster %s, not to %s. Correct the inventory. If the cluster has"
                " got another name, add -e aether_cluster_name=%s."
            )
            yield with_code(text % (host, saves, self.name, saves), "other_node")

    def _is_stranger(self, member: Member) -> bool:
        """Its peer list names no other host of the cluster."""
        node = self.looks[member["host"]]["node"]
        others = [other for other in self.nodes.values() if other is not member]
        unknown = [peer for peer in node["peers"] if _name(peer, node) not in self.dead]
        return len(unknown) > 1 and not names_one_of(node["peers"], [o["socket"] for o in others])

    def _missing(self) -> list[str]:
        """Names in the peer lists of the members: of those that run, if there are any."""
        seen = [m for m in self.members if m["host"] in self.looks and not any(self._not_ours(m))]
        nodes = [self.looks[member["host"]]["node"] for member in seen]
        # A member may have got another address. A host without a node stands for no member.
        empty = [m for m in seen if not self.looks[m["host"]]["node"]["node_id"]]
        known = [*self.dead, *(node["id"] for node in self.nodes.values() if node not in empty)]
        names = {
            _name(peer, node)
            for node in [node for node in nodes if node["active"]] or nodes
            for peer in node["peers"]
            if not names_one_of([peer], [node["socket"] for node in self.nodes.values()])
        }
        return sorted(names - set(known))


def _name(peer: str, node: Data) -> str:
    """Return the member that ID:ADDRESS:PORT stands for."""
    return name_in_unit(peer, node["lacks_adapter"])


def _lists(heading: str, things: Mapping[str, Sequence[str]]) -> list[str]:
    """Hosts with the same things are named together."""
    hosts = defaultdict(list)
    for host in filter(things.get, things):
        hosts[tuple(things[host])].append(host)
    return [
        line
        for same, names in hosts.items()
        for line in (heading % ", ".join(names), *("  " + thing for thing in same))
    ]
