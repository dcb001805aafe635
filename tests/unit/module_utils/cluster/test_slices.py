# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Blueprints: what is one, what a change would do, what speaks against it, and whether it is true."""

from __future__ import annotations

import math

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import blueprints, slice_plan, slice_table
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import refusals
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from support.clusters.builders import cluster, gone, member
from hypothesis import given
from hypothesis import strategies as st

THREE = ["n1", "n2", "n3"]
CART, SHOP, PAY = "org.example:cart:1.0.0", "org.example:checkout:1.0.0", "org.example:pay:1.0.0"
ALL = tuple(slice_plan.ALLOWABLE)


def deployed(**counts):
    """An observation of three members; ``cart=(2, 1)``: two wanted and active, at least one."""
    names = {"cart": CART, "shop": SHOP, "pay": PAY}
    instances = tuple(Instance(names[k], n, "ACTIVE") for k, (count, _) in counts.items() for n in THREE[:count])
    targets, least = {names[k]: c for k, (c, _) in counts.items()}, {names[k]: m for k, (_, m) in counts.items()}
    return cluster(*(member(n, THREE, instances=instances, targets=targets, minimums=least) for n in THREE))


def seen(observation):
    return observation.layout


def made(identity="org.example:all:1.0.0", **counts):
    names = {"cart": CART, "shop": SHOP, "pay": PAY}
    blueprint, findings = blueprints.from_data(identity, [dict({"artifact": names.get(k, k), "instances": c}, **({"minAvailable": m} if m else {})) for k, (c, m) in counts.items()])
    assert not findings
    return blueprint


def codes(plan):
    return [r.code for r in plan.refusals]


# --- reading -------------------------------------------------------------------------------------------------------------


def test_a_blueprint_is_read_with_the_products_defaults():
    blueprint, findings, remarks = blueprints.read_user_blueprint('id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\n[[slices]]\nartifact = "%s"\ninstances = 5\n' % (CART, SHOP))
    assert not findings and not remarks
    assert blueprint.slices == (blueprints.Slice(CART, 3, 2), blueprints.Slice(SHOP, 5, 3)) and "instances = 5" in blueprint.text


def test_everything_that_is_wrong_is_said_at_once():
    text = 'id = "Shop"\n[[slices]]\nartifact = "example:Cart:1"\ninstances = 0\n[[slices]]\ninstances = 2\nminAvailable = 3\n[[slices]]\nartifact = "%s"\n[[slices]]\nartifact = "org.example:cart:2.0.0"\n' % CART
    blueprint, findings, _ = blueprints.from_toml(text)
    told = "\n".join(findings)
    assert blueprint is None and len(findings) == 6
    for part in ("id: 'Shop'", "'example:Cart:1'", "instances: is 0", "slices[2].artifact is missing", "slices[2].minAvailable: is 3", "org.example:cart is given 2 times"):
        assert part in told


def test_slips_of_the_pen_are_remarked_and_what_is_no_toml_is_refused():
    _, findings, remarks = blueprints.from_toml('id = "org.example:shop:1.0.0"\nname = "x"\n[[slices]]\nartifact = "%s"\ninstance = 3\n' % CART)
    assert not findings and len(remarks) == 2 and "unknown key slices[1].instance" in remarks[1]
    assert "not valid TOML" in blueprints.from_toml("id = ")[1][0]
    assert "[[slices]]" in blueprints.from_toml('id = "org.example:shop:1.0.0"\nslices = 3\n')[1][0]
    assert "none given" in blueprints.from_toml('id = "org.example:shop:1.0.0"\n')[1][0]


@pytest.mark.parametrize("bad", ["org.example:cart", "org.example:cart:1.0", "org:cart:1.0.0", "org.example:cart:1.0.0\n", "org.example:-cart:1.0.0", "org.example:cart:1.0.0 --instances=9", 7, None])
def test_coordinates_that_are_none(bad):
    assert blueprints.coordinate_findings(bad, "here")


PART = st.from_regex(r"[a-z][a-z0-9_-]{0,5}", fullmatch=True)
COORDINATES = st.builds(
    lambda g, h, a, v, q: "%s.%s:%s:%d.%d.%d%s" % (g, h, a, *v, q),
    PART, PART, st.from_regex(r"[a-z0-9]{1,5}(-[a-z0-9]{1,4})?", fullmatch=True), st.tuples(*[st.integers(0, 99)] * 3), st.sampled_from(["", "-rc1", "-SNAPSHOT"]),
)
COUNTED = st.lists(st.tuples(COORDINATES, st.integers(1, 9), st.integers(1, 9)), min_size=1, max_size=5, unique_by=lambda t: t[0].rsplit(":", 1)[0])


