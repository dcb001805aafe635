# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule for all slices also counts for one that Aether adds because another calls it."""

from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    count_rule,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    count_plan,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.applications import (
    Applications,
)

SHOP = "org.example:shop:1.0.0"
CART = "org.example:cart:1.0.0"
CALLED = "org.example:stock:1.0.0"
EVERYWHERE = count_rule.read_rule("100%")


def test_a_called_slice_of_the_cluster_gets_the_count(monkeypatch):
    document = SimpleNamespace(id=SHOP, slices={CART: 3}, dependencies={CALLED})
    monkeypatch.setattr(count_plan, "read_documents", lambda _session: [document])
    monkeypatch.setattr(count_plan, "ask", lambda _session, _read: {})
    layout = SimpleNamespace(targets={CART: 3, CALLED: 3}, minimums={CART: 2, CALLED: 2})
    look = SimpleNamespace(reliable=True, layout=layout)
    session = SimpleNamespace(last=look, dialect=SimpleNamespace(overrides=None))
    plan = count_plan.plan_counts(session, EVERYWHERE, 5)
    assert plan.counts == {CART: 5, CALLED: 5}
    assert not plan.ruled.notes


def test_a_called_slice_of_a_switchover_gets_the_count():
    state = State(blueprints=(Kept(SHOP, (Part(CART, 3, 2),), (CALLED,)),))
    ruled = Applications(SimpleNamespace(state=state)).ruled_counts(EVERYWHERE, 5)
    assert ruled.counts == {CART: 5, CALLED: 5}
    assert not ruled.notes
