# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module that reaches no member, directly or by ssh, names the variable that admits it."""

from __future__ import annotations

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import run_operation
from support.clusters.fakes import parameters


def refuse(_request):
    raise httpx.ConnectError("[Errno 111] Connection refused")


@pytest.mark.parametrize(("host", "may_be_filtered"), [("n1.invalid", True), ("127.0.0.1", False)])
def test_a_refused_connection_may_be_the_packet_filter(host, may_be_filtered):
    given = parameters(quorum_check, endpoints=[f"n1=http://{host}:8080"])
    result = run_operation(quorum_check, given, False, transport=httpx.MockTransport(refuse))
    assert result["failed"]
    assert ("aether_management_from" in str(result.get("warnings"))) == may_be_filtered
