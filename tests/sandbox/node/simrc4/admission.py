# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The admission adapter: whether a node can load it, and which ids it admits."""

from __future__ import annotations

from collections.abc import Sequence

from .disk import Disk

PROVIDER = "own-hosts"
MEMBERS_PROPERTY = "pragmatica.aether.members"
CLASS = "OwnHosts.class"
SERVICE = "META-INF/services/org.pragmatica.aether.environment.EnvironmentIntegrationFactory"


def has_adapter(class_path: Sequence[str], disk: Disk) -> bool:
    """Tell whether the folders of the class path have the class and its entry as a service."""
    has_class = any(disk.read(f"{folder}/{CLASS}") is not None for folder in class_path)
    services = [disk.read(f"{folder}/{SERVICE}") or b"" for folder in class_path]
    return has_class and any(b"OwnHosts" in service.split() for service in services)


def is_listed(node_id: str, members_file: str, disk: Disk) -> bool:
    """Tell whether the id is NAME-N, and a line of the file begins with NAME at this moment."""
    name, _, number = node_id.rpartition("-")
    if not members_file or not name or not number.isdecimal():
        return False
    content = disk.read(members_file) or b""
    return any(line.split(" ")[0] == name for line in content.decode().splitlines())
