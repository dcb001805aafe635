# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Blueprints and counts against a simulated cluster: applied, refused, rejected without a word, failed, overruled, put back."""

from __future__ import annotations

import json
import os
import stat
import subprocess
import subprocess
import sys
import threading
import time
import zipfile
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import races
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import runbook_program
from ansible_collections.pragmatica.aether.plugins.action.aether_info import ActionModule
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client, Endpoint, EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.reading import known
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import blueprint
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import executor, follow, rollback
from support.clusters.fakes import run
from simnode.api import Api, Failure
from simnode.testing import SimCluster

ID, OTHER = "org.example:all:1.0.0", "org.example:other:1.0.0"
CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"


def entries(**counts):
    """``cart=(3, 2)``: three wanted, at least two."""
    return [{"artifact": "org.example:%s:1.0.0" % n, "instances": c, "min_available": m} for n, (c, m) in counts.items()]


def toml(identity=ID, **counts):
    lines = ['id = "%s"' % identity]
    for entry in entries(**counts):
        lines += ["[[slices]]", 'artifact = "%s"' % entry["artifact"], "instances = %d" % entry["instances"], "minAvailable = %d" % entry["min_available"]]
    return "\n".join(lines) + "\n"


def shown(cluster, node="n1"):
    """artifact -> (wanted, node -> state) in the view of ``node``."""
    return {s["artifact"]: (s["targetInstances"], {i["nodeId"]: i["state"] for i in s.get("instances", [])}) for s in cluster.get(node, "/api/slices").get("slices", [])}


def count(cluster, artifact=CART, node="n1"):
    return shown(cluster, node).get(artifact, (0, {}))[0]


def ids(cluster, node="n1"):
    return [b["id"] for b in cluster.get(node, "/api/blueprints").get("blueprints", [])]


def settled(cluster, node="n1"):
    return all(len(hosts) == wanted and set(hosts.values()) == {"ACTIVE"} for wanted, hosts in shown(cluster, node).values())


@pytest.fixture(scope="module")
def started():
    """One cluster for every test that leaves its members as they were."""
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield cluster


@pytest.fixture(autouse=True)
def quick_blueprints(quick, monkeypatch):
    monkeypatch.setattr(executor, "SOON", 0.1)
    monkeypatch.setattr(follow, "NOT_TAKEN_AFTER", 0.5)
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.3)
    monkeypatch.setattr(follow, "OVERRULED_AFTER", 0.1)
    monkeypatch.setattr(races, "MISSING_AFTER", 0.3)
    monkeypatch.setattr(executor, "LAGGING", 0.3)
    monkeypatch.setattr(runbook_program, "SHOWS_AFTER", 0.5)
    monkeypatch.setattr(rollback, "RESTORED_WITHIN", 10.0)
    monkeypatch.setattr(client, "FIRST_BACK_OFF", 0.03)


@pytest.fixture
def three(started):
    """Three members without blueprints, and no switch set."""
    neutral = {"reject_blueprint": False, "slice_fail": "", "slice_retry": "", "slice_delay": 0, "error_but_applied": False, "hang_writes": "", "missing_artifact": ""}
    for node in started.ids:
        started.set(node, **neutral)
    for identity in ids(started):
        started.request("DELETE", "n1", "/api/blueprint/" + identity)
    started.wait(lambda: not any(shown(started, n) or ids(started, n) for n in started.ids), "an empty cluster")
    # The leader takes an instance that still runs for one of the next blueprint, which then never starts.
    started.wait(lambda: not any([*node.store.items("instance/")] for node in started.nodes.values()), "no instances")
    yield started


@pytest.fixture
def own():
    """A cluster of its own, for tests that lose members."""
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield cluster


def given(cluster, **counts):
    assert cluster.request("POST", "n1", "/api/blueprint", toml(**counts))[0] == 200
    cluster.wait(lambda: all(len(shown(cluster, n)) == len(counts) and settled(cluster, n) for n in cluster.ids), "slices")
    # Until then a slice that fails would cost the whole blueprint.
    cluster.wait(lambda: ID not in cluster.nodes["n1"].duties.slices.failing._starting, "the leader to know")


def applied(cluster, check_mode=False, progress=None, **options):
    return run(blueprint, cluster, check_mode=check_mode, progress=progress, **dict({"timeout": 10.0, "stable_for": 0.04}, **options))


def refused(cluster, **options):
    with pytest.raises(AetherError) as caught:
        applied(cluster, **options)
    return caught.value


# --- what works ------------------------------------------------------------------------------------------------------------


