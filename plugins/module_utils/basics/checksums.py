# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checksums of files of any size."""

from __future__ import annotations

import hashlib
from pathlib import Path

BLOCK = 2**20  # bytes that are in memory at a time


def checksum_of(path: str | Path, algorithm: str) -> str:
    """Raises OSError."""
    digest = hashlib.new(algorithm)
    with open(path, "rb") as file:
        while block := file.read(BLOCK):
            digest.update(block)
    return digest.hexdigest()
