# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each change of counts does what its plan says, with every key, and whatever came before it."""

import json
import time
from collections.abc import Callable
from dataclasses import dataclass
from itertools import product
from unittest.mock import patch

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    repeated_writes,
)
from support.clusters.outcomes import Outcomes
from support.clusters.routed import artifact
from support.plays.readme_plays import SLICES, readme_plays

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]

CART, MAIL = map(artifact, SLICES)
DRAINED = "n2"
REPEATED_AFTER = 30  # seconds after which a node may repeat a write
REPEATED_WITHIN = repeated_writes.REPEATED_WITHIN  # before unit_clock.py shortens it


def each(count, version="1.0.0"):
    return {artifact(name, version): count for name in SLICES}


# --- the changes


def scale(plays, dry=False):
    return plays.scale_slices(dry, artifact=MAIL, instances=2)


def scale_of_five(plays, dry=False):
    return plays.scale_slices(dry, artifact=MAIL, instances=3)


def deploy(plays, dry=False):
    return plays.deploy("1.1.0", dry)


def drain(plays, dry=False):
    """Drain a member, and put it back on duty."""
    lines = plays.drain(dry, name="n3", make_room=True)
    if not dry:
        assert not plays.cluster.get("n3", "/api/node/slices")
        assert "n3" in Outcomes(plays).off_duty()
        plays.drain(name="n3", state="active")
    return lines


def restart(plays, dry=False):
    return plays.change("restart", dry)


def upgrade(plays, dry=False):
    return plays.change("upgrade", dry, trial_seconds=1.0)


def grow(plays, dry=False):
    return plays.change("add", dry)


def shrink(plays, dry=False):
    return plays.change("remove", dry, remove=["n5", "n4"])


def replace(plays, dry=False):
    return plays.change("replace", dry, replace="n3", confirmed_dead=["n3"])


@dataclass(frozen=True)
class Change:
    """``counts``: those at its end. ``prepare``: what happens before its command.

    ``by_hand``: the slices whose count it sets against the inventory.
    """

    play: Callable
    counts: dict
    prepare: Callable = lambda plays: None
    size: int = 3
    share: str = "80%"
    by_hand: tuple = ()


CHANGES = {
    "scale": Change(scale, {CART: 3, MAIL: 2}, by_hand=(MAIL,)),
    "scale_of_five": Change(
        scale_of_five, {CART: 5, MAIL: 3}, size=5, share="100%", by_hand=(MAIL,)
    ),
    "deploy": Change(deploy, each(3, "1.1.0")),
    "drain": Change(drain, each(3)),
    "drain_of_five": Change(drain, each(4), size=5),
    "restart": Change(restart, each(3)),
    "upgrade": Change(upgrade, each(3), lambda plays: plays.name_another_jar()),
    "grow": Change(grow, each(4), lambda plays: plays.add_hosts("n4", "n5")),
    "shrink": Change(shrink, each(3), size=5),
    "shrink_from_everywhere": Change(shrink, each(3), size=5, share="100%"),
    "replace": Change(replace, each(3), lambda plays: plays.lose_host("n3")),
}

# --- the beginnings


class Killed(BaseException):
    """No handler of the collection catches it."""


def no_drain(plays):
    pass


def held(plays):
    plays.drain(name=DRAINED, make_room=True)


def killed(plays):
    """The run ends directly after its request to drain, which the cluster then carries out."""
    write = Client.write
    has_ended = []

    def write_until_killed(client, endpoint, method, path, *more, **named):
        if not has_ended:
            answer = write(client, endpoint, method, path, *more, **named)
            if path != f"/api/node/drain/{DRAINED}":
                return answer
            has_ended.append(True)
        raise Killed

    with patch.object(Client, "write", write_until_killed), pytest.raises(Killed):
        held(plays)
    wait_until_drained(plays.cluster)


def wait_until_drained(cluster):
    path = f"/api/node/lifecycle/{DRAINED}"
    cluster.wait(lambda: cluster.get("n1", path)["state"] == "DECOMMISSIONED", "the drain")


# --- the table