@pytest.mark.lengthy
@given(COORDINATES, COUNTED)
def test_what_is_made_from_data_reads_back_the_same(identity, entries):
    data = [{"artifact": a, "instances": c, "minAvailable": min(c, m)} for a, c, m in entries]
    blueprint, findings = blueprints.from_data(identity, data)
    again, second, remarks = blueprints.from_toml(blueprint.text)
    assert not findings and not second and not remarks
    assert (again.id, again.slices) == (blueprint.id, blueprint.slices)


@given(st.text(max_size=80))
def test_no_text_makes_it_fall_over(text):
    blueprint, findings, _ = blueprints.from_toml(text)
    assert (blueprint is None) == bool(findings)


VALUES = st.none() | st.booleans() | st.integers(-3, 9) | st.text(max_size=5) | st.floats(allow_nan=False)


@pytest.mark.lengthy
@given(VALUES, st.lists(st.dictionaries(st.sampled_from(blueprints.SLICE_KEYS), VALUES), max_size=3))
def test_no_data_makes_it_fall_over(identity, entries):
    blueprint, findings = blueprints.from_data(identity, entries)
    assert (blueprint is None) == bool(findings)


# --- deciding ------------------------------------------------------------------------------------------------------------


def test_scaling_says_what_changes_and_waits_for_it():
    plan = slice_plan.plan_scale(seen(deployed(cart=(2, 1))), CART, 3)
    assert (plan.step, plan.changes, plan.wanted, plan.refusals) == ("scale", ["%s: 2 -> 3" % CART], {CART: 3}, ())
    same = slice_plan.plan_scale(seen(deployed(cart=(2, 1))), CART, 2)
    assert (same.step, same.changes, same.wanted) == ("none", [], {CART: 2})


def test_what_scaling_is_refused_for():
    view = seen(deployed(cart=(3, 2)))
    wide = slice_plan.plan_scale(view, CART, 5)
    assert codes(wide) == ["unplaceable"] and "need to increase slice capacity by 2 " in wide.refusals[0].sentence and wide.refusals[0].option == "allow_unplaceable: true"
    taken = slice_plan.plan_scale(view, CART, 5, ["unplaceable"])
    assert not taken.refusals and taken.remarks and (taken.wanted, taken.slices[CART].instances) == ({CART: 3}, 5)
    low = slice_plan.plan_scale(view, CART, 1, ALL)
    assert codes(low) == ["below_minimum"] and "minAvailable" in low.refusals[0].sentence and low.refusals[0].option is None
    assert codes(slice_plan.plan_scale(view, "org.example:cart:1.0.1", 3, ALL)) == ["unknown_version"]
    assert codes(slice_plan.plan_scale(view, PAY, 3, ALL)) == ["unknown_slice"]


def test_a_node_off_duty_is_no_room_and_is_named():
    views = [member(n, THREE, lifecycle={"n1": "ON_DUTY", "n2": "ON_DUTY", "n3": "DRAINING"}, targets={CART: 2}, minimums={CART: 1}, instances=(Instance(CART, "n1", "ACTIVE"), Instance(CART, "n2", "ACTIVE"))) for n in THREE]
    look = cluster(*views)
    plan = slice_plan.plan_scale(seen(look), CART, 3, away=slice_plan.members_away(look))
    assert codes(plan) == ["unplaceable"]
    assert "there are 2. n3 is not on duty. Run status" in plan.refusals[0].sentence


def test_a_blueprint_that_is_there_changes_nothing():
    own = blueprints.Document("org.example:all:1.0.0", {CART: 2, SHOP: 3})
    plan = slice_plan.plan_apply(seen(deployed(cart=(2, 1), shop=(3, 2))), [own], made(cart=(2, 1), shop=(3, 2)))
    assert (plan.step, plan.changes, plan.refusals, plan.remarks) == ("none", [], (), ())


@pytest.mark.parametrize("wanted,change", [({"cart": (3, 1)}, "2 -> 3"), ({"cart": (2, 2)}, "the minimum 2"), ({"cart": (2, 1), "pay": (1, 1)}, "0 -> 1")])
def test_what_differs_is_applied(wanted, change):
    own = blueprints.Document("org.example:all:1.0.0", {CART: 2})
    plan = slice_plan.plan_apply(seen(deployed(cart=(2, 1))), [own], made(**wanted))
    assert plan.step == "apply" and change in "".join(plan.changes) and not plan.refusals


