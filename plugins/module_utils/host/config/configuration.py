# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes a node's ``aether.toml`` from the collection's settings and the user's ``aether_config``.

Aether does not start with a file that breaks a rule, ignores some wrong values, and shows most
values to every API key (docs/product.md 2). So each value is checked here, before a member is
touched.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from ...basics.limits import CONFIG_SIZE, SETTINGS
from .sections import Database

Tree = Mapping[str, Any]

HEAD = "# Managed by the collection pragmatica.aether.\n"
# Only these values have an environment variable: the product turns its "_" into dots, reads some
# sections in the file alone, and two names mean something else to it.
VARIABLE = re.compile(
    r"(?!(cloud|cluster|dht|node|slice|storage|tls)\.|api\.keys$|instance\.type$)[a-z0-9.]+"
)
# ``GET /api/config`` hides the values of keys with one of these words.
HIDDEN = re.compile("password|secret|key|token", re.I)
CREDENTIALS = re.compile(r"://[^/?#\s]*@")
ACCESS = ("app-http.security_mode", "app-http.jwks_url")
ACCESS_IN_FILE = (
    f"Aether reads {' and '.join(ACCESS)} only from its file. Set aether_app_access, and"
    " app-http.jwks_url in aether_config."
)

# Key -> the variable of the collection that it has.
OF_VARIABLES = {
    "cluster.environment": "aether_environment",
    "cluster.tls": "aether_tls",
    "cluster.ports.management": "aether_management_port",
    "cluster.ports.cluster": "aether_cluster_port",
    "node.heap": "aether_heap",
    "node.gc": "aether_gc",
    "slice.repositories": "aether_repositories",
    "app-http.port": "aether_app_http_port",
}
# Section or key -> what to use instead.
OWN = {
    **OF_VARIABLES,
    "cluster.nodes": "the inventory: it follows from the number of members",
    "tls": "aether_tls and aether_cluster_secret",
    "app-http.enabled": "aether_app_http_port: the port is always open",
    "app-http.security_mode": "aether_app_access",
    "app-http.api-keys": "aether_api_keys",
    "app-http.api_keys": "aether_api_keys",
    "management.security_mode": "aether_api_keys",
    "cloud": "no such section: the admission adapter is the node's provider",
    "cluster.genesis_voters": "no such key: the launcher sets it for each start",
}
NO_EFFECT = re.compile(r"(docker|endpoints|kubernetes|node|timeouts|ttm|worker)(\.|$)")
# Aether merges these key by key with the resources.toml of a slice, and may know more values.
OF_SLICES = ("database.", "scheduling.")
DATABASE = r"database(\.(?!pool_config|properties)[a-z0-9]+)?"
PORT = r"([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])"
SERVER = r"([^/:\[\]\s]+|\[[0-9a-f]*:[0-9a-f:]+\])"
POSTGRESQL = r'"postgresql://%s(:%s)?/[^/\s]+"' % (SERVER, PORT)
# Path, how its value looks in JSON, and the same in words. For another value the product takes its
# default, or drops the whole file, without a word.
RULES = (
    ("[^.]+", "", "a section with keys"),
    ("app-http.max_request_size", r'"?[1-9]\d*\s*([kmgt]?b)?"?', "a size such as 10MB"),
    ("app-http.forward_timeout", r'\d+|"(\d+(ns|us|ms|[dhms])\s*)+"', "a time such as 5s"),
    ("app-http.protocol", '"(h1|h3|both)"', "h1, h3 or both"),
    ("app-http.jwks_url", r'"https?://\S+"', "a URL"),
    ("app-http.(jwks_cache_ttl|clock_skew)_seconds", r"\d+", "a whole number"),
    # The plays use HTTP/1.1. With h3 alone, they would find no member.
    ("cluster.ports.management_protocol", '"(h1|both)"', "h1 or both"),
    ("dht.replication.target_rf", r"[1-9]\d*", "a whole number from 1"),
)
# The forms of a database that the check of its connection understands.
OF_DATABASE = {
    DATABASE + ".async_url": POSTGRESQL,
    DATABASE + r"\.port": f'"?(0|{PORT})"?',
    DATABASE + r"\.(host|database)": r'"\S+"|\d+',
    DATABASE + ".((jdbc|r2dbc)_url|pool_config)": "",
    DATABASE + ".pool_config.max_connections": r"[1-9]\d*",
    r"database\.(?!pool_config|properties)[a-z0-9]*[A-Z_-].*\..*": "",
}
# A section -> those in it that the node reads. The empty name is the top of the file.
SECTIONS = {
    "": (
        *("alerts", "app-http", "backup", "cloud", "cluster", "dht", "docker", "endpoints"),
        *("kubernetes", "membership", "node", "slice", "storage", "streaming", "timeouts"),
        *("tls", "ttm"),
    ),
    "alerts": ("events", "webhook"),
    "app-http": ("api-keys", "api_keys", "tls"),
    "cluster": ("ports",),
    "dht": ("replication",),
}
SIMILARITY = 0.8  # "streams", a section of applications, has 0.75 with "streaming"


