# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An upload that ends its receiver, and an event log that is too large to read."""

from types import SimpleNamespace

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import MAX_ANSWER, Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import via_leader

MEMBERS = {e.name: e for e in parse_endpoints(["n1=http://127.0.0.1:1", "n2=http://127.0.0.1:2"])}
RESET = httpx.ReadError("reset")
REFUSED = httpx.ConnectError("refused")
SILENT = httpx.ReadTimeout("silent")
FINE = httpx.Response(200, json=[])


def client_with(answers, asked):
    def answer(request):
        asked.append(request)
        if isinstance(answers[len(asked) - 1], Exception):
            raise answers[len(asked) - 1]
        return answers[len(asked) - 1]

    return Client(list(MEMBERS.values()), transport=httpx.MockTransport(answer), allow_writes=True)


def upload(answers, asked):
    session = SimpleNamespace(
        client=client_with(answers, asked),
        last=SimpleNamespace(reliable_ids=list(MEMBERS)),
        endpoint_of=MEMBERS.get,
        dialect=API,
        actions=[],
        check_mode=False,
    )
    return via_leader.write_through(session, API.store("a.b:c:1.0.0", b"PK"), "", lambda: False)


@pytest.mark.parametrize(
    "answers", [[RESET, REFUSED], [SILENT, SILENT], [httpx.Response(500), REFUSED]]
)
def test_an_upload_is_not_repeated_after_its_receiver_has_vanished(answers):
    asked = []
    with pytest.raises(via_leader.WriteFailed, match=r"n1 has stopped answering.*aether_heap"):
        upload(answers, asked)
    assert [request.url.port for request in asked if request.content] == [1]


def test_an_upload_is_repeated_while_its_receiver_lives():
    assert upload([RESET, FINE, httpx.Response(200, json={})], []).status == 200


def test_of_a_log_that_is_too_large_the_recent_part_is_read():
    asked = []
    too_large = httpx.Response(200, content=b" " * (MAX_ANSWER + 1))
    assert API.slice_events(client_with([too_large, FINE], asked), MEMBERS["n1"]) == []
    assert [b"since" in request.url.query for request in asked] == [False, True]
