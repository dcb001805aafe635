# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What operations read and write on a member's host. Each public method of ``Disk`` is a request.

The module _aether_disk serves them for the controller (plugin_utils/hosts/disks.py), and
``OwnDisks`` for a keeper.
"""

from __future__ import annotations

import base64
import io
import subprocess
import zipfile
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from ..archive.assembly import export
from ..archive.index import Place
from ..archive.processes import SEED
from ..basics.errors import Data
from .installed.copy_logs import read_copy_logs
from .installed.host_archive import complete_archive
from .jars.archive import HEAD, SLICE_MANIFESTS, UnfitJar, opened
from .jars.jar_folder import JarFolder, path_of
from .notes.notes import OF_JOBS
from .system.file_access import as_user, hand_over, write_whole

MOST_STATES = 5  # of jobs; the newest ones stay
INCOMPLETE = "-incomplete"  # ends the name of one that lacks JARs; it pushes out no complete one


@dataclass(frozen=True)
class Disk(JarFolder):
    """``data``, ``config``: the node's folders. ``service``: its systemd unit."""

    data: str = ""
    config: str = ""
    service: str = ""

    def configuration(self) -> str:
        """The text of aether.toml. It may have secrets."""
        return Path(self.config, "aether.toml").read_text(encoding="utf-8", errors="replace")

    def read_manifests(self, artifacts: Iterable[str]) -> dict[str, str]:
        """By artifact, a JAR with nothing but its manifests, in base64. Skips unreadable ones."""
        found = {}
        for artifact in artifacts:
            with suppress(OSError, UnfitJar), as_user(self._owner):
                found[artifact] = _only_manifests(Path(self.path, path_of(artifact)))
        return found

    def copy_logs(self, node_id: str) -> dict[str, bool]:
        """By partition, whether the node's copy has a history."""
        return read_copy_logs(self.data, node_id)

    def archive_index(self) -> Data:
        """What the archive has of the entities, streams and topics."""
        with complete_archive(self.saved, self.data) as (_store, index):
            return asdict(index)

    def export_archive(
        self, files: Mapping[str, str], places: Iterable[Any], may_link: bool = False
    ) -> None:
        """Pack these partitions. ``files``: any name -> a new file."""
        with complete_archive(self.saved, self.data) as (store, _index):
            packed = store.path.with_name("packed")
            export(store, [Place(*place) for place in places], packed)
            self.export_files({str(packed): file for file in files.values()})

    def store_seed(self, files: Mapping[str, str], sha1: str) -> None:
        """Leave the data of a new cluster for the launcher."""
        (file,) = files.values()
        with open(file, "rb") as source, as_user(self._owner):
            Path(self.data, SEED).parent.mkdir(0o750, exist_ok=True)
            write_whole(source, Path(self.data, SEED), 0o600, sha1)

    def journal(self, text: str, lines: int) -> str:
        """So many lines of the node's log, from where it last has ``text``."""
        words = ["journalctl", "-u", self.service, "-n", "5000", "-o", "cat", "--no-pager"]
        # pylint: disable-next=ansible-bad-function
        done = subprocess.run(words, capture_output=True, check=False)
        _before, found, after = done.stdout.decode("utf-8", "replace").rpartition(text)
        return "\n".join((found + after).splitlines()[:lines]) if found else ""

    def store_state(self, files: Mapping[str, str], sha1: str) -> None:
        """Keep the packed state of a job, for root alone. ``files``: its name -> the file."""
        folder = Path(self.saved, OF_JOBS)
        folder.parent.mkdir(0o700, parents=True, exist_ok=True)
        folder.mkdir(0o700, exist_ok=True)
        for name, file in files.items():
            with open(file, "rb") as source:
                write_whole(source, self._state(name), 0o600, sha1)
        by_age = sorted(folder.glob("*.zip"), key=lambda path: path.stat().st_mtime)
        incomplete = [path for path in by_age if path.stem.endswith(INCOMPLETE)]
        complete = [path for path in by_age if path not in incomplete]
        for old in incomplete[:-MOST_STATES] + complete[:-MOST_STATES]:
            old.unlink()

    def inspect_state(self, name: str) -> Data:
        path = self._state(name)
        return {"path": str(path), "time": path.stat().st_mtime, "size": path.stat().st_size}

    def export_files(self, files: Mapping[str, str], may_link: bool = False) -> None:
        """``files``: path -> a new file."""
        for path, file in files.items():
            with Path(path).expanduser().open("rb") as source:
                hand_over(source, Path(file), may_link)

    def read_part(self, path: str, start: int, size: int) -> str:
        """In base64, where Ansible cannot transfer the file."""
        with Path(path).expanduser().open("rb") as file:
            file.seek(start)
            return base64.b64encode(file.read(size)).decode()

    def _state(self, name: str) -> Path:
        return Path(self.saved, OF_JOBS, quote(name, safe="") + ".zip")


def _only_manifests(jar: Path) -> str:
    made = io.BytesIO()
    with opened(jar) as whole, zipfile.ZipFile(made, "w") as part:
        for name in whole.entries:
            if name.startswith((HEAD, SLICE_MANIFESTS)):
                part.writestr(name, whole.read(name))
    return base64.b64encode(made.getvalue()).decode()


class Answers(NamedTuple):
    """By node: what its host has answered, or why it has not."""

    values: dict[str, Any]
    errors: dict[str, str]


class OwnDisks:
    """As plugin_utils/hosts/disks.py, for disks of this machine."""

    is_whole_cluster = False
    cluster = ""

    def __init__(self, folders: Mapping[str, Disk]):
        self.folders = dict(folders)

    def ask(
        self, nodes: Iterable[str], request: str, patience: float = 0.0, **arguments: Any
    ) -> Answers:
        found = Answers({}, {})
        for node in nodes:
            try:
                found.values[node] = getattr(self.folders[node], request)(**arguments)
            except OSError as error:
                found.errors[node] = str(error)
        return found

    def send(
        self, nodes: Iterable[str], request: str, files: Mapping[str, Path], **arguments: Any
    ) -> Answers:
        return self.ask(nodes, request, files=files, **arguments)

    def fetch(
        self,
        node: str,
        request: str,
        files: Mapping[str, Path],
        size: int,
        arrived: Callable[[str], object] = str,
        **arguments: Any,
    ) -> Answers:
        """Raises OSError, so that a keeper saves no state without its JARs."""
        getattr(self.folders[node], request)(files, **arguments)
        for name in files:
            arrived(name)
        return Answers({node: None}, {})
