# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Command line, environment and file, and what the product refuses (docs/product.md 2)."""

from __future__ import annotations

import base64
import hmac
import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

from . import admission
from .disk import Disk
from .shown_settings import shown_configuration
from .switches import Switches

CLUSTER_NAME = re.compile(r"[a-z]([a-z0-9-]{0,61}[a-z0-9])?")
DURATION = re.compile(r"(\d+)(ms|s|m|h)")
UNITS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600}
JWKS_URL = re.compile(r"https://.+|http://(localhost|127\.[\d.]+|\[::1\])([:/].*)?")
ROLES = ("VIEWER", "OPERATOR", "ADMIN")
# Key of the file -> its default, which also gives the type.
DEFAULTS: dict[str, Any] = {
    "cluster.nodes": 5,
    "cluster.core_max": 0,
    "cluster.genesis_voters": "",
    "cluster.tls": False,
    "cloud.provider": "",
    "cluster.ports.management": 8080,
    "cluster.ports.cluster": 8090,
    "node.heap": "512m",
    "node.gc": "zgc",
    "app-http.enabled": False,
    "app-http.port": 8070,
    "app-http.security_mode": "api-key",
    "app-http.jwks_url": "",
    "app-http.api-keys": {},
    "app-http.api_keys": [],
    "membership.split_timeout": "15s",
    "slice.repositories": ["local"],
    "tls.cluster_secret": "",
}


class Refusal(Exception):
    """The process ends with ``code`` before it opens a port."""

    def __init__(self, code: int, line: str):
        super().__init__(line)
        self.code = code


class Key(NamedTuple):
    name: str = ""
    app_roles: Sequence[str] = ("service",)
    role: str = "VIEWER"


@dataclass
class Settings:
    node_id: str
    cluster_name: str
    secret: str
    peers: dict[str, str]  # id -> host:port, with the node itself
    role: str  # as it announces it
    genesis_voters: list[str]  # empty: as many nodes form as it has peers
    core_max: int  # 0: not set
    members_file: str  # of the admission adapter; empty without one
    storage_root: str
    backup_file: str  # empty: it writes neither a backup nor logs
    restores_backup: bool
    cluster_port: int
    management_port: int
    app_port: int  # 0: none
    tls: bool
    needs_key: bool
    keys: dict[str, Key]
    app_mode: str
    repositories: list[str]
    local_repository: str
    split_timeout: float
    shown: dict[str, str]


def read(
    command: Sequence[str], environ: Mapping[str, str], disk: Disk, switches: Switches, host: str
) -> Settings:
    """``command`` may begin with java and its options. Raises Refusal."""
    environ = _with_key_files(environ, disk)
    arguments, properties = _options(command, "--"), _options(command, "-D")
    document, file = _configuration(arguments.get("config"), disk, switches)
    name = _cluster_name(environ)
    node_id = arguments.get("node-id") or environ.get("AETHER_NODE_ID") or environ.get("NODE_ID")
    if not node_id:
        raise Refusal(1, "FATAL: No node id: set --node-id=<id>, or env AETHER_NODE_ID / NODE_ID.")

    def port(argument: str, variable: str, key: str) -> int:
        return _number(arguments.get(argument) or environ.get(variable) or file[key])

    cluster_port = port("port", "CLUSTER_PORT", "cluster.ports.cluster")
    provider = file["cloud.provider"]
    _check_provider(provider, _class_path(command, properties), disk, switches)
    peers = _peers(arguments.get("peers") or environ.get("CLUSTER_PEERS", ""))
    # Only the entry that a node adds for itself carries its role.
    role = "" if node_id in peers else environ.get("AETHER_ROLE", "").lower()
    host = arguments.get("advertise-host") or environ.get("AETHER_ADVERTISE_HOST") or host
    peers.setdefault(node_id, "%s:%d" % (host, cluster_port))
    if len(peers) < 3:
        raise Refusal(1, "FATAL: a cluster needs at least 3 nodes, and has %d" % len(peers))
    secret = file["cluster.tls"] and file["tls.cluster_secret"]
    secret = secret or environ.get("AETHER_CLUSTER_SECRET", "")
    if not secret.strip():
        raise Refusal(1, "Failed to setup TLS: No cluster secret configured.")
    root = properties.get("aether.storage.defaultRoot") or "/data/aether"
    _check_folder(root, node_id, disk)
    has_app = file["app-http.enabled"]
    home = properties.get("user.home") or environ.get("HOME", "")
    backup_file = _backup_file(environ) if disk.is_written else ""
    return Settings(
        node_id=node_id,
        cluster_name=name,
        secret=secret,
        peers=peers,
        role=role,
        genesis_voters=_genesis_voters(file, properties) if "config" in arguments else [],
        core_max=_core_max(file, environ),
        members_file=properties.get(admission.MEMBERS_PROPERTY, "") if provider else "",
        storage_root=root,
        backup_file=backup_file,
        restores_backup=bool(backup_file) and environ.get("AETHER_BACKUP_RESTORE") != "fresh",
        cluster_port=cluster_port,
        management_port=port("management-port", "MANAGEMENT_PORT", "cluster.ports.management"),
        app_port=file["app-http.port"] if has_app else 0,
        tls=file["cluster.tls"],
        needs_key=_needs_key(document, file, switches),
        keys=_keys(file, environ) if has_app else {},
        app_mode=file["app-http.security_mode"].lower().replace("_", "-"),
        repositories=file["slice.repositories"],
        local_repository=properties.get("maven.repo.local", home + "/.m2/repository"),
        split_timeout=_seconds(file["membership.split_timeout"]),
        shown=shown_configuration(document, environ),
    )


