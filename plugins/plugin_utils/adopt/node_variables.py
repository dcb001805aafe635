# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables with which node_files.py would make a node as one that runs.

``facts``: what _aether_adopt_info returned as ``node``. docs/product.md 1 and 9 say how the product
reads its arguments, its environment and its file.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ...module_utils.basics.errors import Data
from ...module_utils.host.adopt.foreign_node import option_value, problem
from ...module_utils.host.config.configuration import OWN, broken_rule, values
from ...module_utils.host.installed.belonging import LIST_ALL_IDS

# Argument, environment variable and key of the file, of which the first that is set counts.
SOURCES = {
    "aether_node_id": ("--node-id", "NODE_ID", ""),
    "aether_cluster_port": ("--port", "CLUSTER_PORT", "cluster.ports.cluster"),
    "aether_management_port": ("--management-port", "MANAGEMENT_PORT", "cluster.ports.management"),
    "aether_app_http_port": ("", "", "app-http.port"),
    "aether_sync_interval_ms": ("", "SYNC_RETRY_INTERVAL_MS", ""),
    "aether_cluster_secret": ("", "AETHER_CLUSTER_SECRET", ""),
    "peers": ("--peers", "CLUSTER_PEERS", ""),
    "core_max": ("", "CORE_MAX", "cluster.core_max"),
}
PORTS = {"aether_cluster_port": 8090, "aether_management_port": 8080, "aether_app_http_port": 8070}
KEYS = "AETHER_API_KEYS"
# What has a variable of its own. The collection refuses the last two in aether_config.
NOT_CONFIG = (set(OWN) | {"cluster.core_max"}) - {"backup", "storage"}
OWN_OPTION = re.compile(r"-Xmx.*|-XX:MaxHeapSize=.*|-XX:\+Use(Z|G1)GC|-Dmaven\.repo\.local=.*")
HEAP = re.compile(r"(?:-Xmx|-XX:MaxHeapSize=)?(\d+)([kmgt]?)", re.I)
OTHER_GC = re.compile(r"-XX:\+Use(Serial|Parallel|Shenandoah|Epsilon)GC")
SHORTEST_KEY = 16  # in aether_api_keys


class ApiKey(NamedTuple):
    key: str
    name: str = ""
    roles: str = "service"
    role: str = "ADMIN"


def api_keys(text: str) -> list[ApiKey]:
    """Those in a value of AETHER_API_KEYS."""
    return [ApiKey(*map(str.strip, one.split(":", 3))) for one in text.split(";") if one.strip()]


def megabytes(size: str) -> int:
    """Of a size of the heap, also with its option."""
    found = HEAP.fullmatch(size)
    return int(found[1]) * 1024 ** " kmgt".index(found[2].lower() or " ") >> 20 if found else 0


