# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The API keys that this host's node runs with, without any secret."""

from __future__ import annotations

from ...basics.errors import Data
from ..config.description import digest
from ..notes.pending_files import invocation_of, originals
from ..system.machine import read_text
from ..system.systemd import read_environment
from .key_files import DERIVED_KEY, KEY_FILES, KEYS


def running_credentials(service: str, config_dir: str) -> Data:
    """Return ``key_digests``. Empty if no node runs."""
    if not invocation_of(service):
        return {}
    replaced = originals(service)

    def at_start(name: str) -> str:
        path = f"{config_dir}/{name}"
        return (replaced[path] or {}).get("content", "") if path in replaced else read_text(path)

    keys = at_start(KEY_FILES[KEYS]) or read_environment(at_start("secrets.env")).get(KEYS, "")
    entries = [entry.split(":") for entry in keys.split(";") if entry]
    return {"key_digests": [digest(key) for key, *rest in entries if rest[:1] != [DERIVED_KEY]]}