@lru_cache
def derived_key(secret: str) -> str:
    """The ADMIN key that follows from the secret (docs/product.md 7)."""
    extracted = hmac.digest(b"aether-ca-seed", secret.encode(), "sha256")
    expanded = hmac.digest(extracted, b"aether-bootstrap-admin-key-v1\x01", "sha256")
    return "aeth_" + base64.urlsafe_b64encode(expanded).decode().rstrip("=")


def _options(command: Sequence[str], start: str) -> dict[str, str]:
    """Of two with one name, the JVM takes the last property and the product the first argument."""
    words = reversed(command) if start == "--" else command
    return dict(w[2:].split("=", 1) for w in words if w.startswith(start) and "=" in w)


def _configuration(path: str | None, disk: Disk, switches: Switches) -> tuple[dict, dict]:
    """The file's tables, and the value of each key of DEFAULTS."""
    if path is None:
        return {}, DEFAULTS
    try:
        content = disk.read(path)
        if content is None:
            raise ValueError("it does not exist")
        return _parsed(content)
    except ValueError as error:
        if switches.ignores_bad_config:
            return {}, DEFAULTS
        line = "FATAL: refusing to start: config file '%s' (--config=) cannot be used: %s"
        raise Refusal(65, line % (path, error)) from None


@lru_cache
def _parsed(content: bytes) -> tuple[dict, dict]:
    document = tomllib.loads(content.decode())
    file = {key: _value(document, key, default) for key, default in DEFAULTS.items()}
    for key, value in file.items():
        if type(value) is not type(DEFAULTS[key]):
            raise ValueError("%s has the wrong type" % key)
    problems = list(_problems(document, file))
    if problems:
        raise ValueError("; ".join(problems))
    return document, file


def _value(document: Any, key: str, default: Any) -> Any:
    for part in key.split("."):
        if not isinstance(document, dict) or part not in document:
            return default
        document = document[part]
    return document


def _problems(document: dict, file: dict) -> Iterator[str]:
    nodes = file["cluster.nodes"]
    ports = file["cluster.ports.management"], file["cluster.ports.cluster"]
    mode = file["app-http.security_mode"].lower()
    if nodes not in (3, 5, 7, 9):
        yield "cluster.nodes is %d" % nodes
    if not all(1 <= port <= 65535 for port in ports) or abs(ports[0] - ports[1]) < nodes:
        yield "the ports are out of range, or their ranges overlap"
    if not re.fullmatch(r"\d+[mMgG]", file["node.heap"]):
        yield "Invalid heap format: %s" % file["node.heap"]
    if file["node.gc"].lower() not in ("zgc", "g1"):
        yield "Invalid GC: %s" % file["node.gc"]
    if _value(document, "dht.replication.target_rf", None) is not None:
        yield "[dht.replication] target_rf is removed"
    if mode.replace("_", "-") not in ("none", "api-key", "jwt"):
        yield "[app-http] security_mode is unknown"
    has_url = JWKS_URL.fullmatch(file["app-http.jwks_url"])
    if file["app-http.enabled"] and mode == "jwt" and not has_url:
        yield '[app-http] security_mode = "jwt" but jwks_url is missing or unusable'
    if not DURATION.fullmatch(file["membership.split_timeout"]):
        yield "membership.split_timeout is no duration"


def _cluster_name(environ: Mapping[str, str]) -> str:
    name = environ.get("AETHER_CLUSTER_NAME", "").strip()
    if not name:
        raise Refusal(1, "FATAL: AETHER_CLUSTER_NAME is not set.")
    if not CLUSTER_NAME.fullmatch(name):
        raise Refusal(1, "FATAL: AETHER_CLUSTER_NAME '%s' is malformed" % name)
    return name


