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
