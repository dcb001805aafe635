# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper with a wrong configuration harms nothing, and playbooks notice that nothing is saved."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import saved_change
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Report


@pytest.mark.lengthy
def test_a_keeper_whose_members_answer_under_other_ids_restores_nothing(hosts):
    first, second, third = hosts.cluster.endpoint_list()
    hosts.endpoints = [first, second.replace("n2=", "n3="), third.replace("n3=", "n2=")]
    hosts.start_again("n1")
    before = hosts.versions()
    hosts.restart_cluster()
    assert not hosts.keepers["n1"].round()
    assert hosts.versions() == before and hosts.cluster.blueprints() == []


@pytest.mark.parametrize(
    ("reports", "warns"),
    [
        ([], True),
        ([Report(confirmed=0.0, trouble=True)], True),
        ([Report(confirmed=60.0)], True),
        ([Report(confirmed=60.0), Report(confirmed=2.0)], False),
    ],
)
def test_only_a_confirmation_after_the_change_counts(monkeypatch, reports, warns):
    monkeypatch.setattr(saved_change, "ask_keepers", lambda *_asked: dict(enumerate(reports)))
    session = SimpleNamespace(endpoints=[])
    assert bool(saved_change.run({"keeper_port": 9186}, session)["warnings"]) is warns
