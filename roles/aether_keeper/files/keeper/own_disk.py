# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The JARs on the keeper's own host. The keeper may read them; place_jars.py writes them."""

from __future__ import annotations

import subprocess
from collections.abc import Mapping

from aether.host.jar_folder import JarFolder


class OwnDisk:
    """As plugin_utils/host_disks.py, with one host."""

    is_whole_cluster = False

    def __init__(self, node: str, folder: JarFolder):
        self.folders = {node: folder}

    def run(
        self, scripts: Mapping[str, str], data: bytes = b"", patience: float = 60.0
    ) -> dict[str, tuple[int, bytes]]:
        """(exit code, output) of each script. Raises SubprocessError if one does not end."""
        found = {}
        for node, script in scripts.items():
            words = ["/bin/sh", "-c", script]
            done = subprocess.run(
                words, input=data, capture_output=True, timeout=patience, check=False
            )
            found[node] = done.returncode, done.stderr if done.returncode else done.stdout
        return found
