# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the folder of the exporter is its own, so that an update may clean it."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from pathlib import Path

from ..system.machine import read_text
from .ownership import is_dedicated, owner_of

# The licence lines of each program file have this name.
PROJECT = "Contributors to the pragmatica.aether project"
EXPORTER = "aether_exporter.py"


def subfolders(top: Path, paths: Iterable[Path]) -> list[Path]:
    """List the folders directly in ``top`` that have one of these paths below them."""
    return sorted({top / path.relative_to(top).parts[0] for path in paths if path.parent != top})


def shared_program_folder(top: Path, paths: Collection[Path], service: str) -> str:
    """Say why the exporter would cost others a file in ``top``. Else empty.

    ``paths``: of the files of a program. Any other program passes.
    """
    if top / EXPORTER not in paths:  # a keeper's folder has the name of its service
        return ""
    for folder in subfolders(top, paths):
        if lost := _programs_of_others(folder, service):
            return (
                f"{top} has files of others, and an installation there would remove or replace"
                f" {lost[0]}. Set aether_monitoring_dir to a folder of its own, such as"
                f" {top / 'aether-monitoring'}."
            )
    return ""


def _programs_of_others(folder: Path, service: str) -> list[Path]:
    """List the Python files below the folder that no release of the program has written."""
    top = folder.parent
    found = sorted(folder.rglob("*.py"))
    # A node and a keeper have programs with the same licence lines.
    if (folder / "releases").is_dir() or (top / "aether_keeper.py").exists():
        return found
    if is_dedicated(str(top), service):
        owners = (0, owner_of(str(top)))
        found = [path for path in found if owner_of(str(path)) not in owners]
    is_installed = (top / EXPORTER).exists()
    return [path for path in found if not _is_ours(path, is_installed)]


def _is_ours(path: Path, is_installed: bool) -> bool:
    text = read_text(str(path))
    return PROJECT in text if text else is_installed
