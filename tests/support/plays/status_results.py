# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parts of the result that status judges."""

from __future__ import annotations

SAVED = {
    "cluster": "aether",
    "number": 7,
    "at": "2026-12-17T18:20:16Z",
    "digest": "a",
    "confirmed_seconds_ago": 3,
}
ARCHIVE = {
    "generation": 1,
    "partitions": 8,
    "entities": 1167,
    "records": 40,
    "bytes": 2_000_000,
    "behind_seconds": 0.4,
    "trouble": "",
    "needs_restart": False,
    "refusal": "",
}
