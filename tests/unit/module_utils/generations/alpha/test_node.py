# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_node against a simulated cluster: it waits for a node, or starts, restarts and stops it."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import missing_instances
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.membership import why_no_member
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import lost_majority
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.migrations import Schema
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import node, plan_info, quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import arrival, hosts
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import node_change
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.waiting import wait_until
from support.clusters.builders import cluster, gone, member
from support.clusters.fakes import host, run
from simnode.testing import SimCluster
from support.hosts.node_hosts import FILE, FIVE, Host, SHOP, THREE, change, fails

pytestmark = pytest.mark.usefixtures("quick_restarts")


@pytest.fixture
def three():
    with SimCluster(3) as made:
        made.start_all()
        assert made.request("POST", "n1", "/api/blueprint", SHOP)[0] == 200
        made.wait(lambda: all(made.get(i, "/api/blueprints") for i in made.ids), "the blueprint")
        made.wait_for_quiet()
        yield made


def refused(made, **given):
    with pytest.raises(AetherError) as caught:
        run(node, made, **given)
    return caught.value


# --- waiting for a node ---------------------------------------------------------------------------


def test_present_waits_for_a_restarted_node(three):
    three.stop("n2")
    three.wait_for_quiet()  # a write would leave it out of sync
    three.start("n2")
    result = run(node, three, name="n2", timeout=20)
    expected = {"id": "n2", "state": "ON_DUTY", "healthy": True, "in_sync": True}
    assert expected.items() <= result["node"].items()
    assert result["restart_reason"] == "" and result["missing_in"] == []


def test_a_wait_that_ends_names_what_is_wrong_and_no_hanging_members(three, monkeypatch):
    """A difference between members needs a second look, which comes after the deadline."""
    monkeypatch.setattr(session, "SECOND_LOOK", 1.1)
    three.set("n3", unled=True)
    with pytest.raises(AetherError) as caught:
        run(quorum_check, three, require="complete", timeout=0.1)
    assert (caught.value.data["codes"], caught.value.data["restart"]) == (["no_leader"], ["n3"])


def test_present_tells_that_only_a_restart_helps(three):
    three.stop("n2")
    three.start("n2", out_of_sync_starts=1)
    error = refused(three, name="n2", timeout=20)
    assert (error.kind, error.data["reason"]) == ("out_of_sync", "out_of_sync")
    assert error.data["result"]["node"]["in_sync"] is False and "Restart n2" in error.message
    three.stop("n2")
    three.start("n2", never_ready=True)
    three.wait(lambda: three.request("GET", "n2", "/health/live")[0] == 200, "n2 live")
    assert refused(three, name="n2", timeout=1).data["reason"] == "not_ready"


def test_present_names_a_node_that_does_not_run(three):
    three.stop("n2")
    error = refused(three, name="n2", timeout=1)
    assert error.kind == "not_present" and "no connection to" in error.message
    assert "'n9' is not a member" in refused(three, name="n9").message


def test_endpoints_need_no_ids(three):
    three.stop("n3")
    urls = list(three.endpoints.values())
    gone_from_views = run(node, three, name="n3", state="absent", timeout=10, endpoints=urls)
    assert gone_from_views["node"]["in_sync"] is False
    assert "does not answer yet" in refused(three, name="n3", timeout=1, endpoints=urls).message


def test_a_node_must_see_the_members_that_see_it():
    """Of a connection that is blocked one way only one side may know."""
    views = [member("n1", THREE), member("n2", THREE)]
    views.append(member("n3", THREE, peers=frozenset(["n1", "n3"])))

    def lacking(*seen, among=()):
        return why_no_member(cluster(*seen), "n3", among)

    (lacks,) = lacking(*views)
    assert lacks == "n3 does not see n2."
    assert lacking(*views, among=["n1", "n3"]) == []
    assert lacking(views[0], gone("n2"), views[2]) == []


