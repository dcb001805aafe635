# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An earlier release of the collection, from the history of this clone."""

from __future__ import annotations

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
RELEASE = "d242e35"


def former_release(collections, release=RELEASE):
    """Put it into this folder. Returns the environment in which plays use it."""
    packed = subprocess.run(["git", "archive", release], cwd=ROOT, check=True, capture_output=True)
    folder = collections / "ansible_collections/pragmatica/aether"
    folder.mkdir(parents=True, exist_ok=True)
    subprocess.run(["tar", "--no-same-permissions", "-xC", folder], input=packed.stdout, check=True)
    return {"ANSIBLE_COLLECTIONS_PATH": str(collections)}