def test_a_count_that_was_scaled_differs_and_a_kept_count_that_is_old_does_too():
    own = blueprints.Document("org.example:all:1.0.0", {CART: 2})
    assert slice_plan.plan_apply(seen(deployed(cart=(3, 1))), [own], made(cart=(2, 1))).changes == ["%s: 3 -> 2" % CART]
    assert "of the blueprint" in slice_plan.plan_apply(seen(deployed(cart=(3, 1))), [own], made(cart=(3, 1))).changes[0]


def test_another_version_of_the_same_blueprint_is_for_the_playbook_deploy():
    old = blueprints.Document("org.example:all:0.9.0", {CART: 2})
    plan = slice_plan.plan_apply(seen(deployed(cart=(2, 1))), [old], made(cart=(2, 1)))
    assert "belongs to the blueprint org.example:all:0.9.0 already" in plan.refusals[0].sentence


def test_what_applying_is_refused_for_all_at_once():
    documents = [blueprints.Document("org.example:all:1.0.0", {CART: 2, PAY: 1}), blueprints.Document("org.example:other:1.0.0", {SHOP: 1})]
    view = seen(deployed(cart=(2, 1), shop=(1, 1), pay=(1, 1)))
    wanted = made(**{"org.example:cart:2.0.0": (4, 0), "shop": (1, 1)})
    plan = slice_plan.plan_apply(view, documents, wanted)
    assert sorted(codes(plan)) == ["dropped", "owned", "swap", "unplaceable"]
    assert {r.code: r.option for r in plan.refusals} == {"dropped": "prune: true", "owned": None, "swap": "allow_swap: true", "unplaceable": "allow_unplaceable: true"}
    pruned = slice_plan.plan_apply(view, documents, made(cart=(2, 1)), ["dropped"])
    assert codes(pruned) == ["downtime"] and CART in pruned.refusals[0].sentence and PAY in pruned.refusals[0].sentence
    consented = slice_plan.plan_apply(view, documents, made(cart=(2, 1)), ["dropped", "downtime"])
    assert (consented.step, consented.refusals, consented.gone) == ("replace", (), [PAY])


def test_dependencies_are_not_dropped():
    own = blueprints.Document("org.example:all:1.0.0", {CART: 2}, frozenset([SHOP]))
    plan = slice_plan.plan_apply(seen(deployed(cart=(2, 1), shop=(1, 1), pay=(1, 1))), [own], made(cart=(2, 1)))
    assert plan.step == "none" and plan.gone == []


def test_deleting_what_is_not_there_is_nothing():
    view = seen(deployed(cart=(2, 1)))
    assert slice_plan.plan_delete(view, [], "org.example:all:1.0.0").step == "none"
    plan = slice_plan.plan_delete(view, [blueprints.Document("org.example:all:1.0.0", {CART: 2})], "org.example:all:1.0.0")
    assert (plan.step, plan.gone) == ("delete", [CART])


@given(st.integers(1, 9), st.integers(1, 9), st.integers(1, 3), st.integers(1, 3))
@pytest.mark.lengthy
def test_a_plan_either_waits_for_what_can_be_had_or_is_refused(count, wanted, now, least):
    view = seen(deployed(cart=(now, min(now, least))))
    own = blueprints.Document("org.example:all:1.0.0", {CART: count})
    for plan in (slice_plan.plan_scale(view, CART, wanted), slice_plan.plan_apply(view, [own], made(cart=(wanted, 0)))):
        assert plan.refusals or plan.wanted == {CART: wanted}
        assert bool(plan.changes) == (plan.step != "none")
    allowed = slice_plan.plan_apply(view, [own], made(cart=(wanted, 0)), ALL)
    assert not allowed.refusals and allowed.wanted[CART] == min(wanted, 3)
    unchanged = wanted == now == count and min(now, least) == math.ceil(wanted / 2)
    assert (allowed.step == "none") == unchanged


def test_starting_nodes_and_a_lost_majority_speak_against_any_write():
    views = [member(n, THREE, ready=n != "n3") for n in THREE]
    (refusal,) = refusals.unsafe_to_write(cluster(*views))
    assert (refusal.code, refusal.option) == ("starting", "allow_starting: true")
    lost = cluster(member("n1", THREE), gone("n2"), gone("n3"))
    assert [r.code for r in refusals.unsafe_to_write(lost, allow_starting=True)] == ["no_majority"]


# --- true? ----------------------------------------------------------------------------------------------------------------


def made_plan(*slices):
    return slice_plan.SlicePlan(wanted={s.artifact: s.instances for s in slices}, slices={s.artifact: s for s in slices})


def lacks(observation, plan):
    return slice_plan.lacking(observation, plan)


