# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state of a cluster: whose word about it counts, what of it cannot be given back, how it lies on disk, and what differs from it later."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import stat
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import read_hosts
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import agreement, blueprint_files, difference, restart_journal, saved, state, stored
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.settings import DEFAULT_THRESHOLDS
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import blueprint
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state as operation
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state_info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state.gathered import losses
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import Kept, Part, State
from support.hosts import disks
from support.clusters.fakes import host, run
from hypothesis import given
from hypothesis import strategies as st
from simnode.testing import SimCluster

pytestmark = pytest.mark.usefixtures("quick_retries")

CART, RELIC, SHOP, OLD = "org.example:cart:1.0.0", "org.example:relic:1.0.0", "org.example:shop:1.0.0", "org.example:old:1.0.0"
GREETER, APP = "com.example:greeter:1.0.0", "com.example:app:1.0.0"
TOML = 'id = "%s"\n[[slices]]\nartifact = "%s"\ninstances = %d\nminAvailable = %d\n'
NODE = '[app-http]\nenabled = false\n[cluster]\nenvironment = "local"\nnodes = 3\ntls = false\n[slice]\nrepositories = ["local", "builtin"]\n'
WHOLE = State(
    (Kept(SHOP, (Part(CART, 2, 1),)),), {CART: 3}, dict(DEFAULT_THRESHOLDS, **{"cpu.usage": (0.6, 0.9)}), {"org.example": "DEBUG"}, {"my.key": None}, {CART: ("aa", 1)},
)
EMPTY = State((), {}, dict(DEFAULT_THRESHOLDS))


# --- whose word counts ---------------------------------------------------------------------------------------------------


def test_the_largest_group_counts_and_the_others_are_named():
    old = replace(WHOLE, counts={CART: 2})
    found = agreement.agreement({"n1": old, "n2": WHOLE, "n3": WHOLE, "n4": EMPTY, "n5": EMPTY}, DEFAULT_THRESHOLDS)
    assert (found.state, found.members, found.tied) == (WHOLE, ("n2", "n3"), ())
    assert found.others == [{"members": ["n1"], "difference": ["instances of %s: 2, not 3" % CART]}, {"members": ["n4", "n5"], "difference": ["nothing at all"]}]


def test_a_tie_is_told_and_is_broken_by_the_operator_alone():
    old = replace(WHOLE, counts={CART: 2})
    assert agreement.agreement({"n1": old, "n2": WHOLE}, DEFAULT_THRESHOLDS).tied == ("n2",)
    chosen = agreement.agreement({"n1": old, "n2": WHOLE}, DEFAULT_THRESHOLDS, "n2")
    assert (chosen.state, chosen.tied) == (WHOLE, ())


def test_whoever_hides_its_counts_belongs_to_those_that_show_the_rest_alike():
    hiding = replace(WHOLE, counts=None, blueprints=(Kept(SHOP, (Part(CART, 2),)),))
    found = agreement.agreement({"n1": hiding, "n2": WHOLE}, DEFAULT_THRESHOLDS)
    assert (found.state, found.members, found.others) == (WHOLE, ("n1", "n2"), [])
    assert agreement.agreement({"n1": hiding}, DEFAULT_THRESHOLDS).state.counts is None
    assert agreement.agreement({"n1": EMPTY}, DEFAULT_THRESHOLDS).state == EMPTY


# --- what is lost --------------------------------------------------------------------------------------------------------


def test_what_the_api_does_not_give_back_is_named_until_it_is_supplied():
    assert [r.code for r in losses(WHOLE)] == ["override", "blueprint"]
    assert not list(losses(WHOLE, [SHOP], ["my.key"]))
    hidden = replace(WHOLE, counts=None)
    orphan = replace(WHOLE, counts={CART: 2, RELIC: 1})
    asleep = replace(WHOLE, counts={})
    for seen, code, name in ((hidden, "counts", "how many"), (orphan, "orphan", RELIC), (asleep, "dormant", SHOP)):
        (loss,) = losses(seen, [SHOP], ["my.key"])
        assert loss.code == code and name in loss.sentence
    (loss,) = losses(WHOLE, [SHOP], ["my.key"], {CART: "n1: broken."})
    assert loss.code == "artifact" and "n1: broken." in loss.sentence
    assert [r.code for r in losses(EMPTY, is_hidden=True)] == ["nothing"] and not list(losses(EMPTY))