@pytest.mark.parametrize("check_mode", [True, False])
def test_present_puts_a_decommissioned_node_back_on_duty(three, check_mode):
    three.post("n1", "/api/node/drain/n3")
    state = lambda: three.get("n2", "/api/node/lifecycle/n3")["state"]
    three.wait(lambda: state() == "DECOMMISSIONED", "n3 drained")
    result = run(node, three, name="n3", timeout=10, check_mode=check_mode)
    (action,) = result["actions"]
    assert (action["path"], action["sent"]) == ("/api/node/activate/n3", not check_mode)
    assert result["node"]["id"] == "n3"
    assert result["changed"] and state() == ("DECOMMISSIONED" if check_mode else "ON_DUTY")
    if not check_mode:
        assert not run(node, three, name="n3", timeout=10)["changed"]


def test_absent_needs_a_member_that_can_tell(three):
    error = refused(three, name="n3", state="absent", timeout=0.3)
    assert error.kind == "still_present" and "still in the views of n1, n2" in error.message
    three.stop("n3")
    result = run(node, three, name="n3", state="absent", timeout=10)
    assert "gone from every view (asked n1, n2)" in result["msg"]
    three.kill("n1")
    three.kill("n2")
    error = refused(three, name="n3", state="absent", timeout=0.3)
    assert "No other member in sync with a quorum answers" in error.message


def test_connected_counts_the_earlier_members(three):
    wait = dict(name="n3", state="connected", earlier=["n1", "n2"])
    assert "n3 sees 2 of 2 earlier members" in run(node, three, **wait)["msg"]
    three.stop("n3")
    error = refused(three, timeout=0.5, **wait)
    assert error.kind == "not_connected" and "does not answer yet" in error.message
    assert "'n9' is not a member" in refused(three, **dict(wait, earlier=["n9"])).message


@pytest.mark.parametrize(("connected", "why"), [("", "alone"), ("n1 lb-passive", "unconnected"), ("n1 n2", "")])
def test_a_forming_node_says_whether_it_sees_nobody_or_not_everybody(connected, why):
    dialect = SimpleNamespace(connected_peers=lambda *_asked: set(connected.split()))
    made = SimpleNamespace(endpoint_of=str, dialect=dialect, client=None, wait=wait_until)
    assert arrival.wait_for_peers(made, "n3", ["n1", "n2"], timeout=0.1).restart == why


# --- changing a node ------------------------------------------------------------------------------


def test_a_restarted_member_comes_back_in_sync(three):
    n2 = Host(three, "n2")
    result = change(three, n2)
    assert result["changed"] and result["changed_files"] == [FILE] and n2.calls == ["restarted"]
    assert result["node"]["in_sync"] and result["starts"] == 1 and [m["can_lose"] for m in result["history"]["cluster"]][:2] == [1, 0]
    assert result["msg"] == "n2 is a member in sync. Starts: 1."


def test_no_member_is_touched_after_a_host_was_lost(three):
    n2 = Host(three, "n2")
    assert fails(three, n2, step={"lost": ["n1"]}).kind == "lost_host" and n2.calls == []


def test_another_member_leads_before_the_leader_starts_again(three, monkeypatch):
    waited = []
    monkeypatch.setattr(node_change, "make_whole", lambda *_given: waited.append("for the slices"))
    cart = [{"nodeId": "n2", "state": "ACTIVE"}, {"nodeId": "n3", "state": "ACTIVE"}]
    n1 = Host(three, "n1")
    result = change(three, n1)
    assert n1.calls == ["stopped", "restarted"]
    assert result["starts"] == 1 and result["node"]["in_sync"] and waited
    elected = [e for e in three.get("n3", "/api/events") if e["type"] == "LEADER_ELECTED"]
    assert "n2" in [e["details"]["leaderId"] for e in elected]
    instances = three.get("n3", "/api/slices")["slices"][0]["instances"]
    assert sorted(({k: i[k] for k in ("nodeId", "state")} for i in instances), key=str) == cart


