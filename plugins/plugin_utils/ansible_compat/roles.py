# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where Ansible looks for roles."""

from __future__ import annotations

from collections.abc import Iterable

from ansible import constants as C


def search_roles_in(folders: Iterable[str]) -> None:
    """Add folders to ``roles_path`` for the rest of the run. The configured ones come first."""
    C.DEFAULT_ROLES_PATH = list(dict.fromkeys([*C.DEFAULT_ROLES_PATH, *map(str, folders)]))