# --- what differs --------------------------------------------------------------------------------------------------------


def steps(now, was=WHOLE):
    found = difference.difference(was, now, DEFAULT_THRESHOLDS)
    return [(s.kind, s.name) for s in found.missing], [s.why for s in found.newer]


def test_an_empty_cluster_needs_all_of_it_in_an_order_that_works():
    assert steps(EMPTY) == ([("artifact", CART), ("threshold", "cpu.usage"), ("level", "org.example"), ("override", "my.key"), ("blueprint", SHOP), ("count", CART)], [])
    assert steps(WHOLE) == ([], [])


def test_one_that_is_half_put_back_needs_the_rest_and_a_newer_one_is_told():
    assert steps(replace(WHOLE, counts={CART: 2})) == ([("count", CART)], [])
    for now, words in (
        (replace(WHOLE, counts={CART: 5}), "instances of %s: 5, not 3" % CART),
        (replace(WHOLE, blueprints=(Kept(SHOP, (Part(CART, 4, 1),)),)), "blueprint %s: %s 4 (at least 1), not %s 2 (at least 1)" % (SHOP, CART, CART)),
        (replace(WHOLE, blueprints=WHOLE.blueprints + (Kept(OLD, (Part(RELIC, 1, 1),)),)), "blueprint %s: %s 1 (at least 1), not none" % (OLD, RELIC)),
        (replace(WHOLE, thresholds=dict(DEFAULT_THRESHOLDS, **{"cpu.usage": (0.5, 0.8)})), "threshold cpu.usage: 0.5/0.8, not 0.6/0.9"),
        (replace(WHOLE, levels={"org.example": "INFO"}), "logging level org.example: INFO, not DEBUG"),
        (replace(WHOLE, artifacts={CART: ("bb", 1)}), "artifact %s: sha1 bb, not sha1 aa" % CART),
    ):
        assert steps(now) == ([], [words])


def test_a_default_threshold_that_was_deleted_is_deleted_again():
    without = replace(EMPTY, thresholds={"heap.usage": DEFAULT_THRESHOLDS["heap.usage"]})
    assert steps(EMPTY, without) == ([("threshold", "cpu.usage")], [])


NAMES = st.sampled_from([SHOP, OLD])
ANY = st.builds(
    State,
    st.lists(st.builds(Kept, NAMES, st.just((Part(CART, 2, 1),))), max_size=2, unique_by=lambda b: b.id).map(lambda found: tuple(sorted(found, key=lambda b: b.id))),
    st.one_of(st.none(), st.dictionaries(st.sampled_from([CART, RELIC]), st.integers(1, 5))),
    st.dictionaries(st.sampled_from(["cpu.usage", "heap.usage", "x"]), st.tuples(st.just(0.5), st.just(0.9))),
    st.dictionaries(st.sampled_from(["a", "b"]), st.sampled_from(["INFO", "DEBUG"])),
    st.dictionaries(st.sampled_from(["k", "l"]), st.none()),
    st.dictionaries(st.sampled_from([CART]), st.tuples(st.sampled_from(["aa", "bb"]), st.just(1))),
)


@given(ANY, ANY)
def test_nothing_differs_from_itself_and_every_difference_is_put_back_or_told(one, other):
    assert difference.difference(one, one, DEFAULT_THRESHOLDS).sentences() == []
    assert state.from_data(json.loads(json.dumps(state.as_data(one)))) == one
    found = difference.difference(one, other, DEFAULT_THRESHOLDS)
    assert len({(s.kind, s.name) for s in found.steps()}) == len(found.steps())
    # JARs and counts that the other one has more go with the blueprints that name them.
    assert found.sentences() or replace(one, counts={}, artifacts={}) == replace(other, counts={}, artifacts={})


# --- on disk ---------------------------------------------------------------------------------------------------------------

ABOUT = {"cluster": "aether", "at": "2026-11-29T00:00:00Z", "api": "v1", "ids": ["n1"], "endpoints": ["http://n1"], "members": ["n1"], "left_out": [], "others": []}


