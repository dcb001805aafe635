# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""May the members of a cluster that was installed by hand get the files of the inventory?"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence

from ...module_utils.basics.errors import Data
from ...module_utils.basics.findings import Finding
from ...module_utils.basics.release import Release, refusal
from ...module_utils.host.config.configuration import values, variable
from ...module_utils.host.notes.notes import COPIES
from ...module_utils.operations.members.plan.comparison import port_change
from ..inventory.cluster import member_of
from ..inventory.variables import HostVariables, Variables, value_of
from ..plain import plain
from ..render.node_files import NodeFiles, app_roles
from ..run_state import HostResults
from .inventory_text import inventory_text
from .node_variables import KEYS, NOT_CONFIG, PORTS, RunningNode, address_of, api_keys, megabytes

# With another value the node would be another member, or run twice.
FIXED = ("aether_node_id", "aether_address", "aether_cluster_port", "aether_service_name")
COMPARED = (
    "aether_app_access",
    "aether_app_http_port",
    "aether_cluster_port",
    "aether_cluster_secret",
    "aether_environment",
    "aether_gc",
    "aether_java",
    "aether_java_options",
    "aether_management_port",
    "aether_service_name",
    "aether_tls",
)
# These count if both sides have a value.
OPEN = ("aether_repositories", "aether_sync_interval_ms", "aether_user", "aether_user_group")


def settings(variables: Variables) -> Data:
    """What a node gets from these variables, by the names that aether_adopt_accept has for it.

    A password is the same whether it stands in the file or in the environment.
    """
    node = NodeFiles(variables)
    found = {name: value_of(name, variables) for name in (*COMPARED, *OPEN)}
    found["aether_heap"] = megabytes(node["heap"])
    keys = {(key["key"], app_roles(key), key.get("role", "VIEWER")) for key in node["api_keys"]}
    environment = {name: str(value) for name, value in node.environment.items()}
    more = {(key.key, key.roles, key.role) for key in api_keys(environment.pop(KEYS, ""))}
    found["aether_api_keys"] = keys or more
    config = {name: value for name, value in values(node.wanted) if name not in NOT_CONFIG}
    in_environment = node.configuration.environment
    config = {name: value for name, value in config.items() if variable(name) not in in_environment}
    return {**found, **config, **environment}


class Member:
    """A host with a node to take over. ``variables``: those that describe the node."""

    def __init__(self, given: HostVariables, facts: Data):
        self.given, self.facts, self.node = given, facts, RunningNode(facts)
        self.variables = self.node.variables()
        self.accepted = value_of("aether_adopt_accept", given)

    def differences(self) -> list[str]:
        """The names of what the inventory would change."""
        runs, gets = settings(self.variables), settings(self.given)
        for name in OPEN:
            if name not in self.variables or not gets[name]:
                del runs[name], gets[name]
        runs.update({name: self.variables[name] for name in ("aether_node_id", "aether_address")})
        member = member_of(self.given)
        gets.update(aether_node_id=member["id"], aether_address=member["address"])
        names = [name for name in {**runs, **gets} if runs.get(name) != gets.get(name)]
        return [name for name in names if name in FIXED or name not in self.accepted]

    def problems(self) -> Iterator[Data]:
        yield from self.node.problems()
        configuration = NodeFiles(self.variables).configuration
        for error in configuration.errors:
            text = "The inventory cannot have all of %s. %s" % (self.facts["config"], error)
            yield {"sentence": text, "name": configuration.settings.get(error, "aether_app_access")}

    def as_data(self) -> Data:
        facts = self.facts
        return {
            "id": self.node.id,
            "peers": ["%s:%s:%s" % (node, *place) for node, place in self.node.peers.items()],
            "release": facts["sha256"][:12],
            "repositories": self.node.repositories,
            "jars": facts["jars"],
            "leaving": facts["leaving"],
            "process": "" if facts["has_service"] else facts["process"],
            "notes": list(self.notes()),
        }

    def notes(self) -> Iterator[str]:
        facts, user = self.facts, value_of("aether_user", self.given)
        yield "Copies of the previous files go to %s on each host." % (COPIES % facts["service"])
        if facts["user"] != user:
            yield "Nodes that run as %s will run as %s (aether_user)." % (facts["user"], user)
        folder = os.path.normpath(value_of("aether_data_dir", self.given))
        if facts.get("folder", "/") not in ("/", folder):
            text = "The working directory becomes %s. Files that slices keep in %s stay there."
            yield text % (folder, facts["folder"])
        for name in PORTS:
            if self.variables[name] != value_of(name, self.given):
                yield port_change(name, self.variables[name], value_of(name, self.given))
        if not facts["has_service"]:
            text = "%s runs without systemd. If something starts it at boot, remove that."
            yield text % self.node.id


