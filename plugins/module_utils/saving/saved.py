# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A saved state on disk: one directory that only its owner can read, because it may have secrets.

    DIRECTORY/
        manifest.json                       cluster, date and source, SHA-256 of each file
        state.json                          the state, see state.py
        blueprints/GROUP_NAME_VERSION.toml
        artifacts/GROUP_NAME_VERSION.jar    from the hosts' disks, or the cluster's repository
        data.sqlite.gz                      entities, streams and topics; it has its own checksums

All files are written to ``DIRECTORY.part``, which is renamed at the end. So a saved state is
complete or missing, even if the process is killed. The manifest shows whether a file was changed
later.

Each released form has an example in ``tests/stored``, which must open whole for ever.
"""

from __future__ import annotations

import os
import shutil
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from ..basics.checksums import checksum_of
from ..basics.errors import AetherError, Data
from ..basics.files import ZIP_ERRORS, read_json, sync
from ..basics.limits import STATE_FILE
from ..basics.release import MASKS
from . import stored
from .layout import DATA, MANIFEST, STATE
from .lineage import Version
from .state import State, as_data, dormant, from_data

FORMAT = 3  # 2 added the overrides of single nodes, and 3 the paused tasks
PART = ".part"
MANIFEST_FORM = {
    "cluster": str,
    "at": str,
    "api": (str,),
    "endpoints": [str],
    "ids": ([str],),
    "voters": ([str],),  # the ids, in the first release
    "left_out": [str],
    "number": (int,),  # of keepers
    "digest": (str,),
    "files": {str: {"sha256": str}},
}


@dataclass(frozen=True)
class Saved:
    """A saved state. The number of its version is 0 if no keeper has saved it.

    ``left_out``: names of what could not be saved, without their kinds: see ``lost``.
    ``api``: that of the cluster from which it was saved.
    """

    version: Version
    state: State
    left_out: tuple[str, ...] = ()
    path: str = ""
    api: str = ""

    @property
    def lost(self) -> set[tuple[str, str]]:
        """(kind, name) of ``left_out``. A blueprint, a JAR and an override may have one name."""
        found = set()
        for name in self.left_out:
            if name in dormant(self.state):
                found.add(("blueprint", name))
            if name in self.state.artifacts and not jar_in(self.path, name).is_file():
                found.add(("artifact", name))
            if self.state.overrides.get(name, "") is None or name.startswith("node/"):
                found.add(("override", name))
        return found

    @property
    def missing_jars(self) -> list[str]:
        """Slices that can be restored only where the nodes still find their JARs."""
        running = [b for b in self.state.blueprints if b.id not in dormant(self.state)]
        return sorted({name for b in running for name in b.artifacts}.difference(self.jars))

    @property
    def jars(self) -> dict[str, Path]:
        """Artifact -> its file."""
        names = set(self.state.artifacts) - {name for kind, name in self.lost if kind == "artifact"}
        return {name: jar_in(self.path, name) for name in sorted(names)}

    def text(self, blueprint: str) -> str:
        """Read the file of a blueprint."""
        return text_in(self.path, blueprint).read_bytes().decode()


def without_masks(found: Saved) -> Saved:
    """Count a mask that an earlier version has saved as a value that was left out.

    ``read`` does not, because the checksum of a state covers its values.
    """
    masked = sorted(key for key, value in found.state.overrides.items() if value in MASKS)
    overrides = {**found.state.overrides, **dict.fromkeys(masked)}
    state = replace(found.state, overrides=overrides)
    return replace(found, state=state, left_out=(*found.left_out, *masked))


def jar_in(path: str, artifact: str) -> Path:
    return Path(path, "artifacts", artifact.replace(":", "_") + ".jar")


def text_in(path: str, blueprint: str) -> Path:
    return Path(path, "blueprints", blueprint.replace(":", "_") + ".toml")


@contextmanager
def writing(path: str) -> Iterator[str]:
    """A folder that gets its name ``path`` at the end. After an error, nothing remains."""
    scratch = path + PART
    try:
        shutil.rmtree(scratch, ignore_errors=True)
        os.makedirs(scratch, 0o700)
        for folder in ("blueprints", "artifacts"):
            os.mkdir(Path(scratch, folder), 0o700)
        yield scratch
        os.rename(scratch, path)
        sync(Path(path).parent)
    except OSError as error:
        text = "The state cannot be saved in '%s' (%s). Make room, or use another directory."
        raise AetherError("unwritable", text % (path, error.strerror), path=path) from None
    finally:
        shutil.rmtree(scratch, ignore_errors=True)


def finish(folder: str, about: Mapping[str, Any], state: State, texts: Mapping[str, str]) -> None:
    """Write everything but the JARs, which are in the folder. ``about``: for the manifest."""
    for identity, text in texts.items():
        stored.write(text_in(folder, identity), text.encode())
    stored.write(Path(folder, STATE), as_data(state))
    sync(Path(folder, "artifacts"))
    files = {
        str(path.relative_to(folder)): {"sha256": _checksum(path), "size": path.stat().st_size}
        for path in Path(folder).rglob("*.*")
    }
    stored.write(Path(folder, MANIFEST), {**about, "format": FORMAT, "files": files})


def note_data(path: Path) -> None:
    """Note in the manifest that the state has a file of data, so that its absence is noticed."""
    about = _load(str(path), MANIFEST, MANIFEST_FORM)
    stored.write(path / MANIFEST, {**about, "data": DATA})


def has_data(path: Path) -> bool:
    return "data" in read_json(str(path / MANIFEST))


def read(path: str, with_checksums: bool = True) -> Saved:
    """Read a saved state and verify its files.

    Raises AetherError: ``incomplete`` if a file is missing or changed, ``newer_release``.
    """
    _refuse_folder_of_states(path)
    try:
        about = _load(path, MANIFEST, MANIFEST_FORM)
        for name in about["files"]:
            _check_size(name, Path(path, name).stat().st_size)
        for name, known in about["files"].items():
            if with_checksums and _checksum(Path(path, name)) != known["sha256"]:
                raise ValueError("%r has changed since the save" % name)
        state = from_data(_load(path, STATE, {}))
    except (OSError, ValueError) as error:
        raise _incomplete(path, error) from None
    version = Version(about.get("number") or 0, about["at"], about.get("digest") or "")
    return Saved(version, state, tuple(about["left_out"]), path, about.get("api") or "")


def _refuse_folder_of_states(path: str) -> None:
    if os.path.exists(Path(path, MANIFEST)):
        return
    with suppress(OSError):  # ``read`` names a folder that cannot be entered
        if states := [entry["path"] for entry in listing(path) if entry["complete"]]:
            text = (
                f"'{path}' is a folder of saved states, and nothing was restored from it. Name one"
                f" of them. The newest is '{states[0]}'."
            )
            raise AetherError("incomplete", text, path=path)


def newer_format(on_host: Mapping[str, Any]) -> str:
    """Say why this version's keeper must not run on a host. ``on_host``: see state_reports.py."""
    if on_host.get("format", 0) <= FORMAT:
        return ""
    return (
        f"a newer collection version has saved {on_host['newest']}, and the keepers of this one"
        " could not restore it. Upgrade the collection on this controller."
    )