def written(path):
    whole = replace(WHOLE, artifacts={CART: (hashlib.sha1(b"jar").hexdigest(), 3)})
    with saved.writing(str(path)) as folder:
        stored.write(str(saved.jar_in(folder, CART)), b"jar")
        saved.finish(folder, ABOUT, whole, {SHOP: blueprint_files.text_of(WHOLE.blueprints[0])})
    return path


def test_a_directory_is_read_back_whole_and_is_the_owners_alone(tmp_path):
    found = saved.read(str(written(tmp_path / "one")))
    assert found.state.counts == {CART: 3} and "minAvailable = 1" in found.text(SHOP)
    assert stat.S_IMODE((tmp_path / "one").stat().st_mode) == 0o700
    assert {stat.S_IMODE(p.stat().st_mode) for p in (tmp_path / "one").rglob("*") if p.is_file()} == {0o600}
    assert not (tmp_path / "one.part").exists()


@pytest.mark.parametrize("damage", ["manifest.json", "state.json", "blueprints/org.example_shop_1.0.0.toml", "artifacts/org.example_cart_1.0.0.jar"])
def test_a_directory_that_lacks_a_file_or_has_another_one_is_no_state(tmp_path, damage):
    for spoil in (Path.unlink, lambda p: p.write_bytes(p.read_bytes()[:-1] + b"?")):
        path = written(tmp_path / "one")
        spoil(path / damage)
        with pytest.raises(AetherError) as caught:
            saved.read(str(path))
        assert caught.value.kind == "incomplete" and "Nothing was restored" in caught.value.message
        shutil.rmtree(path)


def copy_around_each_call(monkeypatch, folder, copies):
    """Copy the folder before and after each call that leaves something on disk, as a SIGKILL then would leave it."""
    copying = []

    def copy():
        if not copying:
            copying.append(True)
            shutil.copytree(folder, copies / str(len(os.listdir(copies))))
            copying.clear()

    def watched(real):
        def call(*arguments, **options):
            copy()
            done = real(*arguments, **options)
            copy()
            return done

        return call

    for name in ("mkdir", "open", "fsync", "rename", "replace"):
        monkeypatch.setattr(os, name, watched(getattr(os, name)))


def test_killed_at_any_step_there_is_a_whole_state_or_none(tmp_path):
    folder, copies = tmp_path / "states", tmp_path / "copies"
    folder.mkdir()
    copies.mkdir()
    with pytest.MonkeyPatch.context() as patch:
        copy_around_each_call(patch, folder, copies)
        written(folder / "one")
    left = set()
    for copy in copies.iterdir():
        left.add(tuple(os.listdir(copy)))
        if (copy / "one").exists():
            assert saved.read(str(copy / "one")).state.counts == {CART: 3}
        else:
            assert [e["complete"] for e in saved.listing(str(copy))] in ([], [False])
    assert left == {(), ("one.part",), ("one",)}


def test_a_state_goes_to_another_controller_in_one_file(tmp_path):
    path, other = str(written(tmp_path / "one")), str(tmp_path / "container" / "one")
    assert saved.pack(path, str(tmp_path)) == str(tmp_path / "state.zip")
    assert stat.S_IMODE((tmp_path / "state.zip").stat().st_mode) == 0o600
    saved.unpack(tmp_path / "state.zip", other)
    found = saved.read(other)
    assert found.state == saved.read(path).state and found.text(SHOP) == saved.read(path).text(SHOP)
    assert stat.S_IMODE(os.stat(other).st_mode) == 0o700
    with pytest.raises(AetherError) as caught:
        saved.unpack(Path(__file__), other + "-2")
    assert caught.value.kind == "incomplete" and os.listdir(tmp_path / "container") == ["one"]


def shown(**names):
    """What five hosts know of a full restart; None for one that was not reached."""
    return read_hosts({"host": h, "seen": {} if names.get(h, "") is None else {"full_restart": names.get(h, ""), "peers": ["n1"]}} for h in ("n1", "n2", "n3", "n4", "n5"))


