# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a node may start at boot: the decision alone, and on simulated nodes that lost their majority or their power."""

from __future__ import annotations

import threading
import time
from types import SimpleNamespace
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import booting
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.booting import (
    FORMING,
    GRACE,
    LONGEST,
    MEMBER,
    SURVIVOR,
    Peer,
    decide,
)
from hypothesis import given
from hypothesis import strategies as st
from simnode.testing import SimCluster

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\n'


def answer(own, order=THREE, crashed=True, planned=False, lasted=5.0, **peers):
    """"starts", "starts and asks first", or what it waits for."""
    found = decide(own, order, peers, crashed, planned, lasted=lasted)
    return ("starts and asks first" if found.ask_first else "starts") if found.start else found.reason


@pytest.mark.parametrize(
    ("own", "situation", "expected"),
    [
        ("n2", dict(n1=Peer(MEMBER, 1), n3=Peer(MEMBER, 1)), "starts"),
        ("n2", dict(lasted=1, n1=Peer(MEMBER, 1), n3=Peer(MEMBER, 1)), "the last start has to settle"),
        ("n2", dict(n1=Peer(MEMBER, 2), n3=Peer(MEMBER, 1)), "n1 has not noticed yet which nodes are gone"),
        ("n3", dict(order=FIVE, n1=Peer(MEMBER, 2), n4=Peer(MEMBER, 2), n5=Peer(MEMBER, 2)), "n2 has to start earlier"),
        ("n3", dict(order=FIVE, lasted=10, n1=Peer(MEMBER, 2), n4=Peer(MEMBER, 2), n5=Peer(MEMBER, 2)), "starts"),
        ("n4", dict(order=FIVE, n1=Peer(MEMBER, 3), n2=Peer(MEMBER, 3), n3=Peer(FORMING, 0), n5=Peer(MEMBER, 3)), "n3 starts now"),
        ("n2", dict(crashed=False, n1=Peer(MEMBER, 2), n3=Peer(MEMBER, 1)), "starts"),
        ("n2", dict(n1=Peer(MEMBER, 1)), "n1 has not noticed yet which nodes are gone"),
        ("n2", dict(n1=Peer(SURVIVOR, 0)), "n1 lost the majority, and its keeper should restart it"),
        ("n2", dict(n1=Peer(SURVIVOR, 0), lasted=GRACE), "starts and asks first"),
        ("n3", dict(n1=Peer(SURVIVOR, 0), n2=Peer(FORMING, 1), lasted=GRACE + 5), "n1, n2 are a majority and get in sync first"),
        ("n3", dict(n1=Peer(SURVIVOR, 0), lasted=GRACE), "n2 has to start earlier"),
        ("n3", dict(n1=Peer(SURVIVOR, 0), lasted=2 * GRACE), "starts and asks first"),
        ("n1", {}, "starts"),
        ("n2", {}, "n1 has to start earlier"),
        ("n2", dict(n1=Peer(FORMING, 0)), "starts"),
        ("n3", dict(n1=Peer(FORMING, 1), n2=Peer(FORMING, 1)), "n1, n2 are a majority and get in sync first"),
        ("n3", dict(order=FIVE, n1=Peer(FORMING, 0), n2=Peer(FORMING, 0)), "n1, n2 is not connected to the others yet"),
        ("n3", dict(order=FIVE, n1=Peer(FORMING, 1), n2=Peer(FORMING, 1)), "starts"),
        ("n3", dict(n2=Peer(FORMING, 0), lasted=GRACE), "starts"),
        ("n3", dict(planned=True, n1=Peer(SURVIVOR, 0)), "starts and asks first"),
        ("n3", dict(planned=True), "starts"),
        ("n2", dict(planned=True, n1=Peer(MEMBER, 1)), "n1 has not noticed yet which nodes are gone"),
    ],
)
def test_a_node_starts_when_it_can_join(own, situation, expected):
    assert answer(own, **situation) == expected


peer = st.builds(Peer, st.sampled_from([MEMBER, SURVIVOR, FORMING]), st.integers(0, 9))


@given(st.sampled_from(FIVE), st.dictionaries(st.sampled_from(FIVE), peer), st.booleans(), st.floats(0, 300))
def test_every_wait_ends(own, peers, crashed, waited):
    peers.pop(own, None)
    assert decide(own, FIVE, peers, crashed, False, waited + LONGEST, waited).start
    decision = decide(own, FIVE, peers, crashed, False, waited, waited)
    assert decision.reason and (decision.start or not decision.ask_first)
    if any(p.kind == MEMBER for p in peers.values()):
        assert not decision.ask_first, "it would take part in a vote about the state that a majority has"