@pytest.mark.lengthy
def test_from_nothing_twice_changed_and_away(three):
    lines = []
    plan = applied(three, check_mode=True, content=toml(cart=(2, 1), shop=(3, 2)))
    assert plan["changed"] and [a["sent"] for a in plan["actions"]] == [False, False] and ids(three) == []
    for node in three.ids:
        three.set(node, slice_delay=30)  # so that there is something to wait for
    done = applied(three, content=toml(cart=(2, 1), shop=(3, 2)), progress=lines.append)
    assert done["changed"] and done["diff"] == plan["diff"] and "is applied" in done["msg"] and "would be applied" in plan["msg"]
    assert done["diff"]["after"]["slices"][0] == {"artifact": CART, "instances": 2, "minAvailable": 1} and done["diff"]["before"]["slices"] == []
    assert all(settled(three, n) and count(three, SHOP, n) == 3 for n in three.ids) and sorted(done["instances"][SHOP].values()) == ["ACTIVE"] * 3
    assert any("of 5 instances run. Waiting for" in line for line in lines), lines
    again = applied(three, id=ID, slices=entries(shop=(3, 2), cart=(2, 1)))
    assert not again["changed"] and again["actions"] == [] and again["diff"]["before"] == again["diff"]["after"] and "Nothing differs" in again["msg"]
    gone = applied(three, id=ID, state="absent")
    assert gone["changed"] and gone["blueprint"]["state"] == "absent" and ids(three) == [] and shown(three) == {}
    assert not applied(three, id=ID, state="absent")["changed"]


@pytest.mark.lengthy
def test_a_count_goes_up_and_down_and_the_blueprint_brings_it_back(three):
    given(three, cart=(2, 1))
    for wanted, told in ((3, "2 -> 3"), (1, "3 -> 1")):
        plan = applied(three, check_mode=True, artifact=CART, instances=wanted)
        done = applied(three, artifact=CART, instances=wanted)
        assert done["changed"] and told in done["msg"] and done["diff"] == plan["diff"] and [a["path"] for a in done["actions"]] == ["/api/scale"]
        assert all(count(three, CART, n) == wanted and settled(three, n) for n in three.ids)
        assert not applied(three, artifact=CART, instances=wanted)["changed"]
    back = applied(three, content=toml(cart=(2, 1)))
    assert back["changed"] and back["blueprint"]["changes"] == ["%s: 1 -> 2" % CART] and count(three) == 2


def test_a_file_and_its_minimum(three, tmp_path):
    given(three, cart=(2, 1))
    path = tmp_path / "all.toml"
    path.write_text(toml(cart=(2, 2)), encoding="utf-8")
    assert applied(three, src=str(path))["blueprint"]["changes"] == ["%s: 2, with the minimum 2 of the blueprint" % CART]
    assert not applied(three, src=str(path))["changed"]
    assert "cannot be read" in refused(three, src=str(tmp_path / "none.toml")).message


def test_what_is_on_its_way_is_waited_for_and_counts_as_no_change(three):
    given(three, cart=(1, 1))
    three.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    three.wait(lambda: all(count(three, CART, n) == 3 for n in three.ids), "the count")
    result = applied(three, artifact=CART, instances=3)
    assert not result["changed"] and settled(three)


def test_unchanged_is_one_round_of_reads(three, monkeypatch):
    given(three, cart=(2, 2))
    asked = []
    original = session.Session.__init__

    def counting(self, *arguments, **options):
        original(self, *arguments, **options)
        exchange = self.client.probe
        self.client.probe = lambda endpoint, method, path, *more, **options: (asked.append((endpoint.url, method, path)), exchange(endpoint, method, path, *more, **options))[1]

    monkeypatch.setattr(session.Session, "__init__", counting)
    assert not applied(three, content=toml(cart=(2, 2)))["changed"]
    repeated = [path for url, method, path in asked if asked.count((url, method, path)) > 1]
    assert repeated == ["/api/config/overrides"] * 2  # the kept file, and the extra instances
    assert {method for _, method, _ in asked} == {"GET"}


# --- what is refused ---------------------------------------------------------------------------------------------------------


def test_all_that_is_wrong_with_the_input_at_once_and_nobody_is_asked():
    class Nobody:
        def endpoint_list(self, ids):
            return ["n1=http://127.0.0.1:1"]

    error = refused(Nobody(), id="shop", slices=[{"artifact": "x", "instances": 0, "min_available": None}])
    assert error.kind == "bad_input" and len(error.data["findings"]) == 3


def test_refusals_read_the_same_in_check_mode_and_touch_nothing(three):
    given(three, cart=(2, 1), shop=(3, 2))
    newer = {"artifact": "org.example:cart:2.0.0", "instances": 2, "min_available": 1}
    for options, code in (
        ({"artifact": CART, "instances": 5}, "unplaceable"), ({"artifact": SHOP, "instances": 1}, "below_minimum"), ({"artifact": "org.example:cart:2.0.0", "instances": 2}, "unknown_version"),
        ({"artifact": "org.example:none:1.0.0", "instances": 2}, "unknown_slice"), ({"id": OTHER, "slices": entries(cart=(1, 1))}, "owned"), ({"id": ID, "slices": entries(cart=(2, 1))}, "dropped"),
        ({"id": ID, "slices": entries(cart=(2, 1)), "prune": True}, "downtime"), ({"id": ID, "slices": [*entries(shop=(3, 2)), newer]}, "swap"),
    ):
        real, told = refused(three, **options), refused(three, check_mode=True, **options)
        assert real.kind == "refused" and [r["code"] for r in real.data["refusals"]] == [code] and real.message == told.message
        assert real.data["result"]["actions"] == []
    assert shown(three)[CART][0] == 2 and ids(three) == [ID]


