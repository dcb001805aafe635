# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A graceful removal makes room once, before its first step, and gives it back however it ends."""

import contextlib
import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    removal_room,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances.owner import (  # noqa: E501
    Debts,
    Moves,
    Owner,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    plan_info,
)
from support.clusters.routed import artifact
from support.plays.simulated_plays import April

REMOVE = "pragmatica.aether.remove_node -e aether_remove=n5,n4"
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
slow = pytest.mark.slow


class Killed(BaseException):
    """No handler of the collection catches it."""


class GracefulPlays(April):
    """Five members with aether_graceful. ``seen``: the wanted counts before each step."""

    def __init__(self, folder, patches, names=("cart", "mail"), instances=4, **switches):
        super().__init__(folder, patches, 5, **{**TOPICS, **switches})
        self.slices = names
        for name in names:
            self.put_jar(artifact(name))
        self.cluster.deploy("shop", **dict.fromkeys(names, instances))
        self.counts = {"slice_instances": f"{20 * instances}%"}
        self.seen = []
        self.undrained = []
        self.before_step = {}

    def hosts(self):
        return [{**host, "graceful": True} for host in super().hosts()]

    def step(self, step, **options):
        self.before_step.pop(step.get("number"), lambda: None)()
        self.seen.append(self.wanted())
        return super().step({**step, "graceful": {"mark": "/mark"}}, **options)

    def _service(self, name, state, peers):
        if name in self.cluster.running() and self.cluster.get(name, "/api/node/slices").get(
            "slices"
        ):
            self.undrained.append(name)
        return super()._service(name, state, peers)

    def wanted(self):
        shown = self.cluster.get(self.cluster.running()[0], "/api/slices")["slices"]
        return {entry["targetInstances"] for entry in shown}

    def assert_whole(self, instances):
        assert self.wanted() == {instances}
        assert {len(self.cluster.hosts(name)) for name in self.slices} == {instances}
        assert not self.cluster.unreachable(*self.slices)
        assert self.cluster.losing("cart", "mail") == []
        assert not list(self.folder.glob("pragmatica.aether/drain-*.json"))


@pytest.fixture
def five(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with contextlib.ExitStack() as stack:
        yield lambda **options: stack.enter_context(
            contextlib.closing(GracefulPlays(tmp_path, monkeypatch, **options))
        )


@pytest.mark.lengthy
@pytest.mark.parametrize("leaving", ["n5,n4", pytest.param("n5,n1", marks=slow)])
def test_the_counts_fall_before_the_first_step_as_the_plan_says(five, leaving):
    plays = five(forgets_scaling=True)
    removal = {"change": "remove", "remove": leaving.split(","), "allow_overload": True}
    summary = plays.task(plan_info, hosts=plays.hosts(), **removal, **plays.counts)["msg"]
    assert "before the first step: cart, mail 4 -> 2." in summary
    assert "at the end: cart, mail 2 -> 3." in summary
    assert "During steps 1 to 5, only 2 of the 3" in summary
    plays.run(f"pragmatica.aether.remove_node -e aether_remove={leaving}")
    assert plays.seen == [{2}] * 5
    assert plays.undrained == []
    plays.assert_whole(3)


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("leaving", "names"),
    [
        ("n5,n1", ("cart", "mail", "tax", "pay")),  # a step drains n1
        ("n5,n4", ("cart", "mail", "tax", "pay")),  # needs a drain before the first step
        pytest.param("n5,n1", ("cart", "mail", "news", "stock"), marks=slow),
        pytest.param("n5,n1", ("cart", "mail", "a", "b"), marks=slow),
    ],
)
def test_no_count_rises_again_for_a_route_on_a_leaving_member(five, leaving, names):
    """The names decide where the leader unloads, and so which members the tables forget."""
    plays = five(names=names, forgets_scaling=True)
    plays.run(f"pragmatica.aether.remove_node -e aether_remove={leaving}")
    assert set().union(*plays.seen) == {2}
    assert plays.undrained == []
    plays.assert_whole(3)


