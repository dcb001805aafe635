# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the folders to which a node may write later, such as that for a heap dump."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable

from .ownership import owner_of

PATH = re.compile(r"""[=:]\s*["']?(/[^/\s,:"'][^,:"'\n]*)""")
# Options with which the JVM itself writes.
OUTPUT = re.compile(
    r"-Xlog|-Djava\.io\.tmpdir="
    r"|-XX:(HeapDumpPath|ErrorFile|LogFile|ArchiveClassesAtExit|\w*FlightRecord)"
)
# Comments, and settings whose folders are only read or that the collection replaces.
INPUT = re.compile(
    r"\s*#|-(javaagent|agentpath|Xbootclasspath|-)"
    r"|[^=]*(home|repo\.local|(library|class).?path|conf(ig)?.?(dir|path))\s*=",
    re.IGNORECASE,
)


def output_folders(settings: Iterable[str], user: int) -> set[str]:
    """The folders in these Java options, variables and lines of a configuration.

    The meaning of an application's setting is unknown. Its folder counts if it belongs to
    ``user``, the node's, unless that is root.
    """
    folders = set()
    for setting in settings:
        for path in PATH.findall(setting):
            folder = os.path.normpath(path if os.path.isdir(path) else os.path.dirname(path))
            is_input = INPUT.match(setting) or os.path.isfile(path)
            is_of_user = user != 0 and owner_of(os.path.realpath(folder)) == user
            may_be_written = OUTPUT.match(setting) or (is_of_user and not is_input)
            if may_be_written and os.path.isdir(folder):
                folders.add(folder)
    return folders
