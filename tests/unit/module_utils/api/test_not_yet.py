# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads that Aether answers with "not yet", on a clock that only the client's pauses move."""

from types import SimpleNamespace

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import deadlines, not_yet
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import (
    Endpoint,
    EndpointTrouble,
)

N1 = Endpoint("http://n1:8080", "n1")
UNPROMOTED = "Stream partition system:events[0] is not yet promoted on this node"


class Member:
    """Answers with an error until a moment of its clock."""

    def __init__(self, monkeypatch, until, status=500, detail=UNPROMOTED):
        self.now = 0.0
        self.until = until
        self.status = status
        self.detail = detail
        self.client = Client([N1], transport=httpx.MockTransport(self.answer))
        self.client._sleep = self.sleep
        monkeypatch.setattr(not_yet, "time", SimpleNamespace(monotonic=lambda: self.now))

    def sleep(self, seconds):
        self.now += seconds

    def answer(self, request):
        if self.now < self.until:
            return httpx.Response(self.status, json={"detail": self.detail})
        return httpx.Response(200, json={})

    def seconds_to_fail(self, path="/alerts", **options):
        begun = self.now
        with pytest.raises(EndpointTrouble) as error:
            self.client.read(N1, path, **options)
        assert error.value.said == self.detail
        return self.now - begun


@pytest.mark.parametrize(
    ("status", "detail"),
    [
        (500, UNPROMOTED),
        (500, "Stream config not yet visible on this node: system:events"),
        (500, "the committed owner has not yet caught up to the handover offset"),
        (500, "Offset 3 of system:events/0 is being sealed to storage"),
        (503, "Management forwarding not yet available"),
    ],
)
def test_a_passing_answer_is_waited_out(monkeypatch, status, detail):
    member = Member(monkeypatch, 12, status, detail)
    assert member.client.read(N1, "/alerts").status == 200


@pytest.mark.parametrize(
    ("status", "detail"), [(503, "No leader elected"), (500, "No quorum"), (409, UNPROMOTED)]
)
def test_a_verdict_is_not_waited_out(monkeypatch, status, detail):
    assert Member(monkeypatch, 5, status, detail).seconds_to_fail() < not_yet.PAUSE


def test_a_caller_can_take_the_first_answer(monkeypatch):
    member = Member(monkeypatch, 5)
    assert member.seconds_to_fail(retries=0) == 0
    assert member.client.read(N1, "/alerts", accept=(200, 500)).status == 500


def test_an_error_that_stays_is_waited_for_once(monkeypatch):
    member = Member(monkeypatch, 100)
    assert 19 <= member.seconds_to_fail("/events?sinceSeq=1") <= 20
    assert member.seconds_to_fail("/events?sinceSeq=2") == 0
    member.until = 0
    member.client.read(N1, "/events")
    member.until = 100
    assert member.seconds_to_fail("/events") >= 19


def test_half_of_the_callers_time_is_left(monkeypatch):
    with deadlines.within(8):
        assert 3 <= Member(monkeypatch, 100).seconds_to_fail() <= 4