class Configuration(NamedTuple):
    """What one node gets.

    ``toml``: the file. ``private``: whether it has a secret, so only the node may read it.
    ``environment``: variables with secrets, for the file that only root reads.
    ``errors``: sentences, each a reason to refuse. ``remarks``: what has no effect.
    """

    toml: str
    private: bool
    environment: dict[str, str]
    errors: list[str]
    remarks: list[str]


def past_limits(wanted: Tree) -> Iterator[str]:
    """Yield a sentence for each limit that ``aether_config`` exceeds."""
    given = dict(values(wanted))
    if len(given) > SETTINGS.most:
        yield f"aether_config {SETTINGS.exceeded}."
    if len(json.dumps(given, default=str)) > CONFIG_SIZE.most:
        yield f"aether_config {CONFIG_SIZE.exceeded}."


def configure(
    own: Tree, wanted: Tree, access: str = "api_key", keys: bool = False
) -> Configuration:
    """Make the configuration of one node.

    :param own: what the collection sets, by names such as ``cluster.tls``.
    :param wanted: the user's ``aether_config``.
    :param access: who may use the application's port: ``api_key``, ``jwt`` or ``public``.
    :param keys: whether the cluster has API keys.
    """
    given = dict(values(wanted))
    errors = list(past_limits(wanted))
    remarks = misspelt_sections(given)
    for name, value in given.items():
        if error := _error(name, value):
            errors.append(f"aether_config: {name} {error}.")
        elif ignored := NO_EFFECT.match(name):
            remarks.append(f"aether_config: {ignored[1]} has no effect in this Aether version.")
    errors += _of_access(given, access, keys)
    sections: dict[str, str] = defaultdict(str)
    environment, private = {}, False
    for name, value in {**own, **given}.items():
        # An environment file has no line breaks, which a key in PEM form needs.
        is_line = not isinstance(value, (list, bool)) and str(value).isprintable()
        if variable(name) and is_hidden(name) and is_line:
            environment[variable(name)] = str(value)
        elif name != "cluster.core_max":  # 0 or the number of members: no effect
            private |= is_hidden(name)
            section, _dot, key = name.rpartition(".")
            # In the part of TOML that the product reads, JSON has the same values.
            written = json.dumps(value, ensure_ascii=False, default=str)
            sections[section] += "%s = %s\n" % (key, written)
    toml = HEAD + "\n".join("[%s]\n%s" % section for section in sections.items())
    return Configuration(toml, private, environment, errors, remarks)


def values(tree: Tree, above: str = "") -> Iterator[tuple[str, Any]]:
    """Every value with its name, such as ``cluster.ports.management``.

    A key with a dot is quoted, as in TOML.
    """
    for key, value in tree.items():
        name = above + ('"%s"' if "." in str(key) else "%s") % key
        if isinstance(value, Mapping):
            yield from values(value, name + ".")
        else:
            yield name, value


def is_hidden(name: str) -> bool:
    """Whether the product hides the value in ``GET /api/config``."""
    return HIDDEN.search(name) is not None


def variable(name: str) -> str:
    """The environment variable with which the product reads the value, or an empty text."""
    return "AETHER_" + name.replace(".", "_").upper() if VARIABLE.fullmatch(name) else ""


def databases(wanted: Tree, environment: Tree) -> list[Database]:
    """List the databases of a configuration that can be checked, none if one has an unknown form.

    ``environment``: variables of the node, which win over the configuration. A section without a
    user gets one from its slice.
    """
    given = {name: value for name, value in values(wanted) if name.startswith("database")}
    if not all(_can_be_checked(name, value) for name, value in given.items()):
        return []
    found = []
    for name, url in given.items():
        section, _dot, key = name.rpartition(".")
        if key == "async_url" and re.fullmatch(DATABASE, section):
            found.append(_database(section, url, given, environment))
    return [database for database in found if database.username]