def test_the_hosts_tell_of_an_interrupted_full_restart():
    new, old = "aether-20261129T024500Z", "aether-20261101T000000Z"
    assert restart_journal.interrupted([]) is None and restart_journal.interrupted(shown()) is None
    assert restart_journal.interrupted(shown(n1=new, n2=new)) is None, "three run on with the state"
    assert restart_journal.interrupted(shown(n2=new, n3=new, n4=new)) == (new, "n2")
    assert restart_journal.interrupted(shown(n1=old, n2=new, n3=new)) == (new, "n2"), "n1 was away when the last one ended"
    assert restart_journal.interrupted(shown(n1=None, n2=None, n3=new)) == (new, "n3"), "two are no majority"
    assert restart_journal.interrupted(shown(n1="../" + new, n2="../" + new, n3="../" + new))[0] == new


# --- of a cluster ------------------------------------------------------------------------------------------------------------


def jar_bytes(folder):
    with zipfile.ZipFile(folder / "g.jar", "w") as archive:
        archive.writestr(zipfile.ZipInfo("text"), "one")
    return (folder / "g.jar").read_bytes()


def fill(cluster, folder):
    """Something of everything: a scaled slice, a JAR in the repository, a threshold, one that is deleted, a level and an override."""
    assert cluster.request("PUT", "n1", "/repository/com/example/greeter/1.0.0/greeter-1.0.0.jar", jar_bytes(folder))[0] == 201
    for text in (TOML % (SHOP, CART, 2, 1), TOML % (APP, GREETER, 1, 1)):
        assert cluster.request("POST", "n1", "/api/blueprint", text)[0] == 200
    cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    cluster.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.6, "critical": 0.8})
    cluster.request("DELETE", "n1", "/api/thresholds/heap.usage")
    cluster.post("n1", "/api/logging/levels", {"logger": "org.example", "level": "DEBUG"})
    cluster.post("n1", "/api/config", {"key": "my.key", "value": "word"})
    cluster.wait(lambda: all(len([i for s in cluster.get(n, "/api/slices")["slices"] for i in s["instances"] if i["state"] == "ACTIVE"]) == 4 for n in cluster.ids), "active")


@pytest.fixture
def full(tmp_path):
    with SimCluster(3, artifacts="") as cluster:
        cluster.start_all(toml=NODE)
        fill(cluster, tmp_path)
        yield cluster


def save(cluster, path, **options):
    return run(operation, cluster, state="saved", path=str(path), **dict({"allow": ["blueprint"], "overrides": {"my.key": "word"}}, **options))


def restore(cluster, path, **options):
    return run(operation, cluster, path=str(path), **dict({"overrides": {"my.key": "word"}, "timeout": 10.0, "stable_for": 0.1}, **options))


def failing(call, *arguments, **options):
    with pytest.raises(AetherError) as caught:
        call(*arguments, **options)
    return caught.value


def restart(cluster):
    for node in cluster.ids:
        cluster.terminate(node)
    for node in cluster.ids:
        cluster.stop(node)
    cluster.start_all(toml=NODE)


def test_what_was_saved_is_back_after_a_full_restart(full, tmp_path):
    plan = save(full, tmp_path / "s", check_mode=True)
    assert plan["changed"] and not (tmp_path / "s").exists()
    done = save(full, tmp_path / "s")
    assert done["changed"] and "blueprints: 2, slices: 2, thresholds: 1, logging levels: 1, configuration overrides: 1, artifacts: 1" in done["msg"] and done["actions"] == []
    assert not save(full, tmp_path / "s")["changed"]
    info = run(state_info, full, path=str(tmp_path / "s"))
    assert info["equal"] and info["newer"] == [] and info["members"] == full.ids
    nothing = restore(full, tmp_path / "s")
    assert not nothing["changed"] and "Nothing differs" in nothing["msg"]
    restart(full)
    assert full.get("n1", "/api/blueprints") == {}
    planned = restore(full, tmp_path / "s", check_mode=True)
    assert full.get("n1", "/api/blueprints") == {} and not any(a["sent"] for a in planned["actions"])
    back = restore(full, tmp_path / "s", since=1.0)
    assert back["changed"] and back["downtime_seconds"] > 1 and "Every slice is active" in back["msg"]
    listed = [line for line in back["msg"].splitlines() if line.startswith("- ")]
    assert listed[0].startswith("- blueprints: ") and "- JARs: 1" in listed
    assert max(map(len, listed)) < 100 and "blueprints: 2, slices: 2" in back["table"][1]
    assert run(state_info, full, path=str(tmp_path / "s"))["equal"]
    assert {s["artifact"]: s["targetInstances"] for s in full.get("n3", "/api/slices")["slices"]} == {CART: 3, GREETER: 1}
    assert full.get("n2", "/api/thresholds") == {"cpu.usage": {"warning": 0.6, "critical": 0.8}} and full.get("n3", "/api/logging/levels") == {"org.example": "DEBUG"}
    assert not restore(full, tmp_path / "s")["changed"]
    assert "word" not in json.dumps([done, planned, back]) and b"word" not in b"".join(p.read_bytes() for p in (tmp_path / "s").rglob("*") if p.is_file())