@pytest.mark.parametrize(("is_broken", "outcome"), [(False, "runs again"), (True, "is stopped, and does not start (n1: No space")])
def test_a_leader_whose_files_cannot_be_written_starts_again(three, is_broken, outcome):
    class Full(Host):
        def __call__(self, module, options):
            if options.get("files") or is_broken and options["state"] != "stopped":
                return {"failed": True, "msg": "No space left on device"}
            return super().__call__(module, options)

    n1 = Full(three, "n1")
    assert "No space left on device. n1 " + outcome in fails(three, n1).message
    assert n1.running is not is_broken


def test_a_leader_that_this_run_has_stopped_starts_again_whoever_has_the_lock(three):
    n1 = Host(three, "n1")
    change(three, n1, service={"lock": {"run": "here/1/1"}})
    assert n1.calls == ["stopped", "restarted"] and n1.locks == [{"run": "here/1/1"}, None]


def test_an_instance_that_the_product_has_given_up_starts_once(three, monkeypatch):
    monkeypatch.setattr(quorum_check, "GIVEN_UP_AFTER", 0.1)
    applied, missing = [], [{SHOP: 2}, {SHOP: 2}, {SHOP: 2}, {}]
    monkeypatch.setattr(quorum_check, "given_up", lambda _look: missing[0] if len(missing) == 1 else missing.pop(0))
    monkeypatch.setattr(quorum_check, "unsettled", lambda _look: ["one is missing."] if len(missing) > 1 else [])
    monkeypatch.setattr(missing_instances, "start_missing", lambda *_given: applied.append(1) or ["Applied again."])
    result = run(quorum_check, three, settle_timeout=10)
    assert result["msg"].endswith(" Applied again. All slices are active.") and applied == [1]


def test_no_member_restarts_while_a_database_migrates(three, monkeypatch):
    """That would stop the whole application."""
    told = {"database": Schema(1, "V002__index.sql", "MIGRATING")}
    monkeypatch.setattr(v1, "schemas", lambda *_given: told)
    monkeypatch.setattr(node_change, "GATE_TIMEOUT", 0.2)
    n2 = Host(three, "n2")
    error = refused(three, name="n2", state="restarted", on_host=n2)
    assert [r["code"] for r in error.data["refusals"]] == ["migrating"] and n2.calls == []
    three.stop("n2")
    n2.running = False
    assert change(three, n2, state="started")["node"]["in_sync"], "one that is down may start"


def test_a_member_that_comes_up_out_of_sync_is_restarted(three):
    n2, said = Host(three, "n2", out_of_sync=2), []
    result = change(three, n2, progress=said.append)
    assert n2.calls == ["restarted"] * 3 and n2.content == "new" and result["starts"] == 3
    assert result["node"]["in_sync"] and "Starts: 3" in result["msg"]
    assert any("n2: out of sync." in line and "(start 2)" in line for line in said)
    assert "Waiting for n2 to get in sync." in said


@pytest.mark.parametrize(("out_of_sync", "soon"), [(1, [False, False]), (2, [False, False, True])])
def test_only_a_third_start_gets_the_short_interval(three, out_of_sync, soon):
    """The node keeps it as long as it runs."""
    asked = []

    class Noting(Host):
        def __call__(self, module, options):
            asked.append(options.get("soon", False))
            return super().__call__(module, options)

    assert change(three, Noting(three, "n2", out_of_sync=out_of_sync))["node"]["in_sync"]
    assert asked == soon


class Unlucky(Host):
    """After each of its first ``unlucky`` starts, the node has no connection to n5."""

    unlucky = 1

    def __call__(self, module, options):
        self.made.heal()
        if len(self.calls) < self.unlucky:
            self.made.cut([self.name], ["n5"])
        return super().__call__(module, options)


