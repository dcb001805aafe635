# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A graceful step on simulated nodes whose slices call each other, while a client asks."""

import contextlib
import time
from unittest.mock import Mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance, View
from ansible_collections.pragmatica.aether.plugins.module_utils.generations import (
    session as any_api,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import api
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    eviction,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    drain_progress,
    moves,
    owner,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    balancer,
    drain,
    node,
    traffic,
    trial,
)
from client import Repeated, failure
from simnode.testing import SimCluster, with_application
from support.clusters.fakes import parameters, run
from support.files.slice_jars import slice_jar
from support.hosts.node_hosts import Host, change

THREE = ["n1", "n2", "n3"]
CART, NEWS, TAX = ("org.example:%s:1.0.0" % name for name in ("cart", "news", "tax"))
PATHS = {CART: "/cart", NEWS: "/news"}


@pytest.fixture(autouse=True)
def quick_evictions(quick, monkeypatch):
    monkeypatch.setattr(drain_progress, "STUCK_AFTER", 1.0)
    monkeypatch.setattr(moves, "INSTANCE_TIMEOUT", 2.0)


@contextlib.contextmanager
def shop(folder, paths=PATHS, **switches):
    """Three members that each run every slice."""
    with SimCluster(3, time_factor=0.04, **switches) as made:
        made.start_all(toml=with_application)
        text = 'id = "org.example:shop:1.0.0"\n'
        for artifact in (CART, NEWS, TAX):
            name, calls = artifact.split(":")[1], [TAX] if artifact == CART else []
            routes = [("GET", paths[artifact], "public")] if artifact in paths else []
            jar = slice_jar(folder / name, artifact, routes=routes, calls=calls).read_bytes()
            path = "/repository/org/example/%s/1.0.0/%s-1.0.0.jar" % (name, name)
            made.request("PUT", "n1", path, jar)
            text += '[[slices]]\nartifact = "%s"\ninstances = 3\n' % artifact
        made.post("n1", "/api/blueprint", text)
        made.wait(lambda: counts(made) == [(3, 3, 2)] * 3, "all instances")
        yield made


def counts(made):
    """(active, wanted, minimum) of each slice."""
    found = []
    for entry in sorted(made.get("n3", "/api/slices")["slices"], key=lambda s: s["artifact"]):
        active = [i for i in entry["instances"] if i["state"] == "ACTIVE"]
        found.append((len(active), entry["targetInstances"], entry["minInstances"]))
    return found


class Client(Repeated):
    """Asks every route on the members that stay in the balancer."""

    def __init__(self, made, without):
        ports = [made.nodes[i].settings.app_port for i in THREE if i != without]
        super().__init__(["127.0.0.1:%d" % port for port in ports], every=0.02)
        self.answers = []

    def once(self):
        self.answers += [failure(m, "GET", path) for m in self.members for path in PATHS.values()]


def restart(made, name, graceful=True, timeout=0, say=None, **options):
    """Returns the failures that a client has seen, and the result."""
    step = {"action": "restart", "peers": THREE, "drain": True, "number": 1, "count": 3}
    step["precedes_stop"] = True
    step["numbers"] = dict.fromkeys((CART, NEWS, TAX), (3, 2))
    step["graceful"] = {"mark": "/mark", "timeout": timeout} if graceful else {}
    options.update(on_host=Host(made, name, toml=with_application), progress=say)
    with Client(made, name) as client:
        result = run(node, made, name=name, state="restarted", step=step, **options)
    assert client.answers
    return list(filter(None, client.answers)), result


def settled(made):
    run(drain, made, state="settled")
    return counts(made)


def test_without_a_drain_calls_fail_on_the_other_members(tmp_path):
    with shop(tmp_path) as made:
        failures, _result = restart(made, "n2", graceful=False)
    assert "Target node departed" in failures[0]


@pytest.mark.lengthy
def test_no_request_fails_and_the_counts_come_back(tmp_path):
    with shop(tmp_path, forgets_scaling=True) as made:
        for name in ("n2", "n1"):
            failures, result = restart(made, name, check_path="/cart")
            assert failures == []
            assert result["probes"]["requests"] > result["probes"]["failed"] == 0
        assert counts(made) == [(2, 2, 2)] * 3
        assert settled(made) == [(3, 3, 2)] * 3
        blueprint = made.get("n3", "/api/blueprint/org.example:shop:1.0.0")
        assert [entry["instances"] for entry in blueprint["slices"]] == [3] * 3


@pytest.mark.lengthy
def test_routes_that_only_the_member_is_known_to_have_move_first(tmp_path):
    with shop(tmp_path, unloads="cart=n1 news=n3") as made:
        failures, result = restart(made, "n2")
    drained = [a["path"][-2:] for a in result["actions"] if "/drain/" in a["path"]]
    assert (failures, drained) == ([], ["n3", "n1", "n2"])


@pytest.mark.lengthy
def test_a_drain_that_would_lose_routes_is_left_out_once(tmp_path):
    said = []
    with shop(tmp_path, {**PATHS, TAX: "/tax"}, unloads="cart=n1 news=n2 tax=n3") as made:
        restart(made, "n2", say=said.append)
        assert any("members could lose" in line for line in said)
        assert counts(made) == [(2, 2, 2)] * 3  # so the next member has room
        assert settled(made) == [(3, 3, 2)] * 3