ROLES = ("ADMIN", "OPERATOR")
VARIANTS = ("drain_of_five", "shrink_from_everywhere")
WITHOUT_ROOM = ("deploy", "drain")  # these need the member that the user holds
slow = pytest.mark.slow


def cases():
    for name, role, beginning in product(CHANGES, ROLES, (no_drain, held, killed)):
        if (name, beginning) == ("scale", held):  # the drain has set that very count
            continue
        is_usual = role == "OPERATOR" if name != "scale_of_five" else beginning is held
        is_quick = name not in VARIANTS and (is_usual or (name, role) == ("deploy", "ADMIN"))
        title = f"{name}-{role}-{beginning.__name__}"
        yield pytest.param(name, role, beginning, id=title, marks=() if is_quick else slow)


def refusal_of(play, plays, dry=False):
    """Run it, and return its refusal. Empty if it has succeeded."""
    try:
        last_lines = play(plays, dry)
    except AetherError as error:
        if error.kind != "refused":
            raise
        return error.message
    assert not plays.last.promised & plays.last.undrained, last_lines
    return ""


@pytest.mark.parametrize(("name", "role", "beginning"), list(cases()))
def test_a_change_ends_with_the_wanted_counts(tmp_path, name, role, beginning):
    change = CHANGES[name]
    with readme_plays(tmp_path, change.size, share=change.share) as plays:
        outcomes = Outcomes(plays)
        counts = outcomes.counts()
        beginning(plays)
        plays.use_key(role)
        change.prepare(plays)

        before = outcomes.writes()
        dry_refusal = refusal_of(change.play, plays, dry=True)
        outcomes.assert_no_write_since(before)
        refusal = refusal_of(change.play, plays)

        assert bool(dry_refusal) == bool(refusal), dry_refusal or refusal
        if beginning is held and name in WITHOUT_ROOM:
            assert refusal
        elif refusal:
            assert (name, role) == ("deploy", "OPERATOR"), refusal  # it deletes a blueprint
            assert "API key" in refusal
        if refusal and beginning is not killed:
            outcomes.assert_no_write_since(before)
        expected = (counts, ()) if refusal else (change.counts, change.by_hand)

        if beginning is held and DRAINED in outcomes.off_duty():
            room = len(plays.names) - 1
            outcomes.assert_counts({a: min(count, room) for a, count in expected[0].items()})
        else:
            outcomes.assert_whole(*expected)
        if beginning is held:
            plays.drain(name=DRAINED, state="active")
            outcomes.assert_whole(*expected)


# --- several commands in a row


@pytest.mark.parametrize("share", ["80%", pytest.param("100%", marks=slow)])
def test_an_operator_restarts_grows_and_shrinks_a_cluster(tmp_path, share):
    with readme_plays(tmp_path, share=share) as plays:
        outcomes = Outcomes(plays)
        plays.use_key("OPERATOR")
        assert refusal_of(restart, plays) == ""
        assert plays.last.promised == {"n1", "n2", "n3"}
        outcomes.assert_whole(each(3))
        plays.add_hosts("n4", "n5")
        assert refusal_of(grow, plays) == ""
        outcomes.assert_whole(each(4 if share == "80%" else 5))
        assert refusal_of(shrink, plays) == ""
        outcomes.assert_whole(each(3))


def test_an_operator_holds_a_drain_and_ends_it(tmp_path):
    with readme_plays(tmp_path) as plays:
        outcomes = Outcomes(plays)
        plays.use_key("OPERATOR")
        held(plays)
        outcomes.assert_counts(each(2))
        assert outcomes.off_duty() == {DRAINED}
        plays.drain(name=DRAINED, state="active")
        outcomes.assert_whole(each(3))


@pytest.mark.parametrize("name", ["upgrade", pytest.param("restart", marks=slow)])
def test_a_plan_says_that_it_ends_a_held_drain_and_the_counts_return(tmp_path, name):
    with readme_plays(tmp_path) as plays:
        held(plays)
        CHANGES[name].prepare(plays)
        CHANGES[name].play(plays)
        summary = plays.last.plan["summary"]
        Outcomes(plays).assert_whole(each(3))
        assert [line for line in summary if DRAINED in line and "duty" in line], summary


