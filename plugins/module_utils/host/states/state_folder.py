# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the keeper may save states."""

from __future__ import annotations

import posixpath
import re

SYSTEM = "/var/lib/"
# Not on a disk, or hidden from the service.
UNFIT = ("/dev/", "/home/", "/proc/", "/root/", "/run/", "/sys/", "/tmp/", "/var/run/", "/var/tmp/")


def checked_folder(folder: str) -> str:
    """Return the normalized path. Raises ValueError if the keeper cannot use the folder."""
    path = posixpath.normpath(folder)
    if not re.match("/[^/]+/.", path) or path + "/" == SYSTEM:
        raise ValueError("Use the absolute path of a folder of its own.")
    if (path + "/").startswith(UNFIT):
        raise ValueError(
            "That is lost with a power cut or hidden from services."
            " Use another folder, such as /var/lib/aether-state."
        )
    return path