@pytest.mark.lengthy
def test_the_autoscaler_takes_the_room_again(tmp_path, monkeypatch):
    make_room, calls = owner.Owner.lower, []

    def interfering(self, wanted, **options):
        make_room(self, wanted, **options)
        calls.append(sorted(wanted))
        if len(calls) == 1:
            made.autoscale("n1", TAX, 3)  # which raises the minimum, too

    monkeypatch.setattr(owner.Owner, "lower", interfering)
    with shop(tmp_path) as made:
        assert restart(made, "n2")[0] == []
        assert calls[1:] == [[TAX]]
        assert settled(made) == [(3, 3, 2)] * 3


@pytest.mark.lengthy
def test_a_count_that_rises_during_the_drain_leaves_the_member_free(tmp_path, monkeypatch):
    empty = owner.follow_drain

    def then_raised(*given):
        is_empty = empty(*given)
        made.post("n1", "/api/scale", {"artifact": TAX, "instances": 3})
        return is_empty

    monkeypatch.setattr(owner, "follow_drain", then_raised)
    with shop(tmp_path) as made:
        restart(made, "n2")
        assert counts(made) == [(2, 2, 2)] * 3
        assert settled(made) == [(3, 3, 2)] * 3


@pytest.mark.lengthy
def test_a_stale_entry_on_the_free_member_lowers_no_count_to_one(tmp_path):
    said = []
    with shop(tmp_path, ghosts=True) as made:
        with any_api.Session(parameters(drain, endpoints=made.endpoint_list())) as writing:
            writing.observe()
            assert eviction.Eviction(writing, "n3", THREE, 10).run() == ""
        made.post("n1", "/api/node/activate/n3", {})
        result = restart(made, "n2", timeout=1, say=said.append)[1]
    assert any("UNLOADING on n3" in line or "no member is free" in line for line in said)
    assert "/api/scale" not in [action["path"] for action in result["actions"]]


@pytest.mark.lengthy
def test_all_waits_of_a_step_for_stale_entries_share_one_limit(tmp_path):
    with (
        shop(tmp_path, ghosts=True) as made,
        any_api.Session(parameters(drain, endpoints=made.endpoint_list())) as writing,
    ):
        writing.observe()
        eviction.Eviction(writing, "n3", THREE, 10).run()
        made.post("n1", "/api/node/activate/n3", {})
        step = eviction.Eviction(writing, "n2", THREE, 2)
        began = time.monotonic()
        for _attempt in range(3):
            with pytest.raises(AetherError, match="no member is free"):
                step._counts_with_room()
        assert time.monotonic() - began < 3


@pytest.mark.lengthy
def test_room_that_a_stale_entry_has_taken_costs_no_attempt_to_drain(tmp_path, monkeypatch):
    """As on real nodes: the room is taken, then a drain is stuck, then the room is taken again."""
    blocked = iter([{TAX: 1}, {}, {TAX: 1}, {}])
    drained = iter([False, True])
    monkeypatch.setattr(eviction.Eviction, "_counts_with_room", lambda _self: {})
    monkeypatch.setattr(eviction, "without_room", lambda *_arguments: next(blocked))
    monkeypatch.setattr(owner.Owner, "empty", lambda *_arguments: next(drained))
    departures = []
    with (
        shop(tmp_path) as made,
        any_api.Session(parameters(drain, endpoints=made.endpoint_list())) as writing,
    ):
        writing.observe()
        assert eviction.Eviction(writing, "n2", THREE, 10).run(lambda: departures.append(1)) == ""
    assert len(departures) == 2  # it stays in the load balancer while it waits for room


@pytest.mark.lengthy
def test_stale_entries_do_not_hold_it_up(tmp_path):
    with shop(tmp_path, ghosts=True) as made:
        said = []
        assert restart(made, "n2", timeout=10, say=said.append)[0] == []
    assert not any("without a complete drain" in line for line in said)


@pytest.mark.lengthy
def test_a_drain_that_never_ends_is_given_up(tmp_path):
    with shop(tmp_path, stuck_drain=True) as made:
        said = []
        assert restart(made, "n2", timeout=0.5, say=said.append)[1]["node"]["healthy"]
        assert any("n2 stops without a complete drain" in line for line in said)
        assert settled(made) == [(3, 3, 2)] * 3


def test_a_member_that_does_not_serve_stops_the_play(tmp_path, monkeypatch):
    monkeypatch.setattr(traffic, "SERVES_WITHIN", 0.5)
    with shop(tmp_path) as made, pytest.raises(AetherError, match="/cart answers 500") as caught:
        made.defaults["app_errors"] = "cart"  # from the next start on
        restart(made, "n2", check_path="/cart")
    assert caught.value.kind == "not_serving"


