# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removal leaves as many members as each partition has copies."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.data import copies as data
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    data_refusals,
)


@pytest.mark.parametrize(("factor", "codes"), [(3, []), (5, ["too_few_members"])])
def test_a_shrink_to_three(monkeypatch, factor, codes):
    held = tuple(data.Copy(f"app-{n}", f"app-{n}-1") for n in range(1, factor + 1))
    copies = data.Copies((data.Partition("entity:orders", 0, "app-1", held, factor),))
    monkeypatch.setattr(data_refusals, "read_copies", lambda _session, _look: copies)
    steps = [Step("app-5", "stop", (), "", seats=5), Step("app-4", "stop", (), "", seats=3)]
    plan = SimpleNamespace(anew=False, steps=steps)
    look = SimpleNamespace(healthy=("app-4", "app-5"))
    assert [each.code for each in data_refusals.data_refusals(None, look, plan, [])] == codes
