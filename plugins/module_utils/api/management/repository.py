# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests to the cluster's own repository of JARs (docs/product.md 10)."""

from __future__ import annotations

from ...basics.errors import Data
from ..client import Client, Endpoint, Write
from ..reading import FLAG, known


class Repository:
    def stored(self, client: Client, endpoint: Endpoint, artifact: str) -> Data | None:
        """An artifact in the cluster's repository. None if it is not there."""
        path = "/repository/info/" + folder_of(artifact)
        found = known(client, endpoint, path, "Artifact not found")
        if found is None:
            return None
        return {
            "sha1": found.text("sha1"),
            "size": found.whole("size") or 0,
            "isDeployed": bool(found.get("isDeployed", FLAG)),
        }

    def jar(self, artifact: str) -> str:
        """The path of a JAR in the cluster's repository, the same as for the upload."""
        return "/repository/%s/%s.jar" % (folder_of(artifact), "-".join(artifact.split(":")[1:]))

    def download(self, client: Client, endpoint: Endpoint, artifact: str, most: int) -> bytes:
        """A JAR from the repository. Raises EndpointTrouble, also above ``most`` bytes."""
        return client.read(endpoint, self.jar(artifact), retries=0, most=most).data

    def store(self, artifact: str, data: bytes) -> Write:
        return "PUT", self.jar(artifact), data


def folder_of(artifact: str) -> str:
    group, name, version, *_classifier = artifact.split(":")
    return "%s/%s/%s" % (group.replace(".", "/"), name, version)
