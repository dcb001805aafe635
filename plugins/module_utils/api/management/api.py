# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API of Aether (docs/product.md 7 to 10).

``Api`` has each read and each write, and takes them from one file for each subject. A read takes
the client and an endpoint, and raises EndpointTrouble. A write returns the request, and sends
nothing.
"""

from __future__ import annotations

from typing import Any, Callable

from ...basics.errors import Data
from ..client import Client, Endpoint
from ..minting import by_hand
from ..reading import (
    TEXT,
    read,
)
from .applications import Applications
from .counters import CounterReads
from .repository import Repository
from .seats import Seats
from .views import Views

Read = Callable[[Client, Endpoint], Any]


class Api(Applications, CounterReads, Repository, Seats, Views):
    """``TELLS``: what aether_info gathers from one member for the whole cluster."""

    NAME = "rc4"
    HEALTH = "/health/ready"  # every member answers it by itself, and at once
    CERTIFICATE = "/api/v1/certificates"

    def __init__(self) -> None:
        self.TELLS: dict[str, Read] = {
            "blueprints": self.blueprints,
            "thresholds": self.thresholds,
            "alerts": self.alerts,
            "events": self.events,
            "deployments": self.all_deployments,
        }

    def alerts(self, client: Client, endpoint: Endpoint) -> Data:
        found = read(client, endpoint, "/api/v1/alerts")
        return {name: [a.shown() for a in found.objects(name)] for name in ("active", "history")}

    def certificate(self, client: Client, endpoint: Endpoint) -> Data:
        """The member's certificate. ``seconds_left`` and the times are None without one."""
        found = read(client, endpoint, self.CERTIFICATE)
        names = {
            "renewal": "renewalStatus",
            "expires_at": "expiresAt",
            "last_renewal": "lastRenewalAt",
        }
        shown = {n: None if v == "N/A" else v for n, v in found.pick(TEXT, **names).items()}
        if shown["renewal"] in (None, "NOT_CONFIGURED"):
            return by_hand(None)
        return {**shown, "seconds_left": found.number("secondsUntilExpiry")}


API = Api()
