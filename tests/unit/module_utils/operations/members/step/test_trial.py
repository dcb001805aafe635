# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A restarted member must be as good as the others before they change, too."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import (
    CONNECTION_SPEC,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.answers import (
    Answered,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import Load
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import trial
from simnode.testing import SimCluster
from simrc4.testing import Cluster
from support.hosts.node_hosts import Host, change


def answers(member, seconds, problem="", count=10):
    return [Answered(float(at), member, seconds, problem) for at in range(count)]


def test_slow_answers():
    told = [*answers("n1", 0.01), *answers("n2", 0.02), *answers("n3", 0.9)]
    assert trial.slower("n3", told) == (
        "n3 answers worse than the others: an answer takes 900 ms (others: 15 ms)"
    )
    assert trial.slower("n2", told) == ""


def test_failed_answers():
    told = [*answers("n1", 0.01), *answers("n2", 0.01, "500 broken")]
    assert trial.slower("n2", told) == (
        "n2 answers worse than the others: 10 of 10 requests failed (500 broken; others: 0 of 10)"
    )


def test_a_full_heap():
    loads = [Load("n1", heap=0.35), Load("n2"), Load("n3", heap=0.85)]
    assert trial.fuller("n3", loads) == "the heap of n3 is 85 % full (others: at most 35 %)"
    assert trial.fuller("n1", loads) == trial.fuller("n2", loads) == ""


@pytest.fixture
def on_trial(monkeypatch):
    """Tries out n2 of three members; ``switches`` make it worse."""
    monkeypatch.setattr(trial, "WINDOW", 1.0)
    monkeypatch.setattr(trial, "PATIENCE", 1.5)
    monkeypatch.setattr(trial, "SLICES_START_WITHIN", 1.0)

    def run(path="", **switches):
        with SimCluster(3) as cluster:
            cluster.start_all()
            cluster.set("n2", **switches)
            params = {name: option.get("default") for name, option in CONNECTION_SPEC.items()}
            with Session(dict(params, endpoints=cluster.endpoint_list())) as session:
                trial.try_out(session, "n2", 2.0, path)

    return run


def test_a_member_as_good_as_the_others_passes(on_trial):
    on_trial()


def test_the_result_says_that_a_canary_ran_no_slice():
    blueprint = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\n'
    with SimCluster(3) as cluster:
        cluster.start_all()
        cluster.post("n1", "/api/blueprint", f"{blueprint}instances = 1\n")
        cluster.wait(lambda: "ACTIVE" in str(cluster.get("n1", "/api/slices")), "the slice")
        step = {"action": "restart", "peers": cluster.ids, "drain": True, "trial": 1}
        (warning,) = change(cluster, Host(cluster, "n2"), step=step)["warnings"]
    assert warning.startswith("The canary n2 ran no slice.")


def passes(cluster, **options):
    params = {name: option.get("default") for name, option in CONNECTION_SPEC.items()}
    with Session(dict(params, endpoints=cluster.endpoint_list(), **options)) as session:
        return trial.try_out(session, "n2", 1.0) is None


def test_also_with_the_api_of_the_runbook():
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        assert passes(cluster)


def test_also_on_rc4():
    with Cluster(time_factor=0.02) as cluster:
        cluster.form(3)
        assert passes(cluster, api_key=cluster.key)


def test_a_path_that_cannot_be_asked_fails_the_trial(on_trial, monkeypatch):
    def silent(_client, _member):
        raise EndpointTrouble("down", "it does not answer")

    monkeypatch.setattr(v1, "member_settings", silent)
    with pytest.raises(AetherError, match="n2 has given no answer to /cart/count"):
        on_trial("/cart/count")


def test_a_path_that_fails_on_every_member_fails_the_trial(on_trial):
    with pytest.raises(AetherError, match="n2 has given no good answer to /nowhere"):
        on_trial("/nowhere")


def test_a_trial_without_any_answer_fails(on_trial, monkeypatch):
    monkeypatch.setattr(trial.Requests, "_ask", lambda _self, _endpoint: None)
    with pytest.raises(AetherError, match="n2 has given no answer to /api/health"):
        on_trial()


@pytest.mark.parametrize(
    ("switches", "reason"),
    [({"latency": 15}, "an answer takes"), ({"heap": 0.9}, "the heap of n2 is 90 % full")],
)
def test_a_worse_member_fails(on_trial, switches, reason):
    with pytest.raises(AetherError) as caught:
        on_trial(**switches)
    assert caught.value.kind == "worse" and reason in caught.value.message
