# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests about thresholds, logging levels and configuration overrides."""

from __future__ import annotations

from ...basics.release import MASKS
from ...cluster.load.member_load import without_built_in
from ..client import Client, Endpoint, Write
from ..reading import NUMBER, Entries, below, read, read_list
from ..untrusted import printable

# The thresholds of an empty cluster.
DEFAULT_THRESHOLDS = {"cpu.usage": (0.7, 0.9), "heap.usage": (0.7, 0.85)}


class Settings:
    THRESHOLDS = "/api/v1/thresholds"
    LEVELS = "/api/v1/logging/levels"
    CONFIG = "/api/v1/config"

    def change_nothing(self) -> Write:
        """The members must agree on it like on any other write."""
        return self.remove_threshold("aether.none")

    def may(self, client: Client, endpoint: Endpoint, role: str) -> str:
        """The member's error if the API key does not have ``role`` (``OPERATOR`` or ``ADMIN``),
        else empty.

        It sends a threshold or a logging level without values, which changes nothing: the member
        first checks the key (docs/product.md 7).
        """
        answer = client.probe(
            endpoint, "POST", self.LEVELS if role == "ADMIN" else self.THRESHOLDS, {}
        )
        return answer.error or "no reason given" if answer.status in (401, 403) else ""

    def levels(self, client: Client, endpoint: Endpoint) -> dict[str, str]:
        """Logger -> level, for the levels that were set."""
        found = read(client, endpoint, self.LEVELS)
        return {name: found.exact(name) for name in found.names()}

    def set_level(self, logger: str, level: str) -> Write:
        return "POST", self.LEVELS, {"logger": logger, "level": level}

    def forget_level(self, logger: str) -> Write:
        return "DELETE", below(self.LEVELS, logger), None

    def overrides(self, client: Client, endpoint: Endpoint) -> dict[str, str | None]:
        """Configuration overrides, key -> value, None if it is hidden."""
        found = read(client, endpoint, self.CONFIG + "/overrides")
        values = {key: found.exact(key) for key in found.names()}
        return {key: None if value in MASKS else value for key, value in values.items()}

    def set_override(self, key: str, value: str) -> Write:
        return "POST", self.CONFIG, {"key": key, "value": value}

    def forget_override(self, key: str) -> Write:
        return "DELETE", below(self.CONFIG, key), None

    def alert_levels(self, client: Client, endpoint: Endpoint) -> dict[str, tuple[float, float]]:
        """Metric -> (warning, critical)."""
        return {
            level.exact("metric"): (
                level.need("warning", NUMBER),
                level.need("critical", NUMBER),
            )
            for level in read_list(client, endpoint, self.THRESHOLDS)
        }

    def state_levels(self, client: Client, endpoint: Endpoint) -> dict[str, tuple[float, float]]:
        """Read the ``alert_levels`` that are part of the cluster's state."""
        return without_built_in(self.alert_levels(client, endpoint))

    def thresholds(self, client: Client, endpoint: Endpoint) -> Entries:
        found = self.alert_levels(client, endpoint).items()
        return [
            {"metric": printable(metric), "warning": low, "critical": high}
            for metric, (low, high) in found
        ]

    def set_threshold(self, metric: str, warning: float, critical: float) -> Write:
        """All three values are required."""
        return "POST", self.THRESHOLDS, {"metric": metric, "warning": warning, "critical": critical}

    def remove_threshold(self, metric: str) -> Write:
        """An unknown one gives 200, too."""
        return "DELETE", below(self.THRESHOLDS, metric), None