def test_a_key_that_may_too_little_is_refused_before_anything_is_touched():
    """Scaling takes the role OPERATOR, whole blueprints take ADMIN (docs/product.md 7)."""
    keys = {"reading-key-000000": "VIEWER", "drain-key-00000000": "OPERATOR", "admin-key-00000000": "ADMIN"}
    with SimCluster(3, api_keys=keys) as cluster:
        cluster.key = "admin-key-00000000"
        cluster.start_all()
        scaling, another = {"artifact": CART, "instances": 3}, {"content": toml(cart=(2, 1), shop=(1, 1))}
        assert applied(cluster, api_key="admin-key-00000000", content=toml(cart=(2, 1)))["changed"]
        before = {n: node.store.entries.copy() for n, node in cluster.nodes.items()}
        for key, request, role in (
            ("reading-key-000000", scaling, "OPERATOR"), ("reading-key-000000", another, "ADMIN"), ("drain-key-00000000", another, "ADMIN"),
            ("drain-key-00000000", {"state": "absent", "id": ID}, "ADMIN"),
        ):
            for check_mode in (True, False):
                error = refused(cluster, api_key=key, check_mode=check_mode, **request)
                assert error.kind == "refused" and [r["code"] for r in error.data["refusals"]] == ["key"] and "the role %s: n" % role in error.message, error.message
        assert not applied(cluster, api_key="reading-key-000000", content=toml(cart=(2, 1)))["changed"]  # where nothing differs nothing is asked for
        assert {n: node.store.entries for n, node in cluster.nodes.items()} == before
        assert applied(cluster, api_key="drain-key-00000000", **scaling)["changed"]
        assert applied(cluster, api_key="drain-key-00000000", content=toml(cart=(2, 2)))["changed"] and count(cluster) == 2
        assert applied(cluster, api_key="admin-key-00000000", state="absent", id=ID)["changed"]


@pytest.mark.lengthy
def test_what_is_allowed_is_done(three):
    given(three, cart=(2, 1), shop=(3, 2))
    wide = applied(three, artifact=CART, instances=5, allow_unplaceable=True)
    assert wide["changed"] and len(wide["instances"][CART]) == 3 and any("increase slice capacity" in w for w in wide["remarks"])
    applied(three, artifact=CART, instances=2)
    two = "org.example:cart:2.0.0"
    swapped = applied(three, id=ID, slices=entries(shop=(3, 2)) + [{"artifact": two, "instances": 2, "min_available": 1}], allow_swap=True)
    assert swapped["changed"] and CART not in shown(three) and count(three, two) == 2
    pruned = applied(three, id=ID, slices=entries(shop=(3, 2)), prune=True, allow_downtime=True)
    assert [a["method"] for a in pruned["actions"]] == ["DELETE", "POST", "POST"] and list(shown(three)) == [SHOP] and settled(three)
    assert not applied(three, id=ID, slices=entries(shop=(3, 2)), prune=True)["changed"]


def test_an_artifact_that_cannot_be_resolved_is_said_by_the_member(three):
    for node in three.ids:
        three.set(node, missing_artifact="cart")
    error = refused(three, content=toml(cart=(2, 1)))
    assert error.kind == "write_failed" and "Artifact not found" in error.message and "aether_repositories: [builtin, local]" in error.message and ids(three) == []


def test_a_member_is_asked_as_well_and_what_it_says_is_a_refusal_in_check_mode_too(three, monkeypatch):
    monkeypatch.setattr(v1, "validate", lambda asker, endpoint, text: (["No room for %s." % text.split('"')[1]], ["It is big."]))
    for check_mode in (True, False):
        error = refused(three, check_mode=check_mode, content=toml(cart=(2, 1)))
        assert [r["code"] for r in error.data["refusals"]] == ["invalid"] and "No room for %s." % ID in error.message and "It is big." in error.data["result"]["remarks"] and ids(three) == []
    error = refused(three, content=toml(cart=(2, 1)), validate_only=True)
    assert error.kind == "bad_input" and error.data["findings"][0].endswith("No room for %s." % ID)


def test_the_members_own_word_on_a_blueprint_is_asked_without_a_write(three):
    asker = Client([Endpoint(three.endpoints["n1"])], allow_writes=False)
    assert v1.validate(asker, asker.endpoints[0], toml(cart=(2, 1))) == ([], [])
    assert "minAvailable must be" in v1.validate(asker, asker.endpoints[0], toml(cart=(2, 3)))[0][0]
    asker.close()


def test_check_mode_says_what_only_the_attempt_will_tell(three):
    plan = applied(three, check_mode=True, content=toml(cart=(2, 1)))
    assert len(plan["remarks"]) == 1 and "The JAR of %s is neither on the hosts" % CART in plan["msg"]
    assert applied(three, content=toml(cart=(2, 1)))["remarks"] == []


def test_it_is_true_for_as_long_as_asked(three):
    given(three, cart=(1, 1))
    done = applied(three, artifact=CART, instances=2, stable_for=0.5)
    assert done["waited"]["seconds"] >= done["true_after"] + 0.45