def test_a_member_that_lacks_one_connection_gets_one_more_start():
    with SimCluster(5) as five:
        five.start_all()
        n4 = Unlucky(five, "n4", content="new")
        result = change(five, n4, timeout=2)
        assert result["starts"] == 2 and result["missing_in"] == []
        five.wait_for_quiet()
        n4.calls, n4.unlucky = [], 9
        error = fails(five, n4, timeout=2)
        assert "After 2 starts" in error.message and "network between them" in error.message


def test_a_node_that_a_member_drops_stays_stopped_until_nobody_shows_it(monkeypatch):
    """It had the connection, so the network is not blocked, and it gets more than two starts."""
    monkeypatch.setattr(arrival, "DROPPED_AFTER", 0.3)
    monkeypatch.setattr(node_change, "GATE_TIMEOUT", 10.0)
    seen_at_start = []

    class Dropped(Host):
        def __call__(self, module, options):
            if options["state"] == "stopped":
                return super().__call__(module, options)
            five.heal()
            seen_at_start.append(five.connected("n1"))
            done = super().__call__(module, options)
            if len(seen_at_start) <= 2:
                five.wait(lambda: all(five.sees_all(n, FIVE) for n in FIVE), "n4 to be on duty")
                five.wait_for_quiet()
                five.cut(["n4"], ["n5"])
                five.wait(lambda: five.connected("n4") == 3, "n4 to lose n5")
            return done

    with SimCluster(5) as five:
        five.start_all()
        n4, said = Dropped(five, "n4", content="new"), []
        result = change(five, n4, progress=said.append)
        assert n4.calls[:5] == ["restarted", "stopped"] * 2 + ["restarted"] and result["seconds"] < 20
        assert seen_at_start[:3] == [4, 3, 3] and result["node"]["in_sync"]
        assert "n4 has lost its connections to n5. Restarting n4 (start 3)" in said


def test_no_second_start_for_a_connection_if_the_others_need_the_member(three):
    three.cut(["n3"], ["n1", "n2"])
    three.wait(lambda: three.connected("n1") == three.connected("n2") == 1, "n3 to be dropped")
    error = refused(three, name="n2", timeout=0.5)
    assert "n2 does not see n3" in error.message and error.data["reason"] == ""


def test_a_member_that_never_gets_ready_gets_its_former_files_back(three):
    n2, step = Host(three, "n2"), {"peers": THREE, "former": "old", "release": "new"}
    error = fails(three, n2, content="broken", timeout=1, attempts=1, step=step)
    assert error.kind == "not_changed" and error.data["changed_files"] == [FILE]
    assert "After 2 starts: n2: not ready." in error.message
    assert "n2 has its previous configuration and JAR again (%s)" % FILE in error.message
    assert "run upgrade -e aether_release=old for the previous JAR" in error.message
    assert n2.content == "old" and run(node, three, name="n2", timeout=20)["node"]["in_sync"]
    history = error.data["result"]["history"]
    assert [m["can_lose"] for m in history["cluster"]][:2] == [1, 0] and all(m["majority"] for m in history["cluster"])
    assert any(w["for"].startswith("n2: not ready.") and w["seconds"] > 0.1 for w in history["waits"])


def test_a_member_whose_files_did_not_change_is_left_running(three):
    n2 = Host(three, "n2", content="broken")
    error = fails(three, n2, content="broken", timeout=1, attempts=0)
    assert error.message.endswith("n2 still runs.") and n2.running and len(n2.calls) == 1


def test_a_member_that_starts_with_less_than_it_was_given_gets_its_former_files_back(three):
    """The product runs on when it cannot read an entry of its peer list."""
    n2 = Host(three, "n2")
    entries = ["%s:127.0.0.1:%d" % (i, ports[0]) for i, ports in three.ports.items()]
    step = {"peers": THREE, "entries": [*entries, "n4:127.0.0.1:8090"]}
    error = fails(three, n2, step=step)
    assert error.data["why"]["codes"] == ["peers_dropped"] and n2.content == "old"
    assert n2.calls == ["restarted", "restarted"]


