# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the recent crashes of a node's service."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...basics.errors import Data

MINUTES = 30  # older crashes do not count
# systemd logs this message when it restarts a failed service, and never for a planned start.
RESTART_SCHEDULED = "5eb03494b6584870a536b337290809b3"


def recent_crashes(module: Any, unit: Mapping[str, str]) -> Data:
    """Describe the crashes that the journal has. Empty without a recent one.

    NRestarts would not do: each restart by a keeper or a playbook resets it.
    """
    if unit["LoadState"] != "loaded":
        return {}
    since = f"--since=-{MINUTES}min"
    matches = ["_PID=1", f"UNIT={unit['Id']}", f"MESSAGE_ID={RESTART_SCHEDULED}"]
    command = ["journalctl", "--quiet", "--no-pager", "--output=json", since, *matches]
    count = module.run_command(command)[1].count(RESTART_SCHEDULED)
    log_command = f"journalctl -u {unit['Id'].removesuffix('.service')} {since}"
    return {"count": count, "minutes": MINUTES, "log_command": log_command} if count else {}
