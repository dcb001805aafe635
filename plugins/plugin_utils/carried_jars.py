# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries JARs to the disks of the members' hosts for a task that runs on one host.

The module reaches only the members' API from there. The controller reaches the hosts.
"""

from __future__ import annotations

import base64
import json
from collections.abc import Callable

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.host.jar_folder import checksums_in, path_of
from ..module_utils.operations.applications.jars import sha1_of
from ..module_utils.saving import saved
from .host_disks import HostDisks


class CarriedJars:
    """``slurp``: path -> the result of the module of that name, on the host of the task."""

    def __init__(self, disks: HostDisks, slurp: Callable[[str], Data], check_mode: bool):
        self._disks, self._slurp, self._check_mode = disks, slurp, check_mode
        self.changed = False

    def of_state(self, path: str) -> None:
        """Those of a saved state that a host lacks. The module says if the state is damaged."""
        try:
            artifacts = json.loads(self._read("%s/%s" % (path, saved.STATE)))["artifacts"]
            wanted = {name: entry["sha1"] for name, entry in artifacts.items()}
        except (ValueError, LookupError, TypeError, AttributeError):
            return
        for artifact, known in self._checksums(list(wanted)).items():
            nodes = [node for node, sha1 in known.items() if not sha1]
            data = self._read(str(saved.jar_in(path, artifact))) if nodes else b""
            if sha1_of(data) == wanted[artifact]:
                self._store(artifact, data, nodes)

    def of_file(self, artifact: str, path: str, sha1: str, overwrite: bool) -> bool:
        """Returns whether the host of every member has it. Raises AetherError."""
        known = self._checksums([artifact])[artifact]
        nodes = [node for node, content in known.items() if content != sha1]
        if not overwrite and any(known[node] for node in nodes):
            text = (
                "%s is on the hosts with other content. Give the new JAR another version, or set"
                " overwrite: true."
            )
            raise AetherError("other_content", text % artifact)
        if nodes:
            data = self._read(path)
            if sha1_of(data) != sha1:
                return False
            self._store(artifact, data, nodes)
        return set(known) == set(self._disks.folders)

    def _read(self, path: str) -> bytes:
        return base64.b64decode(self._slurp(path).get("content", ""))

    def _checksums(self, artifacts: list[str]) -> dict[str, dict[str, str]]:
        """Artifact -> node -> SHA-1, empty where it is missing. Without hosts out of reach."""
        folders = self._disks.folders if artifacts else {}
        done = self._disks.run({n: folder.checksums(artifacts) for n, folder in folders.items()})
        told = {n: checksums_in(output) for n, (code, output) in done.items() if code == 0}
        return {a: {n: lines.get(path_of(a), "") for n, lines in told.items()} for a in artifacts}

    def _store(self, artifact: str, data: bytes, nodes: list[str]) -> None:
        self.changed = True
        if self._check_mode:
            return
        scripts = {n: self._disks.folders[n].store(artifact, sha1_of(data)) for n in nodes}
        for node, (code, output) in self._disks.run(scripts, data).items():
            if code != 0:
                text = "%s cannot be copied to the host of %s: %s"
                reason = output.decode("utf-8", "replace").strip()
                raise AetherError("jar_disk", text % (artifact, node, reason), node=node)
