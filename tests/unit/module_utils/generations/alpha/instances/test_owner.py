# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One owner changes counts and minimums. What it cannot do, or what may cost requests, is said."""

import re
import time
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import (
    executor,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains.drain import (  # noqa: E501
    settle,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    applying,
    owner,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.via_leader import (
    WriteFailed,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from support.clusters.fakes import run
from support.clusters.outcomes import Outcomes
from support.clusters.routed import artifact, routed_cluster
from support.clusters.subscribers import connect
from support.plays.readme_plays import readme_plays

pytestmark = pytest.mark.usefixtures("quick")

ALPHA = Path(owner.__file__).parents[1]
CART = artifact("cart")
SHOP = f'id = "{artifact("shop")}"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
OF_0_11 = SHOP.replace("instances = 3\n", "").replace(
    "]]\n", "]]\nminAvailable = 1\ninstances = 3\n"
)
SECTION = '[deployment]\nstrategy = "rolling"\n'


def numbers(cluster, name=CART):
    shown = cluster.get("n1", "/api/slices")["slices"]
    (own,) = [entry for entry in shown if entry["artifact"] == name]
    return own["targetInstances"], own["minInstances"]


def reject_blueprints(monkeypatch):
    def reject(*_arguments):
        raise WriteFailed("write_failed", "Artifact not found in local repository.")

    monkeypatch.setattr(applying, "send_blueprint", reject)


@pytest.mark.parametrize(
    ("call", "file"),
    [
        (r"\bOwner\(", "owner.py"),
        (r"\bMoves\(", "owner.py"),
        (r"intents\.store\(", "debts.py"),
        (r"dialect\.apply\(", "applying.py"),
    ],
)
def test_one_place_does_it(call, file):
    texts = {path.name: path.read_text(encoding="utf-8") for path in ALPHA.rglob("*.py")}
    assert [name for name, text in texts.items() for _call in re.findall(call, text)] == [file]


def test_only_the_owners_folder_changes_counts_and_minimums_by_a_blueprint():
    calls = r"(?<![.\w])(apply_again|set_minimums|(align|restore)_blueprints)\("
    files = [path for path in ALPHA.rglob("*.py") if re.search(calls, path.read_text("utf-8"))]
    assert {path.parent.name for path in files} == {"instances"}


def test_a_member_is_spared_only_while_it_is_drained():
    """A canary's step ends other drains in between, and may then have to drain its member."""
    with routed_cluster(3, {"cart": 2}) as cluster, connect(cluster) as session:
        leader = session.look().leader
        own = owner.owner_of(session)

        def receiver(count):
            own.moves.scale(CART, count)
            return session.actions[-1]["node"]

        with own.asking_last(leader):
            settle(session)
            assert receiver(3) != leader
        assert receiver(2) == leader


def test_no_member_is_drained_for_routes_while_another_one_drains():
    """A second drain would take the free members that the first one needs."""
    with routed_cluster(5, {"cart": 2}) as cluster:
        forgotten = cluster.hosts("cart")[0]
        idle = min(set(cluster.ids).difference(cluster.hosts("cart")))
        for node in cluster.nodes.values():
            node.routes.forget(forgotten)

        def drained_for_routes():
            with connect(cluster) as session:
                session.look()
                owner.owner_of(session).announce_instances_on([forgotten], seconds=60.0)
                return [a["path"] for a in session.actions if "/node/drain/" in a["path"]]

        with pytest.MonkeyPatch.context() as patches:
            show_as_draining(patches, idle)
            assert drained_for_routes() == []
        assert drained_for_routes() == [f"/api/node/drain/{forgotten}"]


def show_as_draining(patches, member):
    read_view = v1.read_view

    def with_drain(*asked):
        view = read_view(*asked)
        return replace(view, lifecycle={**view.lifecycle, member: "DRAINING"})

    patches.setitem(vars(v1), "read_view", with_drain)


def test_the_end_of_a_drain_keeps_a_count_that_has_risen_since():
    with routed_cluster(5, {"cart": 3}, routed="") as cluster:
        with connect(cluster) as session:
            session.look()
            owner.owner_of(session).debts.note("n2", {CART: 2})
        cluster.scale("cart", 4)
        run(drain, cluster, name="n2", state="active")
        assert numbers(cluster)[0] == 4


@pytest.mark.lengthy
def test_a_step_gives_the_reason_of_a_rejected_blueprint_in_the_last_lines(tmp_path, monkeypatch):
    with readme_plays(tmp_path) as plays:
        reject_blueprints(monkeypatch)
        last_lines = plays.change("restart")
        assert re.search(r"n2 stopped without a complete drain.*Artifact not found", last_lines)
        Outcomes(plays).assert_whole({CART: 3, artifact("mail"): 3})


@pytest.mark.lengthy
def test_a_minimum_that_cannot_be_restored_stays_owed_and_blocks_no_playbook(tmp_path):
    with readme_plays(tmp_path) as plays:
        plays.drain(name="n2", make_room=True)
        with pytest.MonkeyPatch.context() as patches:
            reject_blueprints(patches)
            with pytest.raises(AetherError, match="Artifact not found"):
                plays.drain(name="n2", state="active")
            assert "Artifact not found" in plays.task(drain, state="settled")["warnings"][0]
        assert numbers(plays.cluster) == (3, 2)
        plays.task(drain, state="settled")
        Outcomes(plays).assert_whole({CART: 3, artifact("mail"): 3})


@pytest.mark.lengthy
@pytest.mark.parametrize("text", [SHOP, SHOP + SECTION], ids=["maven", "sections"])
def test_a_lowered_count_stays_lowered_under_a_new_leader(text):
    with routed_cluster(3, {"cart": 3}, routed="", forgets_scaling=True) as cluster:
        run(blueprint, cluster, content=text, slice_instances="100%")
        run(drain, cluster, name="n3", make_room=True)
        (stored,) = cluster.get("n1", f"/api/blueprint/{artifact('shop')}")["slices"]
        assert stored["instances"] == 2
        run(drain, cluster, name="n3", state="active")
        assert not run(blueprint, cluster, content=text, slice_instances="100%")["changed"]


@pytest.mark.lengthy
@pytest.mark.parametrize("share", ["80%", None], ids=["held", "the default minimum"])
def test_a_version_leaves_with_its_count_as_its_minimum(tmp_path, monkeypatch, share):
    def note_numbers(_executor, *arguments):
        left_with.append(numbers(plays.cluster))
        return send(_executor, *arguments)

    left_with = []
    send = executor.Executor._send_blueprint
    with readme_plays(tmp_path, size=5, share=share) as plays:
        monkeypatch.setattr(executor.Executor, "_send_blueprint", note_numbers)
        plays.deploy("1.1.0")
    count, minimum = left_with[0]
    assert count == minimum


@pytest.mark.parametrize("cause", ["a drain", "an unload"])
def test_the_last_lines_name_an_announced_gap_with_its_time(tmp_path, cause):
    """The member without instances knows only one host, and no other member may be drained."""
    with routed_cluster(4, {"cart": 4, "mail": 4}, unloads="cart=n4 mail=n4") as cluster:
        for name in ("cart", "mail"):
            cluster.scale(name, 3)
        for node in cluster.nodes.values():
            node.routes.forget("n1")
            node.routes.forget("n3")
        began = time.time()
        with connect(cluster, folder=str(tmp_path)) as session:
            session.look()
            if cause == "a drain":
                leeway = owner.Leeway("n2", spared=cluster.ids)
                owner.owner_of(session).before_drain(leeway, keep_room=True)
            else:
                owner.owner_of(session).lower_at_once({CART: 2})
    (warning,) = StepLog(str(tmp_path)).warnings(began)
    assert re.match(r"Warning: Requests to cart, mail may have failed .* [\d:]{8} UTC", warning)


def test_site_warns_of_a_minimum_that_0_11_may_have_written():
    with routed_cluster(3, {"cart": 3}, routed="") as cluster:
        cluster.post(
            "n1", "/api/config", {"key": note_of(artifact("shop")), "value": as_note(OF_0_11)}
        )
        (warning,) = run(counts, cluster, slice_instances="80%")["warnings"]
        assert "Run the playbook deploy" in warning
        run(blueprint, cluster, content=SHOP + "minAvailable = 1\n", slice_instances="80%")
        assert run(counts, cluster, slice_instances="80%")["warnings"] == []
        assert numbers(cluster) == (3, 1)


@pytest.mark.lengthy
def test_no_minimum_is_written_while_that_is_unsafe():
    """A write would leave the member that starts out of sync."""
    with routed_cluster(4, {"cart": 3}, routed="") as cluster:
        run(blueprint, cluster, content=SHOP, slice_instances=3)
        run(blueprint, cluster, artifact=CART, instances=2)
        cluster.scale("cart", 3)
        cluster.kill("n4")
        cluster.start("n4", never_ready=True)
        cluster.wait(lambda: cluster.request("GET", "n4", "/health/ready")[0] == 503, "n4 to start")
        with connect(cluster) as session:
            session.look()
            _remarks, warnings = session.slices.hold_counts({CART: 3})
        assert "autoscaler may lower the count of cart" in warnings[0]
        assert numbers(cluster) == (3, 2)
