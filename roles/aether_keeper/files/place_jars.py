# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the node the JARs of the saved states that its disk lacks.

    place_jars.py CONFIG.json

systemd runs it as root before the keeper, which may not write there. The keeper's files are not
trusted: only a JAR with the checksum that its state names is written, and as the node's user.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator
from pathlib import Path

from aether.basics.checksums import checksum_of
from aether.cluster.applications.blueprints import coordinate_findings
from aether.host.jars.jar_folder import JarFolder, path_of
from aether.saving import april, saved, stored

FORM = {"artifacts": {str: {"sha1": str}}}


def saved_jars(folder: str, cluster: str) -> Iterator[tuple[str, str, Path]]:
    """(artifact, SHA-1, file) of this cluster's states that a node can load, the newest first."""
    for entry in saved.listing(folder):
        if not entry["complete"] or entry["cluster"] != cluster or entry["api"] == april.API:
            continue
        try:
            state = stored.load(Path(entry["path"], saved.STATE), FORM, saved.FORMAT)
        except (OSError, ValueError):
            continue  # the keeper says that it is damaged
        for artifact, about in state["artifacts"].items():
            file = saved.jar_in(entry["path"], artifact)
            if not coordinate_findings(artifact, "artifact") and file.is_file():
                yield artifact, about["sha1"], file


def main(path: str) -> str | None:
    """Returns why a JAR could not be written."""
    config = json.loads(Path(path).read_text(encoding="utf-8"))
    folder = JarFolder(config["jars"], config["user"], config["folder"])
    for artifact, sha1, file in saved_jars(config["folder"], config["cluster"]):
        if os.path.exists(os.path.join(folder.path, path_of(artifact))):
            continue
        if checksum_of(file, "sha1") != sha1:
            continue
        try:
            folder.store_jars({artifact: str(file)}, {artifact: sha1})
        except OSError as error:
            return "%s cannot be copied to %s: %s" % (artifact, folder.path, error)
        print("%s is in %s now." % (artifact, folder.path))
    return None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
