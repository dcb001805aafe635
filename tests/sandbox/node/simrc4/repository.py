# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a node finds JARs, and the cluster's own repository (docs/product.md 10)."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import zipfile
from typing import TYPE_CHECKING

from .answers import Failure
from .http import Request, Response
from .state import Table

if TYPE_CHECKING:
    from .node import Node

ROOT = "/repository/"
HEAD = "META-INF/MANIFEST.MF"
RESOURCES = "META-INF/resources.toml"
KEPT = 16384  # bytes; of a larger upload only what describes it travels, so it has no download
CHUNK = 65536


def find(node: Node, artifact: str, repositories: list[str]) -> dict[str, str] | None:
    """The descriptions in a JAR by their names, or None if these repositories do not have it."""
    path, switches = path_of(artifact), node.switches
    if "local" in repositories and not switches.ignores_local_repository:
        content = node.disk.read("%s/%s" % (node.settings.local_repository, path))
        if content is not None:
            return _descriptions(content)
    if "builtin" in repositories and path in node.state.uploads:
        return node.state.uploads[path]["descriptions"]
    return {} if switches.artifacts and artifact.startswith(switches.artifacts) else None


def _descriptions(content: bytes) -> dict[str, str]:
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as jar:
            names = [n for n in jar.namelist() if n.startswith(("META-INF/", "schema/"))]
            wanted = (HEAD, "META-INF/slice/", "META-INF/blueprint.toml", RESOURCES, "schema/")
            return {n: jar.read(n).decode() if n.startswith(wanted) else "" for n in names}
    except (zipfile.BadZipFile, UnicodeDecodeError):
        return {}


def digested(request: Request) -> Request:
    """An upload that is small enough to be forwarded."""
    content = request.body
    entry = {
        "size": len(content),
        "md5": hashlib.md5(content).hexdigest(),
        "sha1": hashlib.sha1(content).hexdigest(),
        "descriptions": _descriptions(content),
        "content": base64.b64encode(content).decode() if len(content) <= KEPT else None,
    }
    return request._replace(body=json.dumps(entry).encode())


def upload(node: Node, request: Request, path: str) -> Table | Response:
    entry, known = json.loads(request.body), node.state.uploads.get(path)
    if path.endswith((".md5", ".sha1")):
        return Response(201, "", "text/plain")
    name = _coordinates(path.rpartition("/")[0])
    if name.endswith("-SNAPSHOT"):
        raise Failure(400, "SNAPSHOT versions are not accepted")
    if known and known["sha1"] != entry["sha1"]:
        raise Failure(409, "sha1: stored=%s, offered=%s" % (known["sha1"], entry["sha1"]))
    if not known:
        node.write(uploads={**node.state.uploads, path: dict(entry, at=node.now)})
    answer = {"status": "already-present" if known else "uploaded", "coords": name}
    return dict(answer, size=entry["size"], md5=entry["md5"], sha1=entry["sha1"])


def download(node: Node, request: Request, path: str) -> Table | Response:
    if path.startswith("info/"):
        return _info(node, _coordinates(path[len("info/") :]))
    file, _, ending = path.rpartition(".")
    if ending in ("md5", "sha1"):
        return Response(200, _uploaded(node, file)[ending], "text/plain")
    content = _uploaded(node, path)["content"]
    if content is None:
        raise Failure(500, "The simulated node keeps at most %d bytes of a file" % KEPT)
    return Response(200, base64.b64decode(content), "application/java-archive")


def _info(node: Node, name: str) -> Table:
    entry = _uploaded(node, path_of(name))
    return {
        "artifact": name,
        "size": entry["size"],
        "chunkCount": entry["size"] // CHUNK + 1,
        "md5": entry["md5"],
        "sha1": entry["sha1"],
        "deployedAt": node.milliseconds(entry["at"]),
        "isDeployed": name in node.state.targets,
    }


def _uploaded(node: Node, path: str) -> Table:
    if path not in node.state.uploads:
        raise Failure(404, "Artifact not found: %s" % path)
    return node.state.uploads[path]


def _coordinates(folder: str) -> str:
    parts = folder.split("/")
    if len(parts) < 3:
        raise Failure(400, "Cannot parse path: %s" % folder)
    return ":".join([".".join(parts[:-2]), *parts[-2:]])


def path_of(name: str) -> str:
    group, artifact, version, *classifier = name.split(":")
    folder = "%s/%s/%s" % (group.replace(".", "/"), artifact, version)
    return "%s/%s.jar" % (folder, "-".join([artifact, version, *classifier]))