def test_a_restore_names_the_version_of_the_slices_not_of_the_first_id(full, tmp_path):
    newer = CART.replace("1.0.0", "1.1.0")
    full.post("n1", "/api/blueprint", TOML % (SHOP, newer, 2, 1))
    full.wait(lambda: newer in str(full.get("n1", "/api/slices")), "the new version")
    save(full, tmp_path / "s")
    restart(full)
    message = restore(full, tmp_path / "s", check_mode=True)["msg"]
    assert "org.example:shop with slices 1.1.0" in message
    assert SHOP not in message


def test_what_is_not_supplied_is_refused_by_name(full, tmp_path):
    error = failing(save, full, tmp_path / "s", allow=[], overrides={})
    assert error.kind == "refused" and all(name in error.message for name in ("my.key", SHOP, APP, "aether_overrides", "aether_blueprint_files"))
    files = []
    for name, text in ((SHOP, TOML % (SHOP, CART, 2, 1) + "\n[extra]\nword = 1\n"), (APP, TOML % (APP, GREETER, 1, 1))):
        files.append(tmp_path / (name.split(":")[1] + ".toml"))
        files[-1].write_text(text, encoding="utf-8")
    assert save(full, tmp_path / "s", allow=[], blueprint_files=[str(f) for f in files])["changed"]
    assert "[extra]" in saved.read(str(tmp_path / "s")).text(SHOP)
    assert "cannot be read" in failing(save, full, tmp_path / "t", blueprint_files=["/nowhere"]).message


def test_a_whole_file_that_the_collection_applied_comes_back(full, tmp_path):
    text = TOML % (SHOP, CART, 2, 1) + "\n[extra]\nword = 1\n"
    full.request("DELETE", "n1", "/api/blueprint/" + SHOP)
    full.wait(lambda: len(full.get("n1", "/api/slices")["slices"]) == 1, "the slice to be gone")
    done = run(blueprint, full, content=text)
    assert [a["path"] for a in done["actions"]] == ["/api/blueprint", "/api/config"]
    assert run(blueprint, full, content=text)["actions"] == []
    error = failing(save, full, tmp_path / "s", allow=[])
    assert APP in error.message and SHOP not in error.message
    save(full, tmp_path / "s")
    assert saved.read(str(tmp_path / "s")).text(SHOP) == text
    full.request("POST", "n1", "/api/blueprint", TOML % (SHOP, CART, 3, 1))  # by somebody else, so the file is an old one
    assert SHOP in failing(save, full, tmp_path / "t", allow=[]).message
    gone = run(blueprint, full, id=SHOP, state="absent")
    assert [a["method"] for a in gone["actions"]] == ["DELETE", "DELETE"] and "my.key" in full.get("n1", "/api/config/overrides")
    assert not [key for key in full.get("n1", "/api/config/overrides") if key.startswith("aether-blueprint")]


@pytest.fixture
def slow(tmp_path):
    """The same, with 8.4 s until a survivor sees that it is alone."""
    with SimCluster(3, time_factor=0.1, artifacts="") as cluster:
        cluster.start_all(toml=NODE)
        fill(cluster, tmp_path)
        yield cluster


