# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a file or a folder could not be written, before anything tries it. Changes nothing."""

from __future__ import annotations

import os

SMALL = 2**16  # bytes, for a unit or a configuration


def why_no_folder(folder: str) -> str:
    """A sentence if no file can be made in this folder, which need not exist yet. Else empty."""
    folder = os.path.abspath(folder)
    while not os.path.lexists(folder):
        folder = os.path.dirname(folder)
    if not os.path.isdir(folder):
        return (
            "%s is no folder, and one is needed there. Move it away, or use another path." % folder
        )
    disk = os.statvfs(folder)
    if disk.f_flag & os.ST_RDONLY:
        return "%s is on a read-only file system. Mount it read-write, and check its disk." % folder
    if not os.access(folder, os.W_OK | os.X_OK):
        return "%s may not be changed. Check its owner, its mode, and 'lsattr -d'." % folder
    if disk.f_blocks and disk.f_bfree * disk.f_frsize < SMALL or disk.f_files and not disk.f_ffree:
        return "The disk of %s is full. Make room there." % folder
    return ""


def why_no_file(path: str) -> str:
    """The same for a file or a link that a new one is to replace."""
    why = why_no_folder(os.path.dirname(os.path.abspath(path)))
    if why or os.path.islink(path) or not os.path.exists(path):
        return why
    if not os.path.isfile(path):
        kind = "a folder" if os.path.isdir(path) else "no ordinary file"
        return "%s is %s, and a file is needed there. Move it away, or use another path." % (
            path,
            kind,
        )
    if not os.access(path, os.W_OK):
        return "%s may not be changed. Check its owner, its mode, 'lsattr' and 'findmnt'." % path
    return ""