def test_a_bare_majority_that_decides_nothing_gets_the_next_node(monkeypatch):
    """A restart does not help it (docs/product.md 2)."""
    monkeypatch.setattr(node_change, "BARE_MAJORITY_TIMEOUT", 0.3)
    with SimCluster(3, bare_majority_hangs=True) as made:
        for number, name in enumerate(THREE):
            step = {"action": "form", "peers": THREE, "earlier": THREE[:number], "number": number + 1, "count": 3}
            result = change(made, Host(made, name, running=False), step=step)
            assert result["starts"] == 1, result["msg"]
        assert "3 of 3" in run(quorum_check, made, require="complete")["msg"]


@pytest.mark.slow
def test_a_new_cluster_that_waits_for_votes_forms_when_its_members_restart_in_turn(monkeypatch):
    monkeypatch.setattr(node_change, "BARE_MAJORITY_TIMEOUT", 0.3)
    monkeypatch.setattr(lost_majority, "NEW_LEADER", 0)
    with SimCluster(3) as made:
        for number, name in enumerate(THREE):
            step = {"action": "form", "peers": THREE, "earlier": THREE[:number], "number": number + 1, "count": 3}
            host = Host(made, name, running=False)
            said = []
            change(made, host, step=step, timeout=2, progress=said.append)
            made.set(name, lost_vote=True)
        assert any("restarts members until one leads" in line for line in said)
        for name in THREE:
            if name != "n3":  # then two of three may decide without it
                with pytest.raises(AetherError) as caught:
                    run(quorum_check, made, require="complete", timeout=4)
                assert caught.value.data["restart"] == [name]
            result = change(made, Host(made, name), timeout=6)
            assert result["starts"] == 1, result["msg"]
        assert "3 of 3" in run(quorum_check, made, require="complete", timeout=10)["msg"]


def test_a_new_node_that_does_not_get_in_sync_is_stopped_again(three):
    three.add_member("n4")
    change(three, Host(three, "n1"), step={"peers": three.ids})  # the leader's list has to name it
    n4 = Host(three, "n4", running=False)
    step = {"action": "join", "peers": three.ids, "new": True}
    error = fails(three, n4, state="started", step=step, content="broken", timeout=1, attempts=0)
    assert error.kind == "not_added" and "stopped and disabled again" in error.message
    assert n4.calls == ["started", "stopped"] and not n4.running


def test_refused_when_the_cluster_would_not_survive(three):
    three.kill("n3")
    for state in ("restarted", "stopped"):
        n2 = Host(three, "n2")
        error = fails(three, n2, state=state)
        assert error.kind == "refused" and "n2 and the nodes after it are not changed" in error.message
        assert [r["code"] for r in error.data["refusals"]] == ["no_margin"]
        assert n2.calls == [] and n2.content == "old"


def test_in_check_mode_the_host_is_asked_once_and_nothing_is_waited_for(three):
    def on_host(module, options):
        asked.append((module, options["state"]))
        return {"changed": True, "changed_files": [FILE], "diff": [{"before": "a", "after": "b"}]}

    asked = []
    given = dict(name="n2", on_host=on_host, check_mode=True)
    result = run(node, three, state="restarted", **given)
    assert result["changed"] and result["changed_files"] == [FILE]
    assert result["diff"] == [{"before": "a", "after": "b"}]
    assert result["msg"] == "n2 would be restarted." and asked == [("_aether_service", "restarted")]
    three.kill("n3")
    assert refused(three, state="restarted", **given).kind == "refused" and len(asked) == 1


def test_what_the_host_says_is_told(three):
    failed = {"failed": True, "msg": "systemctl restart aether failed: no such unit"}
    error = refused(three, name="n2", state="restarted", on_host=lambda *_given: failed)
    assert error.message == "n2: systemctl restart aether failed: no such unit"
    assert "without delegate_to" in refused(three, name="n2", state="restarted").message
