# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a node's host: real ones, or a dictionary."""

from __future__ import annotations

from pathlib import Path


class Disk:
    is_written = True  # whether a node writes its backup and its logs

    def read(self, path: str) -> bytes | None:
        try:
            return Path(path).read_bytes()
        except OSError:
            return None

    def make_folder(self, path: str) -> None:
        """Raises OSError unless the folder can be written afterwards."""
        Path(path).mkdir(parents=True, exist_ok=True)
        probe = Path(path, ".probe")
        probe.touch()
        probe.unlink()

    def write(self, path: str, content: bytes) -> None:
        new = Path(f"{path}.new")
        new.parent.mkdir(parents=True, exist_ok=True)
        new.write_bytes(content)
        new.replace(path)


class MemoryDisk(Disk):
    """``files``: path -> content. ``read_only``: beginnings of paths."""

    is_written = False

    def __init__(self) -> None:
        self.files: dict[str, bytes | str] = {}
        self.read_only: list[str] = []

    def read(self, path: str) -> bytes | None:
        content = self.files.get(path)
        return content.encode() if isinstance(content, str) else content

    def make_folder(self, path: str) -> None:
        if path.startswith(tuple(self.read_only)):
            raise OSError("Read-only file system")


class LayeredDisk(MemoryDisk):
    """Reads real files, too, and writes none."""

    def read(self, path: str) -> bytes | None:
        return super().read(path) if path in self.files else Disk.read(self, path)


class WrittenDisk(LayeredDisk):
    """Also gets the node's backup and logs, as real files."""

    is_written = True
