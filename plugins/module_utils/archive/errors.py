# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What can go wrong with an archive. Each message is a sentence for people."""

from __future__ import annotations

from pathlib import Path


class ArchiveError(OSError):
    """The archive cannot be read or continued."""


class Damaged(ArchiveError):
    """A file is torn or changed, so nothing of it may be restored."""

    def __init__(self, path: Path, cause: object):
        super().__init__(f"{path} is damaged: {cause}.")
        self.path = path
        self.cause = cause
