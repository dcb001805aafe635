# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Alert thresholds of a simulated cluster: set, changed, removed, and left as they are."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import threshold
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.clusters.fakes import parameters, run
from support.files.stored_states import members, thresholds

pytestmark = pytest.mark.usefixtures("quick_retries")


def put(cluster, metric, **options):
    return run(threshold, cluster, **dict({"metric": metric, "timeout": 5.0}, **options))


def refused(cluster, metric, **options):
    with pytest.raises(AetherError) as caught:
        put(cluster, metric, **options)
    return caught.value


def shown(cluster, metric):
    return [thresholds(cluster, n).get(metric) for n in cluster.ids]


def test_the_runbooks_levels_are_set_once_and_every_member_shows_them(three):
    assert shown(three, "heap.usage") == [(0.7, 0.85)] * 3
    plan = put(three, "heap.usage", check_mode=True)
    assert (
        plan["changed"]
        and not plan["actions"][0]["sent"]
        and shown(three, "heap.usage")[0][0] == 0.7
        and plan["threshold"]["warning"] == 0.8
    )
    done = put(three, "heap.usage")
    assert (
        done["changed"]
        and done["diff"] == plan["diff"]
        and done["diff"]["before"]["threshold"]
        == {"metric": "heap.usage", "warning": 0.7, "critical": 0.85}
    )
    assert shown(three, "heap.usage") == [(0.8, 0.85)] * 3 and done["msg"].endswith(
        "3 members show it."
    )
    again = put(three, "heap.usage")
    assert (
        not again["changed"]
        and again["actions"] == []
        and again["threshold"] == {"metric": "heap.usage", "warning": 0.8, "critical": 0.85}
    )
    assert not put(three, "cpu.usage")["changed"], "the product has it by itself"


def test_one_is_set_changed_and_removed(three):
    assert (
        put(three, "queue.length", warning=10, critical=20)["changed"]
        and not put(three, "queue.length", warning=10, critical=20)["changed"]
    )
    assert (
        put(three, "queue.length", warning=15, critical=20)["changed"]
        and shown(three, "queue.length") == [(15.0, 20.0)] * 3
    )
    gone = put(three, "queue.length", state="absent")
    assert (
        gone["changed"]
        and gone["threshold"] == {"metric": "queue.length", "warning": None, "critical": None}
        and shown(three, "queue.length") == [None] * 3
    )
    assert not put(three, "queue.length", state="absent")["changed"]
    assert (
        put(three, "cpu.usage", state="absent")["changed"] and put(three, "cpu.usage")["changed"]
    ), "also one of the product's own, and back again"


def test_an_error_after_the_write_is_no_failure(three, monkeypatch):
    monkeypatch.setitem(three.write_faults, "n1", "error_after")
    assert len(put(three, "a.metric", warning=1, critical=2)["actions"]) == 1


def test_a_member_that_does_not_show_it_is_named_at_the_deadline(three, monkeypatch):
    original = API.thresholds
    monkeypatch.setitem(
        vars(API),
        "thresholds",
        lambda asker, endpoint: [] if endpoint.name == "n3" else original(asker, endpoint),
    )
    error = refused(three, "late.metric", warning=1, critical=2, timeout=0.3)
    assert (
        error.kind == "not_shown"
        and error.message.endswith("late.metric is not changed in the view of n3.")
        and error.data["result"]["changed"]
    )


@pytest.mark.parametrize(
    "metric, options",
    [
        ("cpu.usage", dict(warning=0.9, critical=0.1)),
        ("cpu.usage", dict(warning=70, critical=90)),
        ("cpu.usage", dict(warning=0.7)),
        ("cpu.usage", dict(warning=-0.1, critical=0.9)),
        ("cpu.usage", dict(warning=float("nan"), critical=0.9)),
        ("queue.length", dict(warning=1, critical=float("inf"))),
        ("cpu.usage", dict(warning=0.1, critical=0.9, state="absent")),
        ("queue.length", dict()),
        ("a/b", dict(warning=1, critical=2)),
        ("", dict(state="absent")),
    ],
)
def test_what_is_wrong_is_refused_before_anybody_is_asked(metric, options):
    with pytest.raises(AetherError) as caught:
        threshold.run(
            parameters(threshold, metric=metric, **dict({"state": "present"}, **options)), None
        )
    assert caught.value.kind == "bad_input" and caught.value.message.startswith(
        "Refused, nothing was sent. Threshold '%s': " % metric
    )


def test_the_key_must_be_an_operators(tmp_path):
    with members(tmp_path, toml="") as cluster:
        cluster.environ = {"AETHER_API_KEYS": "reader:r::VIEWER;writer:w::OPERATOR"}
        cluster.start_all()
        levels = {"warning": 0.5, "critical": 0.9}
        error = refused(cluster, "cpu.usage", api_key="reader", **levels)
        assert error.kind == "refused" and "the role OPERATOR" in error.message
        assert error.data["result"]["actions"] == []
        assert put(cluster, "cpu.usage", api_key="writer", **levels)["changed"]
        assert not put(cluster, "cpu.usage", api_key="reader", **levels)["changed"]


def test_nothing_is_written_while_a_node_starts(tmp_path):
    with members(tmp_path).start_all() as cluster:
        cluster.stop("n3")
        joiner = cluster.start_node("n3", "n3-2", toml=cluster.toml, never_ready=True).node
        cluster.until(lambda: joiner.is_listening)
        error = refused(cluster, "heap.usage")
        assert error.kind == "refused" and "n3 is not ready" in error.message
        assert error.message == refused(cluster, "heap.usage", check_mode=True).message


def test_play_shows_what_programs_read(three):
    """``msg.done`` and ``msg.thresholds``, as data."""
    loader = DataLoader()
    path = str(Path(__file__).parents[5] / "playbooks" / "thresholds.yml")
    play = loader.load_from_file(path, trusted_as_template=True)[1]
    task = next(t for t in play["tasks"] if t["name"] == "Show the outcome and the thresholds")
    registered = {
        "aether__set": {"results": [put(three, "cpu.usage")]},
        "aether__alerts": run(info, three, gather=["thresholds"]),
    }
    msg = Templar(loader, variables=registered).template(task["ansible.builtin.debug"]["msg"])
    assert msg["done"] == ["Already as wanted: cpu.usage."]
    assert {"metric": "cpu.usage", "warning": 0.7, "critical": 0.9} in msg["thresholds"]