def test_validating_sends_nothing(three):
    assert not applied(three, content=toml(cart=(9, 1)), validate_only=True, check_mode=True)["changed"] and ids(three) == []
    assert "are valid" in applied(three, artifact=CART, instances=9, validate_only=True)["msg"]


def test_nothing_is_written_while_a_node_starts_or_without_a_majority(own):
    given(own, cart=(2, 1))
    own.stop("n3")
    own.start("n3", never_ready=True)
    own.wait(lambda: own.request("GET", "n3", "/health/ready")[0] == 503, "n3 to start")
    error = refused(own, artifact=CART, instances=1)
    assert [r["code"] for r in error.data["refusals"]] == ["starting"] and "allow_starting: true" in error.message and count(own) == 2
    own.kill("n3")
    own.kill("n2")
    assert refused(own, artifact=CART, instances=1).kind in ("refused", "no_member_answers")


# --- what goes wrong -----------------------------------------------------------------------------------------------------------


def test_what_is_rejected_is_deleted_when_the_deadline_is_short_and_when_the_answer_was_an_error(three):
    for node in three.ids:
        three.set(node, reject_blueprint=True)
    assert refused(three, content=toml(cart=(2, 1)), timeout=0.1).kind == "rejected" and ids(three) == []
    for node in three.ids:
        three.set(node, error_but_applied=True)
    error = refused(three, content=toml(cart=(2, 1)))
    assert error.kind == "rejected" and len([a for a in error.data["result"]["actions"] if a["path"] == "/api/blueprint"]) == 1 and ids(three) == []


@pytest.mark.lengthy
def test_a_slow_cluster_has_rejected_nothing(three, monkeypatch):
    """Its members show the blueprint only after the deadline."""
    ends = time.monotonic() + 1.5
    monkeypatch.setattr(follow, "NOT_TAKEN_AFTER", 5.0)
    monkeypatch.setattr(follow, "shows", lambda *_asked: time.monotonic() > ends)
    monkeypatch.setattr(executor, "lacking", lambda *_asked: [] if time.monotonic() > ends else ["late"])
    assert applied(three, content=toml(cart=(2, 1)), timeout=0.1)["changed"] and ids(three) == [ID]


def test_a_member_that_falls_behind_is_waited_for_and_then_named(three, monkeypatch):
    original = executor.Executor._post

    def behind(run, wanted):
        original(run, wanted)
        monkeypatch.setattr(Look, "reliable_ids", ("n1", "n2"))

    monkeypatch.setattr(executor.Executor, "_post", behind)
    done = applied(three, content=toml(cart=(2, 1)))
    assert "n3 is out of sync now" in done["msg"] and done["waited"]["seconds"] > 0.3


def test_a_slice_that_another_blueprint_takes_at_the_same_moment(three, monkeypatch):
    original = executor.Executor._post

    def late(run, wanted):
        # The other controller is faster, after this one has looked.
        given(three, cart=(1, 1))
        original(run, wanted)

    monkeypatch.setattr(executor.Executor, "_post", late)
    error = refused(three, content=toml(OTHER, cart=(2, 1), shop=(1, 1)))
    assert error.kind == "overruled" and "another blueprint with this slice" in error.message and error.data["artifact"] == CART


@pytest.mark.lengthy
def test_what_is_rejected_of_a_blueprint_that_was_there_puts_the_old_one_back(three):
    given(three, cart=(2, 1))
    three.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    three.wait(lambda: count(three) == 3 and settled(three), "the count")
    stop = threading.Event()

    def relent():
        # Rejects the change and takes what is put back.
        while not stop.is_set() and len(three.get("n1", "/api/blueprint/" + ID)["slices"]) < 2:
            time.sleep(0.01)
        time.sleep(0.1)  # the change is sent twice
        for node in three.ids:
            three.set(node, reject_blueprint=False)

    for node in three.ids:
        three.set(node, reject_blueprint=True)
    helper = threading.Thread(target=relent, daemon=True)
    helper.start()
    error = refused(three, content=toml(cart=(2, 1), shop=(1, 1)))
    stop.set()
    helper.join(5)
    assert error.kind == "rejected" and error.data["rolled_back"] and count(three) == 3 and len(three.get("n1", "/api/blueprint/" + ID)["slices"]) == 1


@pytest.mark.parametrize("back", [False, True])
def test_a_failed_instance_ends_the_wait_with_its_reason(three, back):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, slice_fail="cart")
    start = time.monotonic()
    error = refused(three, artifact=CART, instances=3, rollback_on_failure=back)
    assert error.kind == "failed" and "Slice activation failed" in error.message and time.monotonic() - start < 5
    assert count(three) == (2 if back else 3) and error.data.get("rolled_back", False) is back
    if back:
        assert settled(three) and "Restored" in error.message


@pytest.mark.lengthy
def test_a_blueprint_that_was_deleted_to_be_applied_again_is_put_back_when_that_fails(three):
    given(three, cart=(2, 1), shop=(1, 1))
    for node in three.ids:
        three.set(node, missing_artifact="pay")
    error = refused(three, id=ID, slices=entries(cart=(2, 1), pay=(1, 1)), prune=True, allow_downtime=True)
    assert error.kind == "write_failed" and error.data["rolled_back"] and {a: c for a, (c, _) in shown(three).items()} == {CART: 2, SHOP: 1} and settled(three)