@pytest.mark.lengthy
def test_the_autoscaler_raises_a_minimum_right_before_the_count_is_lowered(tmp_path, monkeypatch):
    allow, pending = moves.Moves.allow, [TAX]

    def interfering(self, wanted):
        allow(self, wanted)
        if pending:
            made.autoscale("n1", pending.pop(), 3)
            made.wait(lambda: counts(made)[2] == (3, 3, 3), "the new minimum")

    monkeypatch.setattr(moves.Moves, "allow", interfering)
    with shop(tmp_path) as made:
        assert restart(made, "n2")[0] == []
        assert settled(made) == [(3, 3, 2)] * 3


def test_surplus_instances_do_not_raise_the_count():
    five = [*THREE, "n4", "n5"]
    members = {"peers": frozenset(five), "lifecycle": dict.fromkeys(five, "ON_DUTY")}
    instances = tuple(Instance(TAX, name, "ACTIVE") for name in five)
    view = View("n1", instances=instances, targets={TAX: 3}, **members)
    assert moves.without_room(view, "n3") == {TAX: 3}


@pytest.mark.lengthy
def test_routes_that_cannot_be_read_are_no_success(tmp_path, monkeypatch):
    def unreadable(*_asked):
        raise EndpointTrouble("hanging", "no answer")

    monkeypatch.setattr(traffic, "SERVES_WITHIN", 0.5)
    monkeypatch.setattr(api.v1, "route_table", unreadable)
    said = []
    with shop(tmp_path) as made, pytest.raises(AetherError, match="its routes cannot be read"):
        restart(made, "n2", say=said.append)
    assert any("The routes of n1, n2, n3 cannot be read" in line for line in said)


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("fails_after", "story"),
    [
        pytest.param(0, ["restarted", "trial", "restarted"], marks=pytest.mark.slow),
        (9, ["restarted", "trial", "absent", "trial", "touch", "restarted"]),
    ],
)
def test_a_canary_gets_traffic_and_leaves_before_its_rollback(
    tmp_path, monkeypatch, fails_after, story
):
    def on_host(module, options):
        if module != "_aether_service":
            happened.append("touch" if "text" in options["notes"][-1] else "absent")
            return {}
        happened.append(options["state"])
        assert not made.get("n2", "/api/node/slices").get("slices"), "it is drained"
        return host(module, options)

    def try_out(_session, _node, seconds, *_application):
        happened.append("trial")
        if seconds == fails_after:
            raise AetherError("worse", "It is slow.")

    happened = []
    on_host.name = "n2"
    monkeypatch.setattr(trial, "try_out", try_out)
    step = {"action": "restart", "peers": THREE, "drain": True, "trial": 9}
    step["graceful"] = {"mark": "/mark", "timeout": 0}
    with shop(tmp_path) as made, pytest.raises(AetherError, match="previous configuration"):
        host = Host(made, "n2", toml=with_application)
        change(made, on_host, step=step)
    assert happened == story


GROWING = {
    "action": "restart",
    "peers": THREE,
    "drain": True,
    "count": 3,
    "graceful": {"mark": "/mark"},
    "leaves_during_drain": True,
    "restores_counts_among": THREE,
}


def restart_while_growing(made):
    """Return the wanted counts, and how often the host had been changed, at each new mark."""

    def on_host(module, arguments):
        if module.endswith("_aether_notes"):
            marks.append(([wanted for _active, wanted, _minimum in counts(made)], len(changes)))
            return {"changed": True}
        if module == "_aether_service":
            changes.append(arguments)
        return host(module, arguments)

    marks, changes = [], []
    host = Host(made, "n2", toml=with_application)
    run(node, made, name="n2", state="restarted", step=GROWING, on_host=on_host)
    return marks


@pytest.mark.lengthy
def test_a_growing_step_leaves_the_balancer_late_and_loads_early(tmp_path):
    with shop(tmp_path) as made:
        assert restart_while_growing(made) == [([2, 2, 2], 0)]
        assert [wanted for _active, wanted, _minimum in counts(made)] == [3, 2, 2]
        assert settled(made) == [(3, 3, 2)] * 3


def test_a_growing_step_leaves_the_balancer_also_without_a_drain(tmp_path, monkeypatch):
    monkeypatch.setattr(owner.Owner, "can_lower_together", lambda *_arguments: False)
    with shop(tmp_path) as made:
        assert restart_while_growing(made) == [([3, 3, 3], 0)]


@pytest.mark.lengthy
@pytest.mark.parametrize("kind", balancer.STAYS_IN)
@pytest.mark.parametrize("can_drain", [True, False])
def test_a_member_stays_if_the_others_leave_the_balancer_meanwhile(
    tmp_path, monkeypatch, kind, can_drain
):
    verdicts = Mock(side_effect=[None, AetherError(kind, "The others are out."), None])
    monkeypatch.setattr(balancer.PlaceInBalancer, "wait_for_other_members", verdicts)
    monkeypatch.setattr(owner.Owner, "can_lower_together", lambda *_arguments: can_drain)
    on_host = Mock()
    with shop(tmp_path) as made:
        with pytest.raises(AetherError, match="The others are out"):
            run(node, made, name="n2", state="restarted", step=GROWING, on_host=on_host)
        on_host.assert_not_called()
        assert settled(made) == [(3, 3, 2)] * 3
