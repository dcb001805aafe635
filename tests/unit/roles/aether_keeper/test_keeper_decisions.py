# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a keeper copies a state to another site, and when it leaves its node alone."""

from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from support.clusters.builders import cluster, gone, member, stateless
from support.files.node_jars import node_jar

pytestmark = pytest.mark.usefixtures("program")

LEADS, FOLLOWS = SimpleNamespace(leader="n1"), SimpleNamespace(leader="n2")


@pytest.fixture
def site(tmp_path):
    from keeper.other_site import OtherSite

    for name in ("site", "other", "shop-1"):
        (tmp_path / name).mkdir()
    newest = SimpleNamespace(path=str(tmp_path / "shop-1"))
    shelf = SimpleNamespace(copy=newest, folder=str(tmp_path))
    config = SimpleNamespace(copy=str(tmp_path / "site"))
    return OtherSite(SimpleNamespace(me="n1", config=config, shelf=shelf))


def send(site, look=LEADS):
    """Returns whether it began a copy."""
    former = site.copying
    site.send(look)
    if site.copying is not former:
        site.copying.join()
    return site.copying is not former


@pytest.mark.lengthy
def test_a_keeper_that_becomes_the_leaders_copies_once(site, tmp_path):
    assert [send(site, look) for look in (FOLLOWS, LEADS, LEADS)] == [False, True, False]
    assert (tmp_path / "site" / "shop-1").is_dir()


def test_a_note_counts_for_its_site_alone(site, tmp_path):
    (tmp_path / "copied").write_text("shop-1")  # as keepers wrote it that had not copied
    assert send(site)
    site.host.config.copy = str(tmp_path / "other")
    assert send(site) and (tmp_path / "other" / "shop-1").is_dir()


@pytest.mark.parametrize("command", ["sh -c 'exit 3'", "/no/such/command", "sh -c 'open"])
def test_a_copy_that_fails_is_reported_and_tried_again(site, tmp_path, capsys, command):
    site.host.config.copy = command
    assert send(site) and send(site) and site.host.cannot_copy
    assert capsys.readouterr().err.count("not copied") == 1
    site.host.config.copy = "cp -r -t %s" % (tmp_path / "site")
    assert send(site) and not site.host.cannot_copy


def test_a_slow_copy_holds_up_nothing(site, tmp_path):
    site.host.config.copy = "timeout 600 sh -c 'until test -e $0/go; do sleep 0.02; done'"
    site.send(LEADS)
    first = site.copying
    site.send(LEADS)
    assert site.copying is first and first.is_alive() and not (tmp_path / "copied").exists()
    (tmp_path / "shop-1" / "go").touch()
    first.join()
    assert (tmp_path / "copied").exists()


def first_restart(me, uptimes, tmp_path, monkeypatch):
    """After how many seconds the keeper of ``me`` restarts its node.

    ``uptimes``: of the members that are out of sync, None for one that does not answer.
    """
    from aether.cluster.health import Member
    from aether.generations.alpha.keeper import own_node

    members = {i: Member(i, True, True, True, i not in uptimes, True) for i in "abcde"}
    look = SimpleNamespace(members=members, uptimes={i: u for i, u in uptimes.items() if u})
    config = SimpleNamespace(folder=str(tmp_path), lock=str(tmp_path / "lock"))
    host = SimpleNamespace(me=me, config=config, may_change=bool, say=str)
    host.out_of_balancer = nullcontext
    node, clock = own_node.OwnNode(host), SimpleNamespace(now=1000)
    monkeypatch.setattr(own_node, "time", SimpleNamespace(monotonic=lambda: clock.now))
    while not node.restart_if_out_of_sync(look):
        clock.now += 10
    return clock.now - 1000


@pytest.mark.parametrize(
    ("uptimes", "seconds"),
    [
        ({"e": 100}, {"e": 0}),
        ({"d": 100, "e": 101}, {"d": 0, "e": 60}),
        ({"d": None, "e": 100}, {"e": 60}),  # d restarts now
        ({"d": 40, "e": 200}, {"d": 120, "e": 60}),  # its restart did not help d
    ],
)
def test_nodes_that_are_out_of_sync_restart_in_turn(uptimes, seconds, tmp_path, monkeypatch):
    assert {me: first_restart(me, uptimes, tmp_path, monkeypatch) for me in seconds} == seconds


@pytest.mark.parametrize(
    ("uptime", "second", "restarts"), [(10, member, True), (5, member, False), (10, gone, False)]
)
def test_the_last_node_of_a_new_cluster_does_not_wait_for_itself(
    tmp_path, uptime, second, restarts
):
    from aether.generations.alpha.keeper.own_node import OwnNode

    ids = list("abcde")
    views = [member(i, ids, uptime=20) for i in "acd"] + [stateless("e", ids, uptime=uptime)]
    look = cluster(*views, gone("b") if second is gone else member("b", ids, uptime=20), ids=ids)
    config = SimpleNamespace(folder=str(tmp_path), restore=True, lock=str(tmp_path / "lock"))
    host = SimpleNamespace(me="e", config=config, may_change=lambda _look: False, say=str)
    host.out_of_balancer = nullcontext
    assert OwnNode(host).restart_if_out_of_sync(look) is restarts


@pytest.mark.parametrize("shown_by", ["jar", "node"])
def test_a_keeper_does_nothing_for_another_release(program, tmp_path, shown_by):
    from aether.cluster.look import Look
    from aether.cluster.model import Trouble, View

    jar = node_jar(tmp_path / "a.jar", manifest="1.0.0-rc3" if shown_by == "jar" else "")
    trouble = Trouble("release", "It runs Aether 1.0.0-rc3.")
    own = View("http://n1", "n1", trouble=Trouble("down", "") if shown_by == "jar" else trouble)
    config = SimpleNamespace(member="n1", folder=str(tmp_path), cluster="shop", versions=5, jar=jar)
    with pytest.raises(program.AetherError, match=r"1\.0\.0-rc3.*leaves it alone"):
        program.Keeper(config).tend(None, Look(("n1",), (own,)), True)