def test_an_instance_that_had_failed_before_does_not_end_the_change_that_mends_it(three):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, slice_fail="cart")
    three.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    three.wait(lambda: any(e["type"] == "DEPLOYMENT_FAILED" and CART in e["summary"] for e in three.get("n1", "/api/events")[-2:]), "a failed instance")
    done = applied(three, artifact=CART, instances=2)
    assert done["changed"] and settled(three) and len(done["instances"][CART]) == 2


@pytest.mark.lengthy
@pytest.mark.parametrize("downtime", [False, True])
def test_a_slice_that_was_added_and_does_not_start_goes_only_with_downtime_and_is_named_without(three, downtime):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, **({"slice_retry": "shop"} if downtime else {"slice_delay": 500}))
    error = refused(three, content=toml(cart=(2, 1), shop=(1, 1)), rollback_on_failure=True, allow_downtime=downtime, timeout=0.5)
    assert error.kind == "not_settled" and error.data["rolled_back"] is downtime and count(three) == 2 and len(three.get("n1", "/api/blueprint/" + ID)["slices"]) == 1
    assert (SHOP in shown(three)) is not downtime and ("%s still runs, without a blueprint" % SHOP in error.message) is not downtime


@pytest.mark.lengthy
def test_a_slice_that_cannot_start_does_not_cost_the_others_of_its_blueprint(three):
    """The blueprint is applied twice, so the product removes none of them."""
    given(three, cart=(2, 1))
    applied(three, artifact=CART, instances=3)
    for node in three.ids:
        three.set(node, slice_fail="shop")
    error = refused(three, content=toml(cart=(2, 1), shop=(1, 1)))
    assert error.kind == "failed" and error.data["rolled_back"] and count(three) == 3 and settled(three) and list(shown(three)) == [CART]
    assert "%s on n" % SHOP.split(":")[1] in error.message and "IllegalStateException: Slice activation failed" in error.message
    assert "has removed" not in error.message and "Restored" in error.message


def test_the_whole_file_comes_back_when_only_the_cluster_has_it(three):
    whole = toml(cart=(2, 1)) + '\n[security]\nmode = "open"\n'
    applied(three, content=whole)
    for node in three.ids:
        three.set(node, slice_fail="cart:2")
    refused(three, content=toml(cart=(2, 1)).replace("cart:1", "cart:2"), allow_swap=True)
    kept = [json.loads(v) for v in three.get("n1", "/api/config/overrides").values() if "security" in v]
    assert kept == [whole] and list(shown(three)) == [CART] and settled(three)


@pytest.mark.lengthy
def test_what_is_not_about_slices_is_changed_too(three):
    given(three, cart=(2, 1))
    whole = toml(cart=(2, 1)) + '\n[deployment]\nstrategy = "canary"\n'
    assert "other settings than slices" in applied(three, content=whole)["msg"]
    assert not applied(three, content=whole)["changed"]
    assert applied(three, content=whole.replace("canary", "rolling"))["changed"]
    assert applied(three, content=toml(cart=(2, 1)))["changed"]
    assert not applied(three, content=toml(cart=(2, 1)))["changed"]


def test_check_mode_shows_a_deletion(three):
    given(three, cart=(2, 1))
    result = applied(three, content=toml(cart=(2, 1)), state="absent", check_mode=True)
    assert result["blueprint"]["state"] == "absent" and result["diff"]["after"] == {"slices": []}


@pytest.mark.lengthy
def test_a_version_that_fails_gives_way_also_if_the_product_leaves_it_there(three):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, slice_fail="cart:2", slice_stays=True)
    two = [{"artifact": "org.example:cart:2.0.0", "instances": 2, "min_available": 1}]
    error = refused(three, id=ID, slices=two, allow_swap=True)
    assert error.data["rolled_back"] and not error.data["removed"]
    assert list(shown(three)) == [CART] and settled(three)


def test_a_new_blueprint_that_fails_is_taken_back(three):
    for node in three.ids:
        three.set(node, slice_fail="cart")
    error = refused(three, content=toml(cart=(1, 1), shop=(1, 1)), rollback_on_failure=True)
    assert error.kind == "failed" and error.data["rolled_back"] and ids(three) == []


@pytest.mark.lengthy
def test_a_version_that_ran_before_starts_on_every_member(three):
    given(three, cart=(3, 1))
    for node in three.ids:
        three.set(node, phantoms=1)
    applied(three, id=ID, state="absent")
    applied(three, content=toml(cart=(3, 1)))
    assert all(three.get(node, "/api/node/slices").get("slices") for node in three.ids)


@pytest.mark.lengthy
def test_a_former_instance_that_is_only_shown_is_started_again(three):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, slice_fail="cart:2", phantoms=1)
    error = refused(three, content=toml(cart=(2, 1)).replace("cart:1", "cart:2"), allow_swap=True)
    assert error.data["rolled_back"], error.message
    running = [node for node in three.ids if three.get(node, "/api/node/slices").get("slices")]
    assert running == sorted(shown(three)[CART][1]) and len(running) == 2


