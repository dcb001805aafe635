# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A restarted member must be as good as the others before they change, too."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import answers
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import Load
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    node,
    trial,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from simrc4.testing import Cluster
from support.clusters.builders import cluster, member
from support.clusters.fakes import parameters

THREE = ["n1", "n2", "n3"]


def answered(member, seconds, problem="", count=10):
    return [answers.Answered(float(at), member, seconds, problem) for at in range(count)]


def test_slow_answers():
    told = [*answered("n1", 0.01), *answered("n2", 0.02), *answered("n3", 0.9)]
    assert trial.slower("n3", told) == (
        "n3 answers worse than the others: an answer takes 900 ms (others: 15 ms)"
    )
    assert trial.slower("n2", told) == ""


def test_failed_answers():
    told = [*answered("n1", 0.01), *answered("n2", 0.01, "500 broken")]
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
        with Cluster(time_factor=0.02) as cluster:
            cluster.form(3)
            cluster.switch("n2", **switches)
            options = {"name": "n2", "endpoints": cluster.endpoint_list(), "api_key": cluster.key}
            with Session(parameters(node, **options)) as session:
                trial.try_out(session, "n2", 2.0, path)

    return run


def test_a_member_as_good_as_the_others_passes(on_trial):
    on_trial()


def test_a_canary_is_told_which_slices_it_did_not_run():
    elsewhere = (Instance("org.example:cart:1.0.0", "n1", "ACTIVE"),)
    look = cluster(*(member(name, THREE, instances=elsewhere) for name in THREE))
    assert trial.untried_slices(look, "n2").startswith("The canary n2 ran no slice.")
    assert trial.untried_slices(look, "n1") == ""


def test_a_canary_that_fails_gets_its_previous_files(formed, monkeypatch):
    def fail(_session, name, *_more):
        raise AetherError("worse", f"{name} is worse.")

    monkeypatch.setattr(trial, "try_out", fail)
    site = formed()
    site.config = "# new\n"
    with pytest.raises(AetherError) as caught:
        site.play("restart", trial_seconds=5)
    assert "with its previous files" in caught.value.message
    assert set(site.touched) == {"n2"} and site.world.unit("n2").config == ""


def test_a_path_that_cannot_be_asked_fails_the_trial(on_trial, monkeypatch):
    monkeypatch.setattr(trial, "member_settings", lambda _session: [])
    with pytest.raises(AetherError, match="n2 has given no answer to /cart/count"):
        on_trial("/cart/count")


def test_a_path_that_fails_on_every_member_fails_the_trial(on_trial):
    with pytest.raises(AetherError, match="n2 has given no good answer to /nowhere"):
        on_trial("/nowhere")


def test_a_trial_without_any_answer_fails(on_trial, monkeypatch):
    monkeypatch.setattr(trial.Requests, "_ask", lambda _self, _endpoint: None)
    with pytest.raises(AetherError, match="n2 has given no answer to /health/ready"):
        on_trial()


def test_a_worse_member_fails(on_trial):
    with pytest.raises(AetherError, match="the heap of n2 is 90 % full") as caught:
        on_trial(heap=0.9)
    assert caught.value.kind == "worse"
