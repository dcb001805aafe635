# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and writes the standby note of this host."""

from __future__ import annotations

import json
import os
from dataclasses import asdict
from pathlib import Path

from ...basics.files import read_json, replacing
from ...basics.standby import PHASES, STANDBY, Standby

# In aether_install_dir, where only root writes.
NOTE = "standby.json"
PROOF = "standby-proof.json"  # what a proven target was built from; only root reads it


def read_note(install_dir: str) -> Standby:
    """A note that cannot be read keeps the traffic away."""
    path = os.path.join(install_dir, NOTE)
    if not os.path.exists(path):
        return Standby()
    data = read_json(path)
    return Standby.from_data(data) if data.get("phase") in PHASES else Standby(STANDBY)


def write_note(install_dir: str, note: Standby) -> bool:
    """Put the note on the disk, and return whether that has changed it. Raises OSError."""
    if read_note(install_dir) == note:
        return False
    os.makedirs(install_dir, exist_ok=True)
    with replacing(Path(install_dir, NOTE)) as file:
        os.fchmod(file.fileno(), 0o644)  # the keeper reads it, as another user
        file.write(json.dumps(asdict(note)).encode())
    return True