@pytest.mark.lengthy
@pytest.mark.parametrize("failing", ["note", "activate"])
def test_a_failed_drain_before_the_first_step_does_not_end_the_removal(five, monkeypatch, failing):
    """It fails before the member is drained, or leaves that member off duty."""

    def fail(*_arguments):
        failures.append(failing)
        raise AetherError("write_failed", "No member has taken the write.")

    def announce_and_fail(*arguments):
        with monkeypatch.context() as patches:
            patches.setattr({"note": Debts, "activate": Moves}[failing], failing, fail)
            announce(*arguments)

    failures = []
    announce = Owner.announce_instances_on
    monkeypatch.setattr(Owner, "announce_instances_on", announce_and_fail)
    plays = five(names=("cart", "mail", "tax", "pay"), forgets_scaling=True)
    plays.run(REMOVE)
    assert failures
    assert plays.cluster.running() == ["n1", "n2", "n3"]
    plays.assert_whole(3)


@slow
def test_without_the_variable_the_previous_counts_come_back(five):
    plays = five(instances=3)
    plays.counts = {}
    plays.run(REMOVE)
    assert plays.seen[0] == {2}
    plays.assert_whole(3)


@slow
def test_what_the_autoscaler_adds_goes_while_members_are_free(five):
    plays = five()
    plays.before_step[2] = lambda: plays.cluster.autoscale_to("cart", 3)
    plays.run(REMOVE)
    assert plays.seen[1:3] == [{2, 3}, {2}]
    plays.assert_whole(3)


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("unloads", "command", "instances"),
    [
        pytest.param(0, REMOVE, 3, marks=slow),
        pytest.param(3, REMOVE, 3, marks=slow),
        pytest.param(0, "pragmatica.aether.add_node", 4, marks=slow),
        pytest.param(1, "pragmatica.aether.add_node", 4, marks=slow),
        (3, "pragmatica.aether.add_node", 4),
    ],
)
def test_a_removal_that_is_killed_ends_with_the_counts_of_the_inventory(
    five, monkeypatch, unloads, command, instances
):
    def scale_until_killed(*arguments):
        if len(scaled) == unloads:
            raise Killed
        scaled.append(arguments)
        scale(*arguments)

    plays = five()
    scale = Moves.scale
    scaled = []
    with monkeypatch.context() as patches, pytest.raises(Killed):
        patches.setattr(Moves, "scale", scale_until_killed)
        plays.run(REMOVE)
    assert plays.seen == []
    for texts in (plays.disks.ask([name], "read_drains", 5).values[name] for name in plays.names):
        [restore] = filter(None, (json.loads(text).get("restore") for text in texts))
        assert [(noted["from"], noted["to"]) for noted in restore.values()] == [(3, 2)] * 2
    plays.run(command)
    plays.assert_whole(instances)


@slow
def test_without_room_the_plan_says_so_and_the_removal_goes_on(five):
    """Each slice runs everywhere, and each unload costs all of them another known host."""
    names = ("cart", "mail", "news", "pay", "stock", "tax")
    plays = five(names=names, instances=5, unloads="cart=n1 mail=n2 news=n3 pay=n4 stock=n5")
    removal = {"change": "remove", "remove": ["n5", "n4"], "allow_overload": True}
    summary = plays.task(plan_info, hosts=plays.hosts(), **removal, **plays.counts)["msg"]
    assert "may stop without a drain" in summary
    plays.run(REMOVE)
    assert plays.cluster.running() == ["n1", "n2", "n3"]
    plays.assert_whole(3)


@slow
def test_a_removal_that_has_begun_by_hand_does_not_require_the_room(five):
    names = ("cart", "mail", "news", "tax")
    plays = five(names=names, instances=3, unloads="cart=n1 mail=n2 news=n3")
    for member in ("n5", "n4"):
        plays.task(drain, name=member)
    result = plays.task(counts, leaving=["n5", "n4"], most_instances=2)
    assert max(result["diff"]["after"].values()) == 3


@slow
def test_a_removal_that_is_stuck_after_a_drain_leaves_the_rest_to_its_steps(five, monkeypatch):
    def get_stuck(guard, counts, note, leeway):
        make_room(guard, {artifact("mail"): 2}, lambda _lowered: note(counts), leeway)
        guard._drain("n2")
        raise AetherError("routes_at_risk", "cart stays at 4 instances.")

    make_room = removal_room.make_room
    monkeypatch.setattr(removal_room, "make_room", get_stuck)
    plays = five()
    plays.run(REMOVE)
    assert plays.seen[0] == {2, 4}
    assert plays.undrained == []
    plays.assert_whole(3)