def _class_path(command: Sequence[str], properties: Mapping[str, str]) -> list[str]:
    """Return the entries of the class path. With -jar, the JVM ignores the option -cp."""
    text = properties.get("java.class.path", "")
    for option, value in pairwise(command):
        if option in ("-cp", "-classpath", "--class-path") and "-jar" not in command:
            text = value
    return [entry for entry in text.split(":") if entry]


def _check_provider(provider: str, class_path: list[str], disk: Disk, switches: Switches) -> None:
    if not provider:
        return
    has_adapter = switches.has_admission_hook and admission.has_adapter(class_path, disk)
    if provider != admission.PROVIDER or not has_adapter:
        raise Refusal(69, f"FATAL: refusing to start: Unknown cloud provider: {provider}")


def _genesis_voters(file: dict, properties: Mapping[str, str]) -> list[str]:
    """Return the founders. The property wins over the file, and no variable can name them."""
    text = properties.get("aether.cluster.genesis_voters", file["cluster.genesis_voters"] or None)
    if text is None:
        return []
    voters = sorted(voter.strip() for voter in text.split(","))
    if not all(voters):
        raise Refusal(1, "FATAL: cluster.genesis_voters has a blank id")
    return voters


def _core_max(file: dict, environ: Mapping[str, str]) -> int:
    given = environ.get("CORE_MAX", "")
    return int(given) if given.isdecimal() else file["cluster.core_max"]


def _needs_key(document: dict, file: dict, switches: Switches) -> bool:
    own_mode = _value(document, "management.security_mode", "")
    if own_mode and switches.reads_management_mode:
        return own_mode != "none"
    if file["app-http.enabled"]:
        return file["app-http.security_mode"].lower() != "none"
    return not switches.open_without_app_port


def _check_folder(root: str, node_id: str, disk: Disk) -> None:
    folder = "%s/stream-segments/%s/wal" % (root, node_id)
    try:
        disk.make_folder(folder)
    except OSError as error:
        line = "FATAL: stream WAL directory %s is not writable (%s)" % (folder, error)
        raise Refusal(1, line) from None


def _backup_file(environ: Mapping[str, str]) -> str:
    folder = environ.get("AETHER_BACKUP_PATH")
    is_enabled = folder and environ.get("AETHER_BACKUP_ENABLED") == "true"
    return f"{folder}/kv-backup/kv-backup.txt" if is_enabled else ""


def _number(value: Any) -> int:
    try:
        return int(value)
    except ValueError:
        raise Refusal(
            1, 'java.lang.NumberFormatException: For input string: "%s"' % value
        ) from None


def _seconds(text: str) -> float:
    number, unit = DURATION.findall(text)[0]
    return int(number) * UNITS[unit]


def _peers(text: str) -> dict[str, str]:
    entries = [entry.strip().split(":") for entry in text.split(",")]
    return {e[0]: "%s:%d" % (e[1], _number(e[2])) for e in entries if len(e) == 3}


def _with_key_files(environ: Mapping[str, str], disk: Disk) -> Mapping[str, str]:
    """Read the files that stand for the variables with the secret and the keys."""
    found = dict(environ)
    for name in ("AETHER_CLUSTER_SECRET", "AETHER_API_KEYS"):
        path = environ.get(f"{name}_FILE")
        if not path:
            continue
        value = (disk.read(path) or b"").decode().rstrip("\r\n")
        if not value.strip():
            raise Refusal(1, f"FATAL: {name}_FILE file '{path}' is not readable")
        if environ.get(name, value) != value:
            raise Refusal(1, f"FATAL: {name} and {name}_FILE are both set and differ")
        found[name] = value
    return found


def _keys(file: dict, environ: Mapping[str, str]) -> dict[str, Key]:
    """The first of three places that has any."""
    given = [entry.strip().split(":", 3) for entry in environ.get("AETHER_API_KEYS", "").split(";")]
    keys = {key: _key(*parts) for key, *parts in given if key}
    keys = keys or {
        key: _key(
            table.get("name", ""),
            ",".join(table.get("roles", ["service"])),
            table.get("authorization_role", ""),
        )
        for key, table in file["app-http.api-keys"].items()
    }
    return keys or dict.fromkeys(file["app-http.api_keys"], Key())


def _key(name: str = "", app_roles: str = "service", role: str = "") -> Key:
    return Key(name, app_roles.split(","), role if role in ROLES else "VIEWER")