@pytest.mark.lengthy
def test_a_new_version_stays_beside_an_old_entry_of_the_former_one(own):
    given(own, cart=(3, 1))
    for node in own.ids:
        own.set(node, phantoms=1)
    applied(own, content=toml(cart=(3, 1)).replace("cart:1", "cart:2"), allow_swap=True)
    assert list(shown(own)[CART][1].values()) == ["ACTIVE"]
    assert list(shown(own)["org.example:cart:2.0.0"][1].values()) == ["ACTIVE"] * 3


@pytest.mark.lengthy
def test_a_slow_instance_is_named_at_the_deadline(three):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, slice_delay=500)
    error = refused(three, artifact=CART, instances=3, timeout=0.5)
    assert error.kind == "not_settled" and "is ACTIVATING" in error.message and error.data["left"]


@pytest.mark.lengthy
def test_slices_that_stay_when_their_blueprint_is_deleted_end_with_what_may_help(three, monkeypatch):
    given(three, cart=(2, 1))
    monkeypatch.setattr(rollback, "RESTORED_WITHIN", 0.2)
    monkeypatch.setattr(executor, "lacking", lambda look, plan: ["%s is still there" % CART])
    error = refused(three, id=ID, state="absent", timeout=0.2)
    assert error.kind == "not_settled" and "autoscaler" in error.message and "rolled_back" not in error.data
    given(three, cart=(2, 1))
    error = refused(three, id=ID, slices=entries(shop=(1, 1)), prune=True, allow_downtime=True, timeout=0.2)
    assert error.kind == "not_settled" and "autoscaler" in error.message and error.data["rolled_back"] is False and count(three) == 2


@pytest.mark.lengthy
def test_an_error_that_was_applied_is_no_error_and_is_not_sent_twice(three):
    given(three, cart=(2, 1))
    for node in three.ids:
        three.set(node, error_but_applied=True)
    done = applied(three, artifact=CART, instances=3)
    assert done["changed"] and len(done["actions"]) == 1 and count(three) == 3 and settled(three)
    assert applied(three, content=toml(cart=(1, 1)))["changed"] and count(three) == 1


@pytest.mark.lengthy
@pytest.mark.parametrize("wanted,change", [((2, 2), "the minimum 2"), ((3, 1), "3, with")])
def test_a_write_that_was_refused_is_not_taken_for_one_that_took_effect(three, monkeypatch, wanted, change):
    """Neither a minimum nor the count that is kept shows in the wanted counts, which are as they should be."""
    given(three, cart=(2, 1))
    if wanted[0] == 3:
        applied(three, artifact=CART, instances=3)
    kept = three.get("n1", "/api/blueprint/" + ID)

    async def no(self, changes, timeout=None):
        raise Failure("Promise timed out after 10000ms")

    with monkeypatch.context() as patch:
        patch.setattr(Api, "write", no)
        error = refused(three, content=toml(cart=wanted))
    assert error.kind == "write_failed" and "Promise timed out" in error.message and three.get("n1", "/api/blueprint/" + ID) == kept
    assert change in "".join(applied(three, content=toml(cart=wanted))["blueprint"]["changes"])


def test_a_lost_answer_to_a_blueprint_is_read_again(three):
    for node in three.ids:
        three.set(node, hang_writes="after")
    done = applied(three, content=toml(cart=(2, 1)), read_timeout=0.3)
    assert done["changed"] and [a["path"] for a in done["actions"]] == ["/api/blueprint", "/api/config"] and settled(three) and count(three) == 2
    gone = applied(three, id=ID, state="absent", read_timeout=0.3)
    assert [a["method"] for a in gone["actions"]] == ["DELETE", "DELETE"] and ids(three) == [] and shown(three) == {}


def test_a_member_that_never_answers_a_write_is_passed_over(three):
    given(three, cart=(2, 1))
    three.set("n1", hang_writes="before")
    done = applied(three, artifact=CART, instances=3, read_timeout=0.3)
    assert [a["node"] for a in done["actions"]][0] == "n1" and len(done["actions"]) == 2 and count(three, CART, "n2") == 3


@pytest.mark.lengthy
def test_somebody_else_who_changes_the_count_is_reported_and_not_fought(three):
    given(three, cart=(1, 1))
    for node in three.ids:
        three.set(node, slice_delay=30)

    def autoscaler():
        three.wait(lambda: count(three) == 2, "ours")
        time.sleep(0.2)
        three.post("n2", "/api/scale", {"artifact": CART, "instances": 3})

    helper = threading.Thread(target=autoscaler, daemon=True)
    helper.start()
    error = refused(three, artifact=CART, instances=2, rollback_on_failure=True)
    helper.join(5)
    assert error.kind == "overruled" and "something else" in error.message and error.data["shown"] == 3 and count(three) == 3