# --- the controller's clock


@pytest.mark.parametrize("seconds_ahead", [300, pytest.param(0, marks=slow)])
def test_a_controller_that_is_ahead_waits_after_a_start(tmp_path, monkeypatch, seconds_ahead):
    with readme_plays(tmp_path, clock_ahead=-seconds_ahead) as plays:
        scale(plays)
        monkeypatch.setattr(repeated_writes, "REPEATED_WITHIN", REPEATED_WITHIN)
        raised_at = time.monotonic()
        plays.cluster.scale("mail", 3)
        scale(plays)
        assert time.monotonic() - raised_at > REPEATED_AFTER
        assert len(plays.cluster.hosts("mail")) == 2


def test_a_controller_that_is_behind_does_not_wait_for_an_old_start(tmp_path, monkeypatch):
    with readme_plays(tmp_path, clock_ahead=600) as plays:
        monkeypatch.setattr(repeated_writes, "REPEATED_WITHIN", REPEATED_WITHIN)
        time.sleep(REPEATED_WITHIN + 1)
        began = time.monotonic()
        scale(plays)
        assert time.monotonic() - began < REPEATED_AFTER / 2
        assert len(plays.cluster.hosts("mail")) == 2


# --- drains that release 0.12.0 has left behind

NOTE_OF_0_12 = {
    "format": 1,
    "node": DRAINED,
    "restore": {
        CART: {"from": 3, "minimum": 3, "to": 2},
        MAIL: {"from": 3, "minimum": 3, "to": 2},
    },
    "owner": "root@controller",
    "since": "2026-01-31T12:00:00Z",
    "written": 1769860805000,
}
ENDS_OF_0_12 = {
    "held": {"phase": "drained", "hold": True},
    "killed": {"phase": "draining", "hold": True},
    "killed_step": {"phase": "draining", "hold": False},
}
BLUEPRINT_OF_0_12 = """id = "org.example:shop:1.0.0"
[[slices]]
# pragmatica.aether has set minAvailable. Its default was 2
instances = 3
minAvailable = {minimum}
artifact = "org.example:cart:1.0.0"
[[slices]]
# pragmatica.aether has set minAvailable. Its default was 2
instances = 3
minAvailable = {minimum}
artifact = "org.example:mail:1.0.0"
"""


def leave_drain_of_0_12(plays, end):
    cluster = plays.cluster
    kept_file = json.dumps(BLUEPRINT_OF_0_12.format(minimum=3))
    override = {"key": "aether-blueprint.2765d85bfc008da6", "value": kept_file}
    cluster.post("n1", "/api/config", override)
    cluster.post("n1", "/api/blueprint", BLUEPRINT_OF_0_12.format(minimum=2))
    for name in SLICES:
        cluster.scale(name, 2)
    cluster.post("n1", f"/api/node/drain/{DRAINED}")
    wait_until_drained(cluster)
    note = {**NOTE_OF_0_12, **ENDS_OF_0_12[end], "endpoints": sorted(cluster.endpoints.values())}
    files = [plays.folder / "hosts" / name / "drains" / "n2.json" for name in plays.names]
    for file in [*files, plays.notes_folder / "drain-n2-f6e1259d.json"]:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(json.dumps(note))


def activate(plays):
    plays.drain(name=DRAINED, state="active")


def settle(plays):
    plays.drain(state="settled")


@pytest.mark.parametrize("role", [pytest.param("ADMIN", marks=slow), "OPERATOR"])
@pytest.mark.parametrize(
    ("end", "play"),
    [
        ("held", activate),
        ("held", restart),
        ("killed", settle),
        pytest.param("killed", restart, marks=slow),
        ("killed_step", settle),
        pytest.param("killed_step", restart, marks=slow),
    ],
)
def test_a_drain_of_0_12_ends_with_the_right_counts(tmp_path, end, play, role):
    unharmed = {"unloads": "cart=n2 mail=n2", "drops_subscriptions": False}
    with readme_plays(tmp_path, **unharmed) as plays:
        leave_drain_of_0_12(plays, end)
        plays.use_key(role)
        play(plays)
        Outcomes(plays).assert_whole(each(3))
