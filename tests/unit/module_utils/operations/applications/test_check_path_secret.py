# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A token in check_path is sent to the application, and goes nowhere else."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.application import (
    ask_once,
    why_no_path,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Answer, Endpoint
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import (
    Redactor,
    secret_values,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
    released,
)

PATH = "/cart/count?t=SESAME%2F47+11&page=2"
ECHOES = [PATH, "t=SESAME%2F47+11", "SESAME/47 11", "SESAME/47+11", "SESAME%2F47%2011"]


def test_a_deployment_neither_shows_nor_stores_it(cluster, quick_deployments):
    said = []
    options = {"check_path": PATH, "progress": said.append}
    cluster.switch_all(app_errors="1.1.0")
    good = cluster.task(deploy, **cluster.build("1.0.0") | options)
    bad = cluster.refusal(deploy, **cluster.build("1.1.0") | options)
    stored = cluster.get("n1", "/config/overrides")
    assert "/cart/count answers 500" in bad.message
    assert "SESAME" not in str([good, bad.message, bad.data, said, stored])


@pytest.mark.parametrize("echo", ECHOES)
def test_an_application_or_a_journal_may_repeat_it(echo):
    sent = []

    def probe(endpoint, method, path, headers):
        sent.append(path)
        return Answer(403, {"detail": f"{echo} is unknown"})

    answered = ask_once(SimpleNamespace(probe=probe), Endpoint("http://127.0.0.1", "n1"), PATH, {})
    assert sent == [PATH]
    assert answered.problem.endswith(" is unknown") and "SESAME" not in answered.problem
    assert "SESAME" not in Redactor(secret_values("aether_check_path", PATH)).text(echo)


@pytest.mark.parametrize(
    "path", ["cart?t=SESAME", "/a b;id=SESAME", "a#SESAME", "http://me:SESAME?1@127.0.0.1/cart"]
)
def test_a_wrong_path_is_refused_without_it(path):
    assert "Give only the path" in why_no_path(path) and "SESAME" not in why_no_path(path)


def test_the_outcome_that_an_earlier_release_has_stored_is_read_without_it(monkeypatch):
    session = SimpleNamespace(dialect=SimpleNamespace(overrides=None))
    name = "org.example:shop:1.1.0"
    note = json.dumps({"outcome": f"failed on n1: {PATH} answers 500."})
    monkeypatch.setattr(released, "ask", lambda *_: {released.Record(session, name).key: note})
    outcome = released.Record.read(session, name).data["outcome"]
    assert outcome == "failed on n1: /cart/count answers 500."
    assert "SESAME" not in Redactor().text(note)