def _can_be_checked(name: str, value: Any) -> bool:
    if _error(name, value) or "${" in str(value):
        return False
    forms = (form for pattern, form in OF_DATABASE.items() if re.fullmatch(pattern, name))
    return all(_has_form(value, form) for form in forms)


def _database(section: str, url: str, given: Tree, environment: Tree) -> Database:
    def text(key: str) -> str:
        name = "%s.%s" % (section, key)
        return str(environment.get(variable(name), given.get(name) or ""))

    needs_port = not urlsplit(url).port  # the URL wins over the keys beside it
    return Database(
        section,
        url,
        text("username"),
        text("password"),
        connections=given.get(section + ".pool_config.max_connections", 20),
        port=int(text("port")) if needs_port and re.fullmatch(PORT, text("port")) else 0,
    )


# --- what is wrong


def _error(name: str, value: Any) -> str:
    """What is wrong with a value of ``aether_config``. Empty if nothing is."""
    parts = value if isinstance(value, list) else [value]
    for own, instead in OWN.items():
        if (name + ".").startswith(own + "."):
            return "is not possible here. Use %s" % instead
    if not re.fullmatch(r"[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*", name):
        return "has a dot or another character that no key may have. Write a section in a section"
    if not all(map(_is_read, parts)):
        return (
            "has no value that Aether reads. Use a text without control characters, a number"
            " below 2^63, true, false, or a list of these"
        )
    text = "\n".join(map(str, parts))
    is_unknown = name.startswith(OF_SLICES)
    is_password_of_slice = is_unknown and is_hidden(name) and variable(name)  # may have any text
    if "${" in text and not is_password_of_slice:
        return "has a placeholder, which Aether does not replace. Give the value itself"
    if CREDENTIALS.search(text) and not is_hidden(name):
        return (
            "has a password in its URL, and every API key could read it. Set username and password"
        )
    if name.endswith(".async_url"):
        try:
            urlsplit(text)
        except ValueError:
            return "is wrong. Use postgresql://HOST:5432/NAME"
    return "" if is_unknown else _broken_rule(name, value)


def _is_read(part: Any) -> bool:
    if isinstance(part, str):
        return part.replace("\n", "").replace("\t", "").isprintable()
    return isinstance(part, (int, float)) and -(2**63) <= part < 2**63  # not for nan


def _broken_rule(name: str, value: Any) -> str:
    """Say why Aether would not take over a value, or its whole file. Empty if it would."""
    for pattern, form, words in RULES:
        if re.fullmatch(pattern, name) and not _has_form(value, form):
            return f"is wrong. Use {words}"
    return ""


def _has_form(value: Any, form: str) -> bool:
    parts = value if value and isinstance(value, list) else [value]
    return all(re.fullmatch(form, json.dumps(part, default=str), re.I) for part in parts)


def _of_access(given: Tree, access: str, keys: bool) -> Iterator[str]:
    has_url = "app-http.jwks_url" in given
    if (access == "jwt") != has_url:
        yield (
            "aether_app_access: jwt and app-http.jwks_url need each other. Set both, or none:"
            " without the URL, everybody could use routes for signed-in users."
        )
    elif has_url and not keys:
        yield (
            "aether_app_access is jwt, but there are no aether_api_keys. Set some: without them,"
            " the management port refuses everybody, the playbooks too."
        )


def misspelt_sections(keys: Iterable[str]) -> list[str]:
    """Return a warning for each section of these keys, such as a.b.c, that is a near miss.

    Aether ignores it without a word. Any other name may be a section of an application.
    """
    warnings = []
    for key in keys:
        parts = key.split(".")
        for depth, name in enumerate(parts[:-1]):
            above = parts[:depth]
            if meant := _resembled(name, SECTIONS.get(".".join(above), ())):
                warnings.append(
                    f"aether_config: {'.'.join([*above, name])} is no section of the node, which"
                    f" ignores it. Did you mean {'.'.join([*above, meant])}?"
                )
    return list(dict.fromkeys(warnings))


def _resembled(name: str, known: Sequence[str]) -> str:
    """Return the known name that this one resembles. Empty if it is known, or resembles none."""
    if name in known:
        return ""
    lower = name.lower()
    # In a short name, two swapped letters leave too little similarity.
    swapped = [other for other in known if sorted(other) == sorted(lower)]
    return next(iter(swapped or get_close_matches(lower, known, 1, SIMILARITY)), "")
