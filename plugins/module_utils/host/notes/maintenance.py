# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mark that takes a member out of the load balancer: an empty file, which a play touches.

It expires, so that a play that has died keeps no traffic away. One that lives renews it
(plugin_utils/run/heartbeat.py).
"""

from __future__ import annotations

import os
import time

MARK = "maintenance"  # in aether_install_dir
EXPIRES_AFTER = 90.0  # seconds without a heartbeat; also for the lock


def is_marked(mark: str, node_run: str) -> bool:
    """``node_run``: the link that systemd makes at each start of the node.

    No play can touch the mark during a reboot, so a start of the node renews it, too.
    """
    return os.path.exists(mark) and (_is_recent(mark) or _is_recent(node_run))


def _is_recent(path: str) -> bool:
    try:
        return abs(time.time() - os.lstat(path).st_mtime) < EXPIRES_AFTER  # clocks may be set back
    except OSError:
        return False
