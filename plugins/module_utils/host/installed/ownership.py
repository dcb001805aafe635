# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which files in a node's folders are the collection's or the node's, and which are of others.

Only the first kind is deleted or gets another owner. They are known by their names: the node's
user may have existed before, and may own anything.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from glob import escape, glob
from pathlib import Path
from typing import Any

from ..notes import notes
from ..notes.standby import NOTE, PROOF
from ..system.unit import UNIT
from .key_files import KEY_FILES
from .launcher_files import FOLDER as LAUNCHER
from .running import ENVIRONMENT_FILES, NOTE_ID

FOLDERS = ("data_dir", "config_dir", "install_dir")
# Only uninstall still meets these, on the host of an April build.
BOOTING = "booting.py"
CERTIFICATES = ("ca.pem", "node.pem", "node.key")
# Beside the releases.
PROGRAMS = ("current", BOOTING, NOTE_ID, "maintenance", *notes.OF_STEPS, NOTE, PROOF)
RELEASE = "[0-9a-f]" * 12
STORES = ("repository", "storage")  # others may have folders with these names, too
IN_STORAGE = ("storage/ids", "storage/stream-segments")
OF_NODE = ("repository", *notes.OF_NODE, "hs_err_pid*.log", "java_pid*.hprof")
CONFIGURATION = (*CERTIFICATES, *ENVIRONMENT_FILES, *KEY_FILES.values(), "aether.toml")
OWN = (*PROGRAMS, *CONFIGURATION, "releases", LAUNCHER)


def inside(folder: str, *patterns: str) -> list[str]:
    """What the folder has of these names, also if it was not written to its end."""
    names = [pattern + ending for pattern in patterns for ending in ("", ".new")]
    return sorted({path for name in names for path in glob(os.path.join(escape(folder), name))})


def entries(folder: str) -> list[str]:
    return inside(folder, "*", ".*")


def files_of_node(folder: str) -> list[str]:
    """In its data folder. ``.m2`` counts if it has only the link that version 0.15.0 made.

    Only nodes with fresh ids write to ``storage``.
    """
    storage = ["storage"] if inside(folder, notes.USED_IDS) else []
    maven = os.path.join(folder, ".m2")
    link = Path(maven, "repository")
    is_linked = os.path.islink(link) and link.readlink() == Path(folder, "repository")
    is_ours = is_linked and len(entries(maven)) == 1
    return inside(folder, *OF_NODE, *storage) + ([maven] if is_ours else [])


def known(lookup: Callable[[Any], Any], key: Any) -> Any:
    """The entry of a user or group, None without one."""
    try:
        return lookup(key)
    except KeyError:
        return None


def name_of(number: int, lookup: Callable[[int], Any]) -> str:
    """The name of a user or group, or its number if it has no name."""
    return str((known(lookup, number) or [number])[0])


def owner_of(path: str) -> int:
    """-1 if the file is gone."""
    with suppress(OSError):
        return os.lstat(path).st_uid
    return -1


def is_dedicated(folder: str, service: str) -> bool:
    """Whether its path says that the folder was made for this service."""
    return "aether" in folder.lower() or Path(folder).name == service


def files_of_others(folder: str, given: Mapping[str, Any]) -> list[str]:
    """What shows that others need the folder as it is. ``given``: the options of a node.

    In a dedicated folder, files of root and of the folder's owner were put there for the node.
    """
    own = {*files_of_node(folder), *inside(folder, *OWN, *STORES, "lost+found")}
    if not os.path.exists(UNIT % given["service"]):
        own -= set(inside(folder, *STORES))
    places = [Path(given[name]) for name in (*FOLDERS, "state_dir") if name in given]
    found = [
        path
        for path in entries(folder)
        if path not in own and not any(place.is_relative_to(path) for place in places)
    ]
    if found and is_dedicated(folder, given["service"]):
        return [path for path in found if owner_of(path) not in (0, os.stat(folder).st_uid)]
    return found


def shared_folders(given: Mapping[str, Any]) -> list[str]:
    """The options whose folders keep their owner and mode."""
    return [name for name in ("config_dir", "data_dir") if files_of_others(given[name], given)]


def change_owner(paths: Iterable[str], previous: int, user: int, group: int) -> None:
    """Give what the user ``previous`` has in and below these paths to another. Follows no link."""
    for path in paths:
        is_folder = os.path.isdir(path) and not os.path.islink(path)
        for _above, folders, files, handle in os.fwalk(path) if is_folder else ():
            for name in (*folders, *files):
                if os.lstat(name, dir_fd=handle).st_uid == previous:
                    os.chown(name, user, group, dir_fd=handle, follow_symlinks=False)
        if owner_of(path) == previous:
            os.lchown(path, user, group)
