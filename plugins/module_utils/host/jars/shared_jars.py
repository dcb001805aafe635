# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the folders in which the nodes of a host look for JARs.

Each node has its own. But two may read the same one, through a link or a Java option, and then
neither may delete from it.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from ..system.machine import read_text
from ..system.unit import UNIT, is_own, named_in

OPTION = re.compile(r"""-Dmaven\.repo\.local=([^\s"']+)""")


def repositories() -> dict[str, str]:
    """Return the folder of each node that the collection has installed here, by its service."""
    folders = {}
    for path in sorted(Path(UNIT).parent.glob("*.service")):
        unit = read_text(str(path))
        named = named_in(unit)
        is_node = is_own(str(path)) and "/aether-node.jar" in unit
        if not is_node or not {"data_dir", "user"} <= named.keys():
            continue
        in_home = os.path.expanduser(f"~{named['user']}/.m2/repository")
        folder = [in_home, *OPTION.findall(unit)][-1]
        folders[path.stem] = os.path.normpath(os.path.join(named["data_dir"], folder))
    return folders


def is_shared(folder: str) -> bool:
    """Whether several nodes read this folder."""
    real_paths = [os.path.realpath(path) for path in repositories().values()]
    return real_paths.count(os.path.realpath(folder)) > 1