@pytest.mark.lengthy
def test_a_node_that_dies_meanwhile_is_not_counted_by_what_others_still_show(own):
    given(own, cart=(2, 1))
    for node in own.ids:
        own.set(node, slice_delay=25)
    victim = next(n for n in ("n2", "n3") if n in shown(own)[CART][1])

    def die():
        own.wait(lambda: count(own) == 3, "the write")
        own.kill(victim)

    helper = threading.Thread(target=die, daemon=True)
    helper.start()
    error = refused(own, artifact=CART, instances=3, timeout=1.5)
    helper.join(5)
    assert error.kind == "not_settled" and "active" in error.message


@pytest.mark.lengthy
def test_the_leader_goes_between_request_and_answer(own):
    given(own, cart=(1, 1))
    own.set("n1", hang_writes="after")

    def die():
        own.wait(lambda: count(own, CART, "n2") == 2, "the write")
        own.kill("n1")

    helper = threading.Thread(target=die, daemon=True)
    helper.start()
    done = applied(own, artifact=CART, instances=2, timeout=10)
    helper.join(5)
    assert done["changed"] and done["cluster"]["leader"] == "n2" and set(done["instances"][CART]) == {"n2", "n3"}


def test_a_text_that_means_not_found_is_absence_and_another_is_trouble(three):
    given(three, cart=(1, 1))
    asker = Client([Endpoint(three.endpoints["n1"])])
    assert v1.blueprint(asker, asker.endpoints[0], OTHER) is None and v1.stored(asker, asker.endpoints[0], CART) is None
    assert v1.blueprint(asker, asker.endpoints[0], ID)["id"] == ID
    with pytest.raises(EndpointTrouble) as caught:
        known(asker, asker.endpoints[0], "/api/cluster/config", "Blueprint not found")
    assert "No cluster configuration" in caught.value.trouble.text
    asker.close()


# --- the runbook's API ------------------------------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def runbook():
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        yield cluster


CLI = str(Path(__file__).resolve().parents[4] / "sandbox" / "node" / "aether-cli")


@pytest.mark.lengthy
def test_the_runbooks_program_scales_up_and_down(runbook):
    def active():
        return sorted(s["nodeId"] for s in runbook.get("n1", "/slices") if s["artifact"] == CART and s["state"] == "ACTIVE")

    plan = applied(runbook, check_mode=True, artifact=CART, instances=3, cli=CLI)
    assert plan["changed"] and plan["actions"][0]["method"] == "CLI" and active() == []
    done = applied(runbook, artifact=CART, instances=3, cli=CLI)
    assert done["changed"] and done["actions"][0]["path"] == "blueprint update %s --instances=3" % CART and len(active()) == 3 and done["diff"] == plan["diff"]
    assert not applied(runbook, artifact=CART, instances=3, cli=CLI)["changed"]
    assert applied(runbook, artifact=CART, instances=2, cli=CLI)["changed"] and len(active()) == 2
    assert [r["code"] for r in refused(runbook, artifact=CART, instances=4, cli=CLI).data["refusals"]] == ["unplaceable"]
    two = "org.example:cart:2.0.0"
    assert [r["code"] for r in refused(runbook, artifact=two, instances=1, cli=CLI).data["refusals"]] == ["swap"]
    plan = applied(runbook, check_mode=True, artifact=two, instances=1, cli=CLI, allow_swap=True)
    swapped = applied(runbook, artifact=two, instances=1, cli=CLI, allow_swap=True)
    assert swapped["diff"] == plan["diff"] and plan["diff"]["before"] == {"slices": [{"artifact": CART, "instances": 2}]}
    assert plan["diff"]["after"] == {"slices": [{"artifact": two, "instances": 1}]}
    assert active() == [] and not applied(runbook, artifact=two, instances=1, cli=CLI)["changed"]
    for node in runbook.ids:
        runbook.set(node, slice_fail="cart:1")
    error = refused(runbook, artifact=CART, instances=2, cli=CLI, allow_swap=True, rollback_on_failure=True, timeout=0.5)
    assert error.kind == "not_settled" and "is FAILED" in error.message and error.data["rolled_back"] is True and {s["artifact"] for s in runbook.get("n1", "/slices")} == {two}
    assert refused(runbook, content=toml(cart=(1, 1)), cli=CLI).kind == "cannot"


@pytest.mark.lengthy
def test_a_program_that_is_missing_says_no_or_does_nothing(runbook, tmp_path):
    assert "cannot be started" in refused(runbook, artifact=SHOP, instances=1, cli=str(tmp_path / "none")).message
    for name, body, kind, part in (("no", 'echo "Error: not today"', "write_failed", "not today"), ("idle", 'printf "%s\\n" "$@" > "$0.seen"', "not_settled", "0 of 1 active")):
        fake = tmp_path / name
        fake.write_text("#!/bin/sh\n%s\n" % body, encoding="utf-8")
        fake.chmod(fake.stat().st_mode | stat.S_IXUSR)
        error = refused(runbook, artifact=SHOP, instances=1, cli=str(fake), timeout=0.3)
        assert error.kind == kind and part in error.message
    seen = (tmp_path / "idle.seen").read_text(encoding="utf-8").splitlines()
    assert seen[0] == "--host" and seen[1].startswith("127.0.0.1:") and seen[2:] == ["-c", "blueprint update %s --instances=1" % SHOP]


