# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes files atomically, and reads small JSON files."""

from __future__ import annotations

import json
import os
import struct
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import BinaryIO

from .errors import Data

# What reading a damaged JAR or other ZIP archive raises.
ZIP_ERRORS = (
    *(OSError, ValueError, RuntimeError, EOFError, OverflowError),
    *(zipfile.BadZipFile, zlib.error, struct.error),
)


@contextmanager
def replacing(
    path: str | Path, mode: int = 0o600, durable: bool = True, concurrent: bool = False
) -> Iterator[BinaryIO]:
    """A new file that becomes ``path`` if the block succeeds. Follows no link. Raises OSError.

    ``durable``: wait for the disk. ``concurrent``: others may write the same path meanwhile.
    """
    new = "%s%s.new" % (path, os.urandom(4).hex() if concurrent else "")
    Path(new).unlink(missing_ok=True)
    try:
        with open(new, "xb", opener=partial(os.open, mode=mode)) as file:
            yield file
            if durable:
                file.flush()
                os.fsync(file.fileno())
        os.replace(new, path)
    finally:
        Path(new).unlink(missing_ok=True)
    if durable:
        sync(Path(path).parent)


def sync(folder: str | Path) -> None:
    """Wait until the names in the folder are on the disk."""
    handle = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def read_json(path: str) -> Data:
    """Empty if the file is missing or damaged."""
    with suppress(OSError, RecursionError, TypeError, ValueError):
        return dict(json.loads(Path(path).read_bytes()))
    return {}
