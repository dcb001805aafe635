# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests that suit Aether 1.0.0-rc4 and the release after it, as its source has them."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.access import Accesses
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import Endpoint
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management import (
    blueprints,
    events,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.api.reading import Fields
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.startup import (
    check_start,
)

N1 = Endpoint("http://n1:8080", "n1")


def test_later_events_are_asked_for_in_both_ways(monkeypatch):
    paths = []

    def read_list(_client, _endpoint, path, _most):
        paths.append(path)
        return []

    monkeypatch.setattr(events, "read_list", read_list)
    API.slice_events(None, N1, "1970-01-01T00:01:00.250Z")
    assert paths == ["/api/v1/events?sinceSeq=60000&since=1970-01-01T00:01:00Z"]


@pytest.mark.parametrize("status", [401, 403])
def test_a_refused_key_is_followed_by_the_other_one(status):
    def request(access):
        return SimpleNamespace(status=status if access.has_previous_secret else 200)

    assert Accesses((), False, True).send(N1, request).status == 200


@pytest.mark.parametrize(
    ("error", "counts"),
    [
        ("Artifact not found in any repository: org.example:cart:1.0.0", False),
        ("Missing blueprint id", True),
    ],
)
def test_a_jar_that_is_not_copied_yet_is_no_objection(monkeypatch, error, counts):
    shown = Fields({"valid": False, "errors": [error], "warnings": []}, N1.url)
    monkeypatch.setattr(blueprints, "fields", lambda *_arguments: shown)
    client = SimpleNamespace(probe=lambda *_arguments: SimpleNamespace(status=200))
    assert API.validate(client, N1, "") == ([error] if counts else [], [])


@pytest.mark.parametrize(("code", "words"), [(65, "aether_config"), (70, "follow"), (75, "heap")])
def test_an_exit_code_is_explained(code, words):
    (finding,) = check_start({"running": False, "exit_code": code}, {"node": "n1"})
    assert words in finding.sentence


def test_the_line_version_of_the_maven_plugin_is_not_sent():
    head = '# version = "0"\nid = "org.example:shop:1.0.0"\n'
    tail = '\n[[slices]]\nartifact = "org.example:cart:1.0.0"\n[config]\nversion = "2"\n'
    assert API.apply(f'{head}version = "1.0.0"\n{tail}')[2] == head + tail
    assert API.apply(head + tail)[2] == head + tail