def listing(directory: str) -> list[Data]:
    """Every saved state in ``directory``, the newest first. Reads only manifests.

    Each has ``path``, ``complete``, ``cluster``, ``at``, ``api``, ``ids``, and ``why`` it is
    incomplete.
    """
    found = [_entry(str(path)) for path in Path(directory).glob("*") if path.is_dir()]
    return sorted(found, key=lambda entry: (entry["at"], entry["path"]), reverse=True)


def _entry(path: str) -> Data:
    about, why = {"cluster": "", "at": ""}, ""
    try:
        if path.endswith(PART):
            raise ValueError("a save was interrupted")
        about = _load(path, MANIFEST, MANIFEST_FORM)
    except (OSError, ValueError, AetherError) as error:
        why = str(error)
    return {
        **{key: about[key] for key in ("cluster", "at")},
        "ids": about.get("ids") or about.get("voters") or [],
        "api": about.get("api") or "",
        "path": path,
        "complete": not why,
        "why": why,
    }


def pack(path: str, folder: str) -> str:
    """Write a saved state to one file in ``folder``, which a play copies to the hosts."""
    packed = shutil.make_archive(os.path.join(folder, "state"), "zip", path)
    os.chmod(packed, 0o600)
    return packed


def unpack(packed: Path, path: str) -> None:
    """Unpack the saved state of a full restart that another controller has begun."""
    with writing(path) as folder:
        try:
            with zipfile.ZipFile(packed) as archive:
                for entry in archive.infolist():
                    _check_size(entry.filename, entry.file_size)
                archive.extractall(folder)
        except ZIP_ERRORS as error:
            if isinstance(error, OSError):  # a full disk, which ``writing`` reports
                raise
            raise _incomplete(path, error) from None


def _check_size(name: str, size: int) -> None:
    """Raise ValueError for a file that is too large to be read whole. JARs never are."""
    if size > STATE_FILE.most and not name.endswith(".jar"):
        raise ValueError(f"{name} {STATE_FILE.exceeded}")


def _load(path: str, name: str, form: Any) -> Any:
    """Read a JSON file of a saved state. Its errors name the file."""
    try:
        return stored.load(Path(path, name), form, FORMAT)
    except ValueError as error:
        raise ValueError(f"{name} cannot be read ({error})") from None


def _checksum(path: Path) -> str:
    return checksum_of(path, "sha256")


def _incomplete(path: str, why: Exception) -> AetherError:
    text = "'%s' is no complete saved state: %s. Nothing was restored from it." % (path, why)
    return AetherError("incomplete", text, path=path)
