# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Generates an application of 20 slices in the form that builds for 1.0.0-rc4 have.

Each JAR brings its own sections. Topics have none, and the node has only the database.
"""

from __future__ import annotations

import zipfile
from pathlib import Path

from support.files.slice_jars import blueprint_jar, slice_jar

SUBJECTS = ("book", "reader", "loan", "fee", "branch")
SECURITY = {"find": "public", "list": "unspecified", "add": "authenticated", "audit": "role:clerk"}
NAMES = ["%s-%s" % (subject, verb) for subject in SUBJECTS for verb in SECURITY]
RESOURCES = '[database]\nname = "lending"\n\n[http.catalog]\ntimeout = "2s"\n'
ENTRY = """
[[slices]]
artifact = "%s"
instances = 3
minAvailable = 2
maxInstances = 5
scaleUpThreshold = 0.8
"""


def artifacts(version: str) -> list[str]:
    return ["org.example:%s:%s" % (name, version) for name in NAMES]


def build(folder: Path, version: str, migrations: int = 1) -> Path:
    """Returns the JAR of the blueprint. Those of the slices are beside it."""
    for name in NAMES:
        _slice(folder / version, name, version)
    text = 'id = "org.example:lending:%s"\n' % version
    text += "".join(ENTRY % artifact for artifact in artifacts(version))
    files = ["V%03d__tables.sql" % number for number in range(1, migrations + 1)]
    return blueprint_jar(folder / version / "lending-blueprint.jar", text, *files)


def _slice(folder: Path, name: str, version: str) -> None:
    subject, verb = name.split("-")
    topic = "config=%s-added" % subject
    topics = {
        "add": ["publish.topics.count=1", "publish.topic.0." + topic],
        "audit": ["reactive.count=1", "reactive.0.category=subscription", "reactive.0." + topic],
    }
    path = slice_jar(
        folder / ("%s-%s.jar" % (name, version)),
        "org.example:%s:%s" % (name, version),
        resources=[("PgSqlConnector", "database"), ("HttpClient", "http.catalog")],
        routes=[("GET", "/%s/%s" % (subject, verb), SECURITY[verb])],
        calls=["org.example:%s-find:%s" % (subject, version)] if verb == "add" else [],
        more=topics.get(verb, ()),
    )
    with zipfile.ZipFile(path, "a") as jar:
        jar.writestr("META-INF/resources.toml", RESOURCES)