def test_it_is_true_only_with_exactly_the_wanted_instances():
    plan = made_plan(blueprints.Slice(CART, 2, 0))
    assert lacks(deployed(cart=(2, 1)), plan) == []
    assert "%s has 3 of 2 active" % CART in lacks(deployed(cart=(3, 1)), plan)[0]
    active = (Instance(CART, "n1", "ACTIVE"), Instance(CART, "n2", "ACTIVE"))
    for extra in (active[:1], active[:1] + (Instance(CART, "n2", "ACTIVATING"),), active + (Instance(CART, "n3", "UNLOADING"),)):
        views = [member(n, THREE, targets={CART: 2}, instances=extra if n == "n1" else active) for n in THREE]
        assert len(lacks(cluster(*views), plan)) == 1 and " of 2 active" in lacks(cluster(*views), plan)[0]


@pytest.mark.parametrize("shown_as", ["n3", "n3-1"])
def test_an_instance_on_a_member_that_does_not_answer_is_none(shown_as):
    active = (Instance(CART, "n1", "ACTIVE"), Instance(CART, shown_as, "ACTIVE"))
    views = [member(n, THREE, targets={CART: 2}, instances=active) for n in THREE[:2]] + [gone("n3")]
    found = lacks(cluster(*views), made_plan(blueprints.Slice(CART, 2, 0)))
    assert len(found) == 1 and f"1 of 2 active ({shown_as} does not answer)" in found[0]


def test_a_minimum_that_is_not_shown_is_not_true():
    observation = deployed(cart=(2, 1))
    assert "%s does not have its new number and minimum yet" % CART in lacks(observation, made_plan(blueprints.Slice(CART, 2, 2)))[0]
    assert lacks(observation, made_plan(blueprints.Slice(CART, 2, 1))) == []


def test_what_is_stuck_is_named():
    placed = (Instance(CART, "n1", "ACTIVE"), Instance(CART, "n2", "ACTIVATING"), Instance(SHOP, "n1", "FAILED", "no port"))
    views = [member(n, THREE, targets={CART: 4, SHOP: 1}, instances=placed) for n in THREE]
    observation, plan = cluster(*views), made_plan(blueprints.Slice(CART, 4, 0), blueprints.Slice(SHOP, 1, 0), blueprints.Slice(PAY, 0, 0))
    told = "; ".join(lacks(observation, plan))
    assert "%s has 1 of 4 active (n2 is ACTIVATING)" % CART in told and "%s has 0 of 1 active (n1 is FAILED no port)" % SHOP in told
    assert slice_plan.progress(observation, plan) == "1 of 5 instances run. Waiting for cart, checkout to start."


def test_the_table_names_a_wanted_slice_without_instances_and_a_node_off_duty():
    views = [member(n, THREE, lifecycle={"n1": "ON_DUTY", "n2": "ON_DUTY", "n3": "DRAINING"}, targets={CART: 1, PAY: 2}, instances=(Instance(CART, "n1", "ACTIVE"),)) for n in THREE]
    table = slice_table.slice_table(cluster(*views))
    assert table[2].split() == ["pay:1.0.0", "0", "!", "2", "-", "-", "-", "-"] and table[3].split() == ["instances", "1", "1", "0", "off", "duty"]




def test_the_table_marks_what_is_not_as_wanted_and_out_of_balance():
    placed = tuple(Instance(a, "n1", "ACTIVE") for a in (CART, SHOP, PAY)) + (Instance(CART, "n2", "ACTIVE"), Instance(SHOP, "n2", "ACTIVATING"))
    views = [member(n, THREE, targets={CART: 2, SHOP: 2, PAY: 1}, minimums={CART: 1}, instances=placed) for n in THREE]
    observation = cluster(*views)
    table = slice_table.slice_table(observation)
    assert table[0].split() == ["SLICE", "ACTIVE", "WANTED", "MINIMUM", "n1", "n2", "n3"]
    assert table[1].split() == ["cart:1.0.0", "2", "2", "1", "x", "x", "-"] and table[2].split() == ["checkout:1.0.0", "1", "!", "2", "-", "x", "ACTIVATING", "-"]
    assert "3 !" in table[4]
    nobody = cluster(gone("n1"), gone("n2"), gone("n3"))
    assert slice_table.slice_table(nobody) == ["It is unknown where slices are: no member in sync with a quorum answers."] and slice_table.imbalance(nobody) == ({}, [])
    assert not [line for line in slice_table.slice_table(deployed(cart=(2, 1))) if "!" in line]




def test_a_table_without_room_for_the_members_names_them_below_each_slice(monkeypatch):
    monkeypatch.setattr(slice_table, "WIDTH", 44)
    table = slice_table.slice_table(deployed(cart=(2, 1), shop=(3, 1)))
    assert table[2:7:2] == ["  on n1, n2", "  on every member", "  on n1 (2), n2 (2), n3 (1)"]
