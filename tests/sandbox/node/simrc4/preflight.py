# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the leader reads in the JARs before it stores a blueprint (docs/product.md 9)."""

from __future__ import annotations

import re
import tomllib
from typing import TYPE_CHECKING

from . import repository, tuning
from .answers import Failure
from .routes import PARAMETER
from .settings import shown_configuration
from .state import Table

if TYPE_CHECKING:
    from .node import Node

Jar = dict[str, str]


def check(node: Node, entries: list[Table]) -> None:
    """Raises Failure."""
    jars = {}
    for artifact in (entry["artifact"] for entry in entries):
        jar = repository.find(node, artifact, node.settings.repositories[:1])
        if jar is None:
            raise Failure(500, "Artifact not found: %s" % artifact)
        jars[artifact] = jar
    _check_topics(list(jars.values()))
    _check_routes(jars)
    missing = [
        "slice '%s' requires config section [%s]" % (artifact, section)
        for artifact, jar in jars.items()
        for section in missing_sections(node, jar)
    ]
    if missing:
        raise Failure(500, "; ".join(missing))


def declared(jar: Jar, kind: str) -> list[Table]:
    """The numbered entries of its manifests: ``route.0.path`` is the path of one of kind route."""
    pattern = re.compile(r"^%s\.(\d+)\.(\w+)=(.*)$" % re.escape(kind), re.M)
    found: Table = {}
    for name, text in jar.items():
        for number, key, value in pattern.findall(text):
            found.setdefault(name + number, {})[key] = value.replace("\\", "").strip()
    return list(found.values())


def missing_sections(node: Node, jar: Jar) -> list[str]:
    try:
        own = shown_configuration(tomllib.loads(jar.get(repository.RESOURCES, "")), {})
    except tomllib.TOMLDecodeError:
        own = {}
    needed = [resource["config"] for resource in declared(jar, "resource")]
    return [section for section in needed if not has_section(node, section, *own)]


def has_section(node: Node, section: str, *keys_of_jar: str) -> bool:
    keys = [*node.settings.shown, *tuning.overrides_of(node), *keys_of_jar]
    return any(key.startswith(section + ".") for key in keys)


def _check_topics(jars: list[Jar]) -> None:
    published = {topic["config"] for jar in jars for topic in declared(jar, "publish.topic")}
    bindings = [binding for jar in jars for binding in declared(jar, "reactive")]
    orphans = published - {b["config"] for b in bindings if b["category"] == "subscription"}
    if orphans:
        raise Failure(500, "Publisher topics with no subscribers: " + ", ".join(sorted(orphans)))


def _check_routes(jars: dict[str, Jar]) -> None:
    owners: dict[str, str] = {}
    for artifact, jar in jars.items():
        for route in declared(jar, "route"):
            name = "%s %s" % (route["method"], PARAMETER.sub("{}", route["path"]))
            if owners.setdefault(name, artifact) != artifact:
                raise Failure(400, "HTTP route collision: " + name)