def test_without_a_majority_the_survivor_is_enough_until_it_notices(slow, tmp_path):
    full = slow
    for node in ("n1", "n2"):
        full.kill(node)
    done = save(full, tmp_path / "s")  # it does not know yet
    assert done["members"] == ["n3"] and saved.read(str(tmp_path / "s")).state.counts == {CART: 3, GREETER: 1}
    full.wait(lambda: full.request("GET", "n3", "/health/ready")[0] == 503, "n3 to see that it is alone")
    assert run(operation, full, state="noted", phase="stopping", path=str(tmp_path / "s"))["journal"][-1]["phase"] == "stopping", "it is no change"
    error = failing(save, full, tmp_path / "t")
    assert error.kind == "refused" and "No member that answers is ready or shows any state" in error.message and not (tmp_path / "t").exists()
    table = run(state_info, full)["table"]
    assert any(line.startswith("n1") and "does not answer" in line for line in table) and any("as shown by n3" in line for line in table)


def test_nobody_answers(full, tmp_path):
    for node in full.ids:
        full.kill(node)
    assert failing(save, full, tmp_path / "s").kind == "no_member_answers" and not (tmp_path / "s").exists()
    assert run(state_info, full)["state"] is None


def test_an_empty_answer_of_somebody_without_quorum_is_not_taken_for_an_empty_cluster(tmp_path):
    with SimCluster(3) as cluster:
        cluster.start("n1")
        cluster.wait(lambda: cluster.request("GET", "n1", "/health/ready")[0] == 503, "n1 to answer")
        error = failing(save, cluster, tmp_path / "s")
        assert error.kind == "refused" and "so the state of the cluster is unknown" in error.message and not (tmp_path / "s").exists()


def test_members_that_disagree(full, tmp_path):
    for node in full.ids:
        full.set(node, time_factor=1.0)  # so that none notices within this test that it lost the others, and hides its state
    full.cut(["n3"], ["n1", "n2"])  # else they would mend it
    full.nodes["n3"].store.apply({"threshold/cpu.usage": {"warning": 0.1, "critical": 0.2}}, (10**6, "n3"))
    anyhow = {"allow": ["blueprint", "counts"], "read_timeout": 5.0}  # it may know by now that it is alone
    done = save(full, tmp_path / "s", **anyhow)
    assert done["members"] == ["n1", "n2"] and done["others"] == [{"members": ["n3"], "difference": ["threshold cpu.usage: 0.1/0.2, not 0.6/0.8"]}]
    full.kill("n1")
    error = failing(save, full, tmp_path / "t", **anyhow)
    assert "aether_state_source=ID" in error.message and not (tmp_path / "t").exists()
    assert save(full, tmp_path / "t", source="n3", **anyhow)["members"] == ["n3"]
    assert failing(save, full, tmp_path / "u", source="n9").kind == "bad_input"


@pytest.mark.parametrize(("numbers", "kept"), [({"n1": 3, "n2": 2, "n3": 1}, ["n1", "n2", "n3"]), ({"n1": 3, "n2": 3, "n3": 1}, ["n1", "n2"])])
def test_where_no_majority_agrees_on_a_number_that_of_the_leader_is_saved(full, tmp_path, monkeypatch, numbers, kept):
    read = type(v1)._wanted_slices

    def differing(dialect, asking, endpoint, *more):
        return tuple({**found, CART: numbers[endpoint.name]} for found in read(dialect, asking, endpoint, *more))

    monkeypatch.setattr(type(v1), "_wanted_slices", differing)
    done = save(full, tmp_path / "s")
    assert (done["cluster"]["leader"], done["members"], done["quorum"]["have"]) == ("n1", kept, len(kept))
    assert saved.read(str(tmp_path / "s")).state.counts[CART] == 3


def test_a_number_that_a_late_blueprint_has_undone_is_set_again(full, tmp_path, monkeypatch):
    save(full, tmp_path / "s")
    restart(full)
    put_back, late = operation.Restore.put_back, [TOML % (SHOP, CART, 2, 1)]

    def with_late_write(restoring, steps):
        put_back(restoring, steps)
        if late:
            full.request("POST", "n1", "/api/blueprint", late.pop())
            full.wait(lambda: all(view.targets.get(CART) == 2 for view in restoring.session.observe().views), "the number of the blueprint")

    monkeypatch.setattr(operation.Restore, "put_back", with_late_write)
    assert restore(full, tmp_path / "s")["state"]["counts"][CART] == 3