class RunningNode:
    """``peers``: id -> (address, port). ``unreadable``: where its file is no TOML."""

    def __init__(self, facts: Mapping[str, Any]):
        self.facts, self.environment, self.unreadable = facts, facts["environment"], ""
        try:
            self.tree = tomllib.loads(facts["toml"])
        except tomllib.TOMLDecodeError as error:
            self.tree, self.unreadable = {}, "".join(re.findall(r" \(at .*\)$", str(error))) or " "
        self.config = dict(values(self.tree))
        self.id = str(self.setting("aether_node_id") or "")
        entries = [entry.strip().split(":") for entry in str(self.setting("peers")).split(",")]
        named = [["node-%s-%s" % tuple(e), *e] if len(e) == 2 else e for e in entries]
        self.peers = {entry[0]: (entry[1], entry[2]) for entry in named if len(entry) == 3}

    def setting(self, name: str) -> Any:
        argument, variable, key = SOURCES[name]
        words = (word.partition("=") for word in self.facts["arguments"])
        given = next((value for option, _equals, value in words if option == argument), "")
        return given or self.environment.get(variable) or self.config.get(key)

    @property
    def repositories(self) -> list[str]:
        return list(self.config.get("slice.repositories") or ["local"])

    def variables(self) -> Data:
        """With their secrets. What the inventory is free to choose is left out."""
        facts = self.facts
        found = {
            "aether_node_id": self.id,
            "aether_service_name": facts["service"],
            "aether_user": facts["user"],
            "aether_user_group": facts["group"],
            **{name: int(self.setting(name) or port) for name, port in PORTS.items()},
            "aether_java": facts["java"],
            **self._of_java(),
            "aether_environment": self._environment_name(),
            "aether_repositories": self.repositories,
            "aether_config": with_paths(_without(self.tree, NOT_CONFIG), facts["relative"]),
            **self._of_access(),
        }
        taken = {variable for _argument, variable, _key in SOURCES.values()} | {KEYS}
        more = {name: value for name, value in self.environment.items() if name not in taken}
        found["aether_extra_env"] = {
            **with_paths(more, facts["relative"]),
            **found.pop("aether_extra_env", {}),
        }
        if str(self.setting("aether_sync_interval_ms")).isdigit():
            found["aether_sync_interval_ms"] = int(self.setting("aether_sync_interval_ms"))
        if facts["user"] == "root":  # no node needs that
            del found["aether_user"], found["aether_user_group"]
        return found

    def _environment_name(self) -> str:
        return str(
            self.config.get("cluster.environment", "docker" if self.tree else "local")
        ).lower()

    def _of_java(self) -> Data:
        every = [*self.facts["more_options"], *self.facts["options"]]
        sizes = [megabytes(word) for word in every if word.startswith(("-Xmx", "-XX:MaxHeapSize="))]
        parts = re.findall(r"-XX:MaxRAMPercentage=([\d.]+)", " ".join(every)) or ["25"]
        heap = sizes[-1] if sizes else int(self.facts["memory_mb"] * float(parts[-1]) / 100)
        options, paths = [], self.facts["relative"]
        for word in self.facts["options"]:
            before, file, after = word.rpartition(option_value(word) or word)
            options += (
                [] if OWN_OPTION.fullmatch(word) else [before + paths.get(file, file) + after]
            )
        if any(map(OTHER_GC.fullmatch, every)) and "-XX:-UseG1GC" not in options:
            options.insert(0, "-XX:-UseG1GC")  # Java does not start with two collectors
        return {
            "aether_heap": "%dm" % heap if heap % 1024 else "%dg" % (heap // 1024),
            "aether_gc": "zgc" if "-XX:+UseZGC" in every else "g1",
            "aether_java_options": options,
        }

    def _is_on(self, key: str, default: bool = False) -> bool:
        return str(self.config.get(key, default)).lower() == "true"

    def _keys(self) -> list[ApiKey]:
        """Those that have an effect. A key without a name gets one."""
        section = self.tree.get("app-http", {})
        if not self._is_on("app-http.enabled") or section.get("security_mode") == "none":
            return []
        tables = [
            ApiKey(
                key,
                entry.get("name", ""),
                ",".join(entry.get("roles", ["service"])),
                entry.get("authorization_role", "ADMIN"),
            )
            for key, entry in section.get("api-keys", {}).items()
        ]
        keys = api_keys(self.environment.get(KEYS, "")) or tables
        keys = keys or [ApiKey(key) for key in section.get("api_keys", ())]
        return [key._replace(name=key.name or "key-%d" % n) for n, key in enumerate(keys, 1)]

    def _of_access(self) -> Data:
        secret = self.config.get("tls.cluster_secret") or self.setting("aether_cluster_secret")
        wants_tls = self._is_on("cluster.tls", self._environment_name() != "local")
        keys, is_jwt = self._keys(), self.config.get("app-http.security_mode") == "jwt"
        token = "jwt" if "app-http.jwks_url" in self.config else "public"
        found: Data = {
            "aether_tls": bool(wants_tls and secret and self._is_on("tls.auto_generate", True)),
            "aether_cluster_secret": secret or "",
            "aether_app_access": token if is_jwt else "api_key",
            "aether_api_keys": [{"name": k.name, "role": k.role, "key": k.key} for k in keys],
        }
        if any(key.roles != "service" or len(key.key) < SHORTEST_KEY for key in keys):
            found.update(aether_api_keys=[], aether_extra_env={KEYS: ";".join(map(":".join, keys))})
        return found

    def problems(self) -> Iterator[Data]:
        """What no variable can describe."""
        file = self.facts["config"]
        if self.id not in self.peers:
            own = f"the id {self.id}" if self.id else "a random id"
            listed = ", ".join(self.peers) or "-"
            yield problem(
                f"The node runs with {own}, and its peer list has the ids {listed}. {LIST_ALL_IDS}"
            )
        if self.unreadable:
            text = "%s is no TOML%s. Correct it, and restart the node."
            yield problem(text % (file, self.unreadable.rstrip()))
        elif not self._is_on("app-http.enabled"):
            text = "The node has no port for applications, and the collection always opens one."
            yield problem(text, "app-http.enabled")
        for key in ("cluster.nodes", "cluster.environment", "node.heap", "node.gc"):
            if key in self.config and broken_rule(key, self.config[key]):
                text = "In %s, %s %s. The node has dropped the whole file. Correct it, and restart."
                yield problem(text % (file, key, broken_rule(key, self.config[key])), key)
        if str(self.setting("core_max") or 0) not in ("0", str(len(self.peers))):
            text = "The node's core_max is not the number of members, and the collection sets none."
            yield problem(text, "cluster.core_max")


def _without(tree: Mapping[str, Any], names: set[str], above: str = "") -> Data:
    """The tree without these keys and sections, and without empty sections."""
    found = {}
    for key, value in tree.items():
        rest = _without(value, names, above + key + ".") if isinstance(value, dict) else value
        if above + key not in names and rest != {}:
            found[key] = rest
    return found


def with_paths(tree: Mapping[str, Any], paths: Mapping[str, str]) -> Data:
    """With absolute paths of files, because the node gets another working directory."""

    def absolute(value: Any) -> Any:
        if isinstance(value, dict):
            return with_paths(value, paths)
        return paths.get(value, value) if isinstance(value, str) else value

    return {key: absolute(value) for key, value in tree.items()}


def address_of(node: str, running: Sequence[RunningNode]) -> str:
    """The address of a node in the peer lists. In its own list it may be localhost."""
    ordered = sorted(running, key=lambda one: one.id == node)
    return next((one.peers[node][0] for one in ordered if node in one.peers), "")