class Adoption:
    """``hosts``: with the result of _aether_adopt_info."""

    def __init__(self, hosts: Sequence[HostVariables]):
        self.hosts = hosts
        self.read = {host.host: plain(HostResults(host).foreign_node) for host in hosts}
        facts = [(host, self.read[host.host].get("node")) for host in hosts]
        self.foreign = {host.host: Member(host, node) for host, node in facts if node}
        running = [member.node for member in self.foreign.values()]
        for member in self.foreign.values():
            address = address_of(member.node.id, running) or member_of(member.given)["address"]
            member.variables["aether_address"] = address

    def members(self) -> Data:
        return {host: member.as_data() for host, member in self.foreign.items()}

    def refusals(self) -> list[Finding]:
        """What several hosts have in common is said once."""
        found: dict[tuple[str, str], list[str]] = {}
        for host in self.hosts:
            for one in self._refusals_of(host):
                found.setdefault((one.code, one.sentence), []).append(host.host)
        return [
            Finding(code, "%s: %s" % (", ".join(on), text)) for (code, text), on in found.items()
        ]

    def _refusals_of(self, host: HostVariables) -> Iterator[Finding]:
        read, member = self.read[host.host], self.foreign.get(host.host)
        if "adopted" not in read:
            text = "The host is unreachable, or cannot be read. Fix it, and run the playbook again."
            yield Finding("unreachable", text)
            return
        release = member.facts["release"] if member else None
        if release and not Release(*release).is_operated:
            yield Finding("release", refusal("The node runs", Release(*release)))
            return
        problems, names = list(read["problems"]), []
        try:
            problems += member.problems() if member else ()
            names = member.differences() if member else []
        except ValueError as error:
            problems.append({"sentence": "No variable describes the node: %s." % error, "name": ""})
        for problem in problems:
            text, name = problem["sentence"], problem["name"]
            if not name or name not in value_of("aether_adopt_accept", host):
                more = " To continue anyway, add %s to aether_adopt_accept." % name
                yield Finding("not_understood", text + (more if name else ""))
        if names:
            text = (
                "The inventory differs from what runs in %s. Write the variables above into the"
                " inventory. If you want a change, add its name to aether_adopt_accept."
            )
            yield Finding("would_change", text % ", ".join(names))

    def as_yaml(self, group: str) -> str:
        """The variables that describe what runs. Empty if there is nothing to take over."""
        if not self.foreign:
            return ""
        by_release: dict[str, list[str]] = {}
        for host, member in self.foreign.items():
            facts = member.facts
            name = "".join(facts["release"][:1]) or "unknown version"
            text = "%s (%s), sha256 %s" % (facts["jar"], name, facts["sha256"])
            by_release.setdefault(text, []).append(host)
        comments = ["%s: %s" % (", ".join(hosts), text) for text, hosts in by_release.items()]
        comments.append("adopt keeps this version. For new hosts, set aether_jar to a copy of it.")
        variables = {host: member.variables for host, member in self.foreign.items()}
        return inventory_text(group, variables, comments)
