# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries JARs to the disks of the members' hosts for a task that runs on one host.

The module reaches only the members' API from there. The controller reaches the hosts.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ansible import constants as C

from ...module_utils.basics.errors import AetherError
from ...module_utils.operations.applications.jars import sha1_of
from ...module_utils.saving import april, saved, stored
from ..ansible_compat.remote_host import RemoteHost
from .disks import HostDisks, fetch_file


class CarriedJars:
    """``host``: that of the task."""

    def __init__(self, disks: HostDisks, host: RemoteHost, check_mode: bool):
        self._disks, self._host, self._check_mode = disks, host, check_mode
        self.changed = False

    def of_state(self, path: str) -> None:
        """Those of a saved state that a host lacks. The module says if the state is damaged."""
        try:
            with self._fetched(f"{path}/{saved.MANIFEST}") as file:
                if stored.load(file, {}, saved.FORMAT).get("api") == april.API:
                    return  # its slices must be rebuilt, perhaps with the same versions
            with self._fetched("%s/%s" % (path, saved.STATE)) as file:
                artifacts = stored.load(file, {}, saved.FORMAT)["artifacts"]
            wanted = {name: entry["sha1"] for name, entry in artifacts.items()}
        except (AetherError, OSError, ValueError, LookupError, TypeError, AttributeError):
            return
        for artifact, known in self._checksums(list(wanted)).items():
            nodes = [node for node, sha1 in known.items() if not sha1]
            if nodes:
                self._carry(artifact, str(saved.jar_in(path, artifact)), wanted[artifact], nodes)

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
        if nodes and not self._carry(artifact, path, sha1, nodes):
            return False
        return set(known) == set(self._disks.folders)

    @contextmanager
    def _fetched(self, path: str) -> Iterator[Path]:
        with tempfile.TemporaryDirectory(dir=C.DEFAULT_LOCAL_TMP) as folder:
            file = Path(folder, "fetched")
            fetch_file(self._host, path, file)
            yield file

    def _checksums(self, artifacts: list[str]) -> dict[str, dict[str, str]]:
        """Artifact -> node -> SHA-1, empty where it is missing. Without hosts out of reach."""
        nodes = self._disks.folders if artifacts else {}
        told = self._disks.ask(nodes, "inspect_jars", artifacts=artifacts).values
        return {
            name: {node: jars[name]["sha1"] if name in jars else "" for node, jars in told.items()}
            for name in artifacts
        }

    def _carry(self, artifact: str, path: str, sha1: str, nodes: list[str]) -> bool:
        """False if the host of the task has no such file with this content."""
        with suppress(OSError), self._fetched(path) as file:
            if sha1_of(file) == sha1:
                self._store(artifact, file, sha1, nodes)
                return True
        return False

    def _store(self, artifact: str, file: Path, sha1: str, nodes: list[str]) -> None:
        self.changed = True
        if self._check_mode:
            return
        done = self._disks.send(nodes, "store_jars", {artifact: file}, checksums={artifact: sha1})
        for node, reason in done.errors.items():
            text = "%s cannot be copied to the host of %s: %s"
            raise AetherError("jar_disk", text % (artifact, node, reason), node=node)