def test_a_jar_that_cannot_be_read_or_is_another_comes_from_another_member_or_is_refused_by_name(full, tmp_path):
    full.set("n1", unreadable_jar="greeter")
    full.set("n2", broken_jar="greeter")
    assert save(full, tmp_path / "s")["changed"]
    full.set("n3", broken_jar="greeter")
    error = failing(save, full, tmp_path / "t")
    assert GREETER in error.message and "returns other content" in error.message and "cannot be read" in error.message and "aether_state_allow=artifact" in error.message
    assert not (tmp_path / "t").exists() and not (tmp_path / "t.part").exists()
    done = save(full, tmp_path / "t", allow=["blueprint", "artifact"])
    assert "LOST, as allowed: %s" % GREETER in done["msg"]


def test_newer_state_is_refused_with_the_difference_and_replaced_where_that_is_wanted(full, tmp_path):
    save(full, tmp_path / "s")
    full.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.3, "critical": 0.4})
    full.post("n1", "/api/scale", {"artifact": CART, "instances": 1})
    error, told = failing(restore, full, tmp_path / "s"), failing(restore, full, tmp_path / "s", check_mode=True)
    assert error.message == told.message and "threshold cpu.usage: 0.3/0.4, not 0.6/0.8" in error.message and "instances of %s: 1, not 3" % CART in error.message
    assert full.get("n1", "/api/thresholds")["cpu.usage"]["warning"] == 0.3
    assert "another state" in failing(save, full, tmp_path / "s").message
    assert restore(full, tmp_path / "s", overwrite=True)["changed"] and run(state_info, full, path=str(tmp_path / "s"))["equal"]


def test_no_node_stops_when_the_cluster_has_changed_since_the_save(full, tmp_path):
    path = str(tmp_path / "s")
    packed = save(full, path, packed=True, folder=str(tmp_path))["packed"]
    full.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.3, "critical": 0.4})
    error = failing(run, operation, full, state="noted", phase="stopping", path=path)
    assert "No node was stopped" in error.message and "0.3/0.4" in error.message
    full.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.6, "critical": 0.8})
    assert [e["phase"] for e in run(operation, full, state="noted", phase="stopping", path=path)["journal"]] == ["stopping"]

    # The controller is lost. Another one gets the state from a host.
    def from_host(there, here):
        if there != "/there/state.zip":
            raise OSError("gone")
        here.write_bytes(Path(packed).read_bytes())

    hosts = [dict(host(full, node), seen={"full_restart": "s"}) for node in full.ids]
    asked = dict(directory=str(tmp_path), temporary=True, folder=str(tmp_path / "other"), hosts=hosts)
    found = run(state_info, full, **asked)
    assert (found["path"], found["phase"], found["fetch_from"]) == (str(tmp_path / "other" / "s"), "stopping", "host-n1")
    run(operation, full, state="fetched", path=found["path"], copy="/there/state.zip", from_host=from_host)
    assert run(state_info, full, path=found["path"])["equal"] and run(state_info, full, **asked)["fetch_from"] == ""
    assert "cannot be fetched: gone" in failing(run, operation, full, state="fetched", path=path + "2", from_host=from_host).message
    full.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.3, "critical": 0.4})
    assert "the cluster has newer state: threshold cpu.usage" in failing(run, state_info, full, path=found["path"], refuse_newer=True).message


def test_overrides_have_to_be_given_again(full, tmp_path):
    save(full, tmp_path / "s")
    restart(full)
    error = failing(restore, full, tmp_path / "s", overrides={})
    assert error.kind == "refused" and "my.key" in error.message and full.get("n1", "/api/blueprints") == {}


def test_a_blueprint_that_the_product_removed_is_named(full, tmp_path):
    node = full.nodes["n2"]
    node.event("BLUEPRINT_DEPLOYED", "Blueprint deployed", {"artifactCoords": OLD})
    node.event("DEPLOYMENT_FAILED", "Failed", {"artifact": RELIC, "nodeId": "n2", "reason": "no such section"})
    said = "Aether has removed the blueprint %s, because %s could not start on n2 (no such section)." % (OLD, RELIC)
    assert said in save(full, tmp_path / "s")["msg"] and said in run(state_info, full)["msg"]


