# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a member finds the JARs of slices (docs/product.md 6).

``local`` is a folder on its own disk. ``builtin`` is in the members' memory: what an artifact is
stands in the replicated state, with ``in``: the starts of members that have it. A member that
restarts is never filled again.
"""

from __future__ import annotations

import base64
import hashlib
import io
from pathlib import Path
from typing import Any

TOO_LARGE = 10 * 2**20  # bytes; such an upload reaches no other member
OWNERS = 3  # of each key of an upload, of which a majority must answer


class Repository:
    def __init__(self, node):
        self.node = node
        # SHA-1 of failed uploads: from now on this node takes them for stored
        self.failed: set[str] = set()
        # On the leader: what its members loaded, and what each writes as it becomes active.
        self._loaded: dict[tuple[str, str, int], dict[str, Any]] = {}
        node.network.handle(loaded=self._on_loaded)

    # --- both

    def resolves(self, name: str) -> bool:
        """A blueprint that is applied asks only the first repository."""
        return self._has(name, self.node.settings.repositories[0])

    def _has(self, name: str, repository: str) -> bool:
        if repository == "builtin":
            entry = self.get(name)
            is_large = entry is not None and entry["size"] >= TOO_LARGE
            return entry is not None and (not is_large or self.node.inc in entry["in"])
        return self._is_pretended(name) or self._file(name).is_file()

    def content(self, name: str) -> Path | io.BytesIO:
        """Raises KeyError."""
        file = self._file(name)
        return file if file.is_file() else self._uploaded(name)

    def blueprint_jar(self, name: str) -> Path | io.BytesIO:
        """From the first repository, or else an upload, even without ``builtin``. Raises KeyError.

        Uploads know no classifier.
        """
        file = self._file(name + ":blueprint")
        if self.node.settings.repositories[0] == "local" and file.is_file():
            return file
        return self._uploaded(name)

    def _uploaded(self, name: str) -> io.BytesIO:
        return io.BytesIO(base64.b64decode((self.get(name) or {})["bytes"]))

    def load(self) -> None:
        """Tell the leader which of the instances that it placed here are loaded."""
        node = self.node
        for key, instance in node.store.items("instance/"):
            name, host = key.rsplit("/", 1)
            if host != node.id or instance["state"] != "ACTIVATING":
                continue
            if any(self._has(name, repository) for repository in node.settings.repositories):
                message = {"t": "loaded", "name": name, "at": instance["at"]}
                message["topics"] = node.topics.load(name)
                self._on_loaded(node.id, message)
                node.network.broadcast(message)

    def is_loaded(self, name: str, host: str, at: int) -> bool:
        return (name, host, at) in self._loaded

    def topics_of(self, name: str, host: str, at: int) -> dict[str, Any]:
        return self._loaded[name, host, at]

    def _on_loaded(self, peer, message):
        self._loaded[message["name"], peer, message["at"]] = message["topics"]

    # --- local

    def _is_pretended(self, name: str) -> bool:
        """Most tests need no files."""
        switches = self.node.switches
        is_missing = switches.missing_artifact and switches.missing_artifact in name
        return name.startswith(switches.artifacts) and not is_missing

    def shown(self) -> dict[str, str]:
        """A node that finds JARs without a file says so: as if it had a remote repository."""
        places = self.node.settings.shown.get("slice.repositories", "")
        if "local" not in places or self.node.switches.artifacts == "none":
            return {}
        return {"slice.repositories": places.replace("]", ", remote:central]")}

    def _file(self, name: str) -> Path:
        return Path(self.node.settings.local or "/nowhere", path_of(name))

    # --- builtin

    def get(self, name: str) -> dict[str, Any] | None:
        """An artifact that a running member has, or None."""
        entry = self.node.store.get("artifact/" + name)
        return entry if entry is not None and set(entry["in"]) & set(self._running()) else None

    def holders(self, name: str, sha1: str, size: int) -> list[str]:
        """Who has an artifact when it is uploaded through this node.

        A member that has it already takes it for stored, and copies nothing to the others.
        """
        known = self.get(name)
        if known is not None and known["sha1"] == sha1 and self.node.inc in known["in"]:
            return known["in"]
        return self._running() if size < TOO_LARGE else [self.node.inc]

    def is_outdated(self, name: str, at: int) -> bool:
        """Tell whether the owners drop an upload, because the stored one has a later stamp."""
        known = self.get(name)
        return known is not None and known["at"] > at

    def reaches_owners(self, key: str) -> bool:
        """Tell whether enough owners of a key answer this node.

        It takes them from its peer list, less the nodes that it has seen leave.
        """
        node = self.node
        answering = {node.id, *node.links}
        ring = answering.union(node.settings.peers.keys() - node.network.forgotten)
        owners = sorted(ring, key=lambda peer: hashlib.sha256(f"{peer} {key}".encode()).digest())
        return len(set(owners[:OWNERS]) - answering) <= OWNERS // 2

    def _running(self) -> list[str]:
        return [self.node.inc] + [link.inc for link in self.node.links.values() if link.open]


def path_of(name: str) -> str:
    group, artifact, version, *classifier = name.split(":")
    folder = "%s/%s/%s" % (group.replace(".", "/"), artifact, version)
    return "%s/%s.jar" % (folder, "-".join([artifact, version, *classifier]))