def program(folder, *lines):
    path = folder / "aether-cli"
    path.write_text("#!/bin/sh\n%s\n" % "\n".join(lines), encoding="utf-8")
    path.chmod(path.stat().st_mode | stat.S_IXUSR)
    return str(path)


@pytest.mark.lengthy
def test_an_error_of_the_program_that_was_applied_is_no_error_and_is_not_repeated(runbook, tmp_path, monkeypatch):
    name = "org.example:late:1.0.0"
    monkeypatch.setattr(runbook_program, "SHOWS_AFTER", 300.0)
    late = program(tmp_path, "echo x >> %s/calls" % tmp_path, "(sleep 0.2; %s %s \"$@\" >/dev/null 2>&1) &" % (sys.executable, CLI), 'echo "Error: Promise timed out after 10000ms"', "exit 1")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE):  # the clock waits for a child, but not for a grandchild
        done = applied(runbook, artifact=name, instances=2, cli=late)
    assert done["changed"] and sorted(done["instances"][name].values()) == ["ACTIVE"] * 2 and (tmp_path / "calls").read_text(encoding="utf-8") == "x\n"


def test_what_the_runbooks_api_rejects_without_a_word_is_named_at_the_deadline(runbook):
    for node in runbook.ids:
        runbook.set(node, reject_blueprint=True)
    error = refused(runbook, artifact="org.example:never:1.0.0", instances=2, cli=CLI, timeout=0.5)
    for node in runbook.ids:
        runbook.set(node, reject_blueprint=False)
    assert error.kind == "not_settled" and "0 of 2 active" in error.message and "The program said: org.example:never:1.0.0 is to have 2 instances." in error.message


# --- as a module, and the examples of the documentation ----------------------------------------------------------------------------------


@pytest.mark.lengthy
def test_a_module_that_is_sent_to_a_host_does_the_same(three, tmp_path):
    """Ansible packs it with all that it imports."""
    options = {"content": toml(cart=(2, 1)), "endpoints": three.endpoint_list(), "stable_for": 0.1, "timeout": 10}
    play = [{"hosts": "localhost", "gather_facts": False, "tasks": [{"pragmatica.aether.aether_blueprint": options, "async": 60, "poll": 1}]}]
    (tmp_path / "play.json").write_text(json.dumps(play), encoding="utf-8")
    variables = {"ansible_python_interpreter": sys.executable}
    command = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "localhost,", "-c", "local", "-e", json.dumps(variables), "play.json"]
    done = subprocess.run(command, cwd=tmp_path, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert "changed: [localhost]" in done.stdout, done.stdout + done.stderr
    assert count(three) == 2 and settled(three)


ROOT = Path(__file__).resolve().parents[5]


def examples():
    """(module, options) of each."""
    for name in ("aether_artifact", "aether_blueprint", "aether_info"):
        source = (ROOT / "plugins" / "modules" / (name + ".py")).read_text(encoding="utf-8")
        for task in yaml.safe_load(source.split('EXAMPLES = r"""')[1].split('"""')[0]):
            if "pragmatica.aether." + name in task:
                yield name, task["pragmatica.aether." + name] or {}


def answer(cluster, name, options, check_mode=False):
    """What a task with these options returns, on the controller."""
    quick = {"stable_for": 0.1} if name == "aether_blueprint" else {}
    task = SimpleNamespace(
        action="pragmatica.aether." + name, args=dict(quick, endpoints=cluster.endpoint_list(), **options), async_val=0, check_mode=check_mode,
        environment=[], delegate_to=None, run_once=False,
    )
    connection = SimpleNamespace(transport="local", _shell=SimpleNamespace(tmpdir="/nowhere", env_prefix=lambda **_more: ""))
    return ActionModule(task, connection, None, None, Templar(loader=DataLoader())).run(task_vars={})


@pytest.mark.lengthy
def test_every_example_changes_nothing_in_check_mode_nor_the_second_time(own, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("shop.toml").write_text(toml("org.example:shop:1.0.0", cart=(2, 1)), encoding="utf-8")
    with zipfile.ZipFile("my-slice-1.0.0.jar", "w") as archive:
        archive.writestr("text", "a slice")
    own.request("POST", "n1", "/api/blueprint", toml("org.example:old:1.0.0", legacy=(1, 1)))
    own.wait(lambda: settled(own) and shown(own), "what the last example takes away")
    written, changed = [], []

    async def write(self, changes, timeout=None):
        written.append(changes)
        raise AssertionError("a write in check mode")

    for name, options in examples():
        with monkeypatch.context() as patch:
            patch.setattr(Api, "write", write)
            plan = answer(own, name, options, check_mode=True)
        done = answer(own, name, options)
        assert not done.get("failed"), done["msg"]
        assert done["changed"] == plan["changed"]
        assert not answer(own, name, options)["changed"]
        changed.append(done["changed"])
    assert written == []
    # The fifth of a blueprint only checks it, and aether_info never changes anything.
    assert changed == [True, True, True, True, True, False, True, False, False, False]
