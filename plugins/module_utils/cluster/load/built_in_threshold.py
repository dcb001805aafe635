# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The alert threshold that each node adds by itself (docs/product.md 9)."""

from __future__ import annotations

from collections.abc import Mapping

BUILT_IN = ("entity.checkpoint.lag.max", (5000.0, 10000.0))


def without_built_in(
    thresholds: Mapping[str, tuple[float, float]],
) -> dict[str, tuple[float, float]]:
    """Leave it out unless it has other levels, because an empty cluster shows it, too."""
    return {metric: levels for metric, levels in thresholds.items() if (metric, levels) != BUILT_IN}
