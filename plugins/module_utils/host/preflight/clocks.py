# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Do the clocks of the hosts agree?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from statistics import median_low
from typing import Any

from ...basics.findings import Finding

TOLERANCE = 2.0  # seconds between a host and the middle one


def clock_findings(clocks: Mapping[str, Any]) -> Iterator[Finding]:
    """Differences that are longer than the task took to reach the host.

    ``clocks``: for each host None, or ``sent``, ``received``, the controller's clock before and
    after the task; ``began``, ``ended``, the host's clock during the task.
    """
    # The least and the most seconds by which a clock may be ahead of the controller's.
    ahead = {
        host: (clock["ended"] - clock["received"], clock["began"] - clock["sent"])
        for host, clock in clocks.items()
        if clock
    }
    middle = median_low(ahead.values() or [(0.0, 0.0)])
    for host, (least, most) in ahead.items():
        if max(least - middle[1], middle[0] - most) > TOLERANCE:
            seconds = (least + most - sum(middle)) / 2
            yield Finding(
                "clock",
                "The clock is about %.0f s %s the others. At most %.0f s are allowed. Start a time"
                " service, such as chrony or systemd-timesyncd."
                % (abs(seconds), "ahead of" if seconds > 0 else "behind", TOLERANCE),
                node=host,
            )
