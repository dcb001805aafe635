# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the secrets that the collection has written for a node or a keeper, and removes them.

The unit says where they are. The lines and files of the host's administrator stay.
"""

from __future__ import annotations

import os
import stat
from pathlib import Path

from ...api.redaction import is_secret_setting
from ..config.sections import settings_in
from ..notes.notes import IN_MEMORY
from ..system.machine import read_text
from ..system.shared_file import with_lines
from ..system.unit import FENCE, UNIT, is_own, named_in
from .key_files import KEY_FILES
from .running import ENVIRONMENT_FILES

KEEPER = "/aether_keeper.py "


def secret_files(service: str) -> dict[str, str]:
    """Return each file with such secrets, and the text that is left without them."""
    unit = read_text(UNIT % service)
    folder = named_in(unit).get("config_dir")
    if not (folder and is_own(UNIT % service)):
        return {}
    if KEEPER in unit:
        path = f"{folder}/secrets.env"
        return {path: ""} if read_text(path) else {}
    key_files = [f"{folder}/{name}" for name in KEY_FILES.values()]
    files = {path: "" for path in key_files if path in unit and os.path.exists(path)}
    for name in ENVIRONMENT_FILES:
        text = read_text(f"{folder}/{name}")
        of_others = with_lines(text, "")
        if of_others.strip() != text.strip():
            files[f"{folder}/{name}"] = of_others
    if _is_secret_configuration(f"{folder}/aether.toml"):
        files[f"{folder}/aether.toml"] = ""
    return files


def remove_secrets(service: str, is_dry_run: bool) -> list[str]:
    """Remove them for a service that is stopped, and return the paths. Raises OSError."""
    files = secret_files(service)
    if is_dry_run:
        return list(files)
    if files and KEEPER not in read_text(UNIT % service):
        _block_start(service)
    for note in IN_MEMORY:  # they have previous versions of these files
        Path(note % service).unlink(missing_ok=True)
    for path, left in files.items():
        if left.strip():
            Path(path).write_text(left, encoding="utf-8")
        else:
            os.unlink(path)
    return list(files)


def _block_start(service: str) -> None:
    """Keep the node from running without its API keys. A playbook that starts it lifts this."""
    fence = Path(f"{UNIT % service}.d", FENCE)
    fence.parent.mkdir(exist_ok=True)
    fence.write_text(f"[Unit]\nAssertPathExists=!{fence}\n", encoding="utf-8")


def _is_secret_configuration(path: str) -> bool:
    """Tell whether the collection's aether.toml has a secret, by its mode or by its settings."""
    if not is_own(path):
        return False
    is_private = not _mode_of(path) & stat.S_IRGRP
    settings = settings_in(read_text(path))
    return is_private or any(is_secret_setting(name, str(settings[name])) for name in settings)


def _mode_of(path: str) -> int:
    return stat.S_IMODE(os.stat(path).st_mode) if os.path.isfile(path) else 0