@pytest.mark.parametrize(
    "document",
    [None, [], "x", {}, {"components": 1}, {"components": [{}]}, {"components": [{"name": "quorum", "detail": "none"}]}],
)
def test_what_does_not_answer_like_a_node_does_not_count(document):
    assert booting.read(document) is None


def test_a_play_that_holds_the_lock_knows_the_order(tmp_path):
    lock = tmp_path / "lock"
    assert not booting.is_locked(str(lock))
    lock.write_text('{"until": %f}' % (booting.time.time() + 60))
    assert booting.is_locked(str(lock))
    for expired_or_broken in ('{"until": 1}', "{}", "[]", "no"):
        lock.write_text(expired_or_broken)
        assert not booting.is_locked(str(lock))


@pytest.mark.parametrize(("survivor", "soon", "expected"), [(True, True, "1\n"), (False, True, "20\n"), (False, False, "")])
def test_how_soon_the_node_asks(tmp_path, monkeypatch, survivor, soon, expected):
    monkeypatch.setenv("RUNTIME_DIRECTORY", str(tmp_path))
    monkeypatch.setattr(booting, "wait", lambda *_given: booting.Decision(True, "", ask_first=survivor))
    if soon:
        (tmp_path / "soon").touch()
    booting.main("n1", "lock", str(tmp_path / "soon"), "n1=http://n1", "n2=http://n2")
    assert (tmp_path / "start.env").read_text().rpartition("=")[2] == expected
    assert (tmp_path / "start.env").stat().st_mode & 0o777 == 0o644, "the keeper reads it"


# --- on simulated nodes ---------------------------------------------------------------------------


def boot(made, node):
    """What the service does on the host of ``node``."""
    decision = booting.wait(node, {i: made.endpoints[i] for i in made.ids}, crashed=True)
    made.start(node, sync_interval=booting.ASK_FIRST / 1000 if decision.ask_first else 0.3)


def boot_together(made, *nodes):
    said, factor = [], made.time_factor
    clock = SimpleNamespace(monotonic=lambda: time.monotonic() / factor, sleep=lambda s: time.sleep(s * factor))
    threads = [threading.Thread(target=boot, args=(made, node)) for node in nodes]
    with mock.patch.multiple(booting, time=clock, print=said.append, create=True):
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(60)
    return said


def has_blueprint(made, node):
    return bool(made.get(node, "/api/blueprints").get("blueprints"))


@pytest.mark.parametrize("dead", [("n2", "n3"), pytest.param(("n1", "n2"), marks=pytest.mark.slow)])
def test_a_majority_that_returns_takes_the_survivors_state(dead):
    # The survivor asks after the others have, and before they write. On a busy machine both moments need more distance.
    with SimCluster(3, time_factor=0.1, sync_interval=2.0) as made:
        made.start_all()
        assert made.request("POST", "n1", "/api/blueprint", SHOP)[0] == 200
        made.wait(lambda: all(has_blueprint(made, i) for i in THREE), "the blueprint")
        for node in dead:
            made.kill(node)
        said = boot_together(made, *dead)
        made.wait(lambda: all(has_blueprint(made, i) for i in THREE), "the state to be back: %s" % said)


def test_a_survivor_that_was_cut_off_has_time_to_restart():
    """Its keeper only learns now that the others are back."""
    seconds, said = [0.0], []
    clock = SimpleNamespace(monotonic=lambda: seconds[0], sleep=lambda _pause: seconds.__setitem__(0, seconds[0] + 1))

    def ask_all(_urls):
        return {"n1": Peer(SURVIVOR if seconds[0] < 65 else FORMING, 0)} if seconds[0] > 50 else {}

    with mock.patch.multiple(booting, time=clock, ask_all=ask_all, print=lambda line: said.append((seconds[0], line)), create=True):
        decision = booting.wait("n2", dict.fromkeys(THREE, ""), crashed=True)
    assert decision.start and not decision.ask_first, said
    assert [second for second, line in said if "its keeper should restart it" in line] == [51], said


def test_the_first_node_waits_until_the_last_of_the_former_cluster_has_ended():
    now = [0.0]
    clock = SimpleNamespace(monotonic=lambda: now[0], sleep=lambda s: now.__setitem__(0, now[0] + s))

    def ask_all(_urls):
        return {"n3": booting.Peer(booting.SURVIVOR, 0)} if now[0] < 5 else {}

    with mock.patch.multiple(booting, time=clock, ask_all=ask_all):
        assert booting.wait("n1", dict.fromkeys(THREE, ""), crashed=False).start
    assert now[0] == 5 + booting.STOPPING


def test_nodes_that_boot_together_form_a_cluster():
    with SimCluster(5, time_factor=0.05, formation="fail") as made:
        said = boot_together(made, *FIVE)
        made.wait(lambda: all(made.sees_all(i, FIVE) for i in FIVE), "the cluster to form: %s" % said)
