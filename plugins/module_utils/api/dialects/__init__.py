# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The APIs of Aether, one module for each dialect.

A dialect says what it shows (``HAS_...``, ``SHOWS_STATE``) and can do (``CAN_...``, ``COMMANDS``:
scale with its own program), and what aether_info can gather (``TELLS``). It reads a member, and has
one function for each write. It uses only the model and the client.
"""

from __future__ import annotations

from typing import Any

from ...cluster.model import AetherError, Data
from ..client import Client, Endpoint, EndpointTrouble
from . import runbook, v1

DIALECTS: Data = {v1.NAME: v1, runbook.NAME: runbook}


def choose(api: str, client: Client) -> Any:
    """The dialect for the option ``api``. With ``auto`` the answers to ``GET /health`` decide.

    v1 does not have this path, and has its own error text for that. The runbook's API answers with
    its quorum. The dialect with the most answers is taken. In a tie, or if no endpoint answers,
    that is v1, and later reads report the errors. Raises AetherError (kind ``unknown_api``) if all
    endpoints answer, but with no known dialect.
    """
    if api != "auto":
        return DIALECTS[api]

    def ask(endpoint: Endpoint) -> str | None:
        """Empty for an unknown dialect, None if the endpoint does not show one."""
        try:
            answer = client.read(endpoint, "/health", accept=(200, 404, 503), retries=0)
        except EndpointTrouble as error:
            return "" if error.trouble.kind == "not_aether" else None
        return next((name for name in DIALECTS if DIALECTS[name].recognise(answer)), "")

    found = client.ask_all(ask)
    if set(found) == {""}:
        text = "No answer is from Aether. Check that the endpoints (%s) have the management ports."
        urls = [endpoint.url for endpoint in client.endpoints]
        raise AetherError("unknown_api", text % ", ".join(urls), endpoints=urls)
    return DIALECTS[max(DIALECTS, key=found.count)]