def test_overrides_that_the_api_shows_come_back_by_themselves(full, tmp_path):
    """Their values may be secret, so nothing shows them, and nothing that helps to guess them."""
    url, other = "jdbc:postgresql://shop:first-password@db/shop", "jdbc:postgresql://shop:second-password@db/shop"
    full.post("n1", "/api/config", {"key": "datasource.url", "value": url})
    done = save(full, tmp_path / "s")
    full.post("n1", "/api/config", {"key": "datasource.url", "value": other})
    info = run(state_info, full, path=str(tmp_path / "s"))
    (told,) = info["newer"]
    assert "configuration override datasource.url: set (" in told
    assert not any(word in json.dumps([done, info]) for word in ("password", *(hashlib.sha256(v.encode()).hexdigest()[:8] for v in (url, other))))
    restart(full)
    back = restore(full, tmp_path / "s")
    assert back["changed"] and "password" not in json.dumps(back) and full.get("n2", "/api/config/overrides")["datasource.url"] == url


def test_the_jars_go_where_the_members_look_for_them(tmp_path):
    """An earlier release has saved the JAR. The state of today names it, and the hosts have it."""
    with SimCluster(3) as cluster:
        hosts = disks.LocalDisks(tmp_path, cluster.ids)
        disks.start(cluster, hosts)
        stored = Path(__file__).resolve().parents[4] / "stored" / "df76dc8" / "save_state"
        given = {"overrides": {"shop.password": "x"}, "timeout": 10.0, "stable_for": 0.1}
        with pytest.raises(AetherError, match="org.example:cart:1.0.0 is neither on the hosts"):
            disks.run(operation, cluster, hosts, path=str(stored), **given)
        (tmp_path / "cart.jar").write_bytes(b"jar")
        hosts.folders["n2"].store_jars({CART: tmp_path / "cart.jar"}, {CART: hashlib.sha1(b"jar").hexdigest()})
        assert disks.run(operation, cluster, hosts, path=str(stored), **given)["changed"]
        assert disks.run(state_info, cluster, hosts, path=str(stored))["equal"]


def test_what_is_missing_comes_back_beside_something_newer(full, tmp_path):
    save(full, tmp_path / "s")
    restart(full)
    full.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.3, "critical": 0.4})
    assert failing(restore, full, tmp_path / "s").kind == "newer_state"
    assert restore(full, tmp_path / "s", keep_newer=True)["changed"]
    assert full.get("n2", "/api/thresholds")["cpu.usage"]["warning"] == 0.3 and full.get("n2", "/api/logging/levels") == {"org.example": "DEBUG"}


def test_no_majority_nothing_is_put_back(full, tmp_path):
    save(full, tmp_path / "s")
    for node in ("n1", "n2"):
        full.kill(node)
    full.wait(lambda: full.request("GET", "n3", "/health/ready")[0] == 503, "n3 to see that it is alone")
    full.nodes["n3"].store.apply({"threshold/cpu.usage": None}, (10**6, "n3"))
    assert failing(restore, full, tmp_path / "s").kind in ("refused", "no_member_answers")


def test_the_runbooks_api_and_bad_input_are_refused_in_a_sentence(tmp_path):
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        for call in (lambda: save(cluster, tmp_path / "s"), lambda: restore(cluster, tmp_path / "s"), lambda: run(state_info, cluster)):
            error = failing(call)
            assert error.kind == "cannot" and "'runbook' shows no blueprints" in error.message
        assert failing(run, operation, cluster, state="noted", path=str(tmp_path)).kind == "bad_input"


def test_a_jar_on_no_host_may_be_in_a_remote_repository(tmp_path, monkeypatch):
    monkeypatch.setattr(v1, "repositories", lambda *_asked: ["local", "remote", "central"])
    stored = Path(__file__).resolve().parents[4] / "stored" / "df76dc8" / "save_state"
    with SimCluster(3) as cluster:
        hosts = disks.LocalDisks(tmp_path, cluster.ids)
        disks.start(cluster, hosts)
        monkeypatch.setattr(saved.Saved, "jars", {})  # as states of today, which only name them
        given = {"path": str(stored), "overrides": {"shop.password": "x"}, "check_mode": True}
        assert "Would be restored" in disks.run(operation, cluster, hosts, **given)["msg"]
