# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Filters about the folders of a host."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any


def lacks_folders(paths: Mapping[str, str], folders: Sequence[Mapping[str, str]]) -> bool:
    """See lacks_folders.yml."""
    as_seen = "directory {0[owner]}:{0[group]} {0[mode]}"
    return any(paths.get(folder["path"]) != as_seen.format(folder) for folder in folders)


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"lacks_folders": lacks_folders}
