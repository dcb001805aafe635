# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deployment refuses, keeps and announces."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    predictions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    Slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.count_rule import (  # noqa: E501
    scaled_counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.libraries import (  # noqa: E501
    Library,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Handler,
    Manifest,
    MemberSettings,
    Resource,
    Route,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
    deploy,
)
from support.clusters.rc4_members import CART, SHOP, FiveMembers, Members, codes
from support.files.slice_jars import slice_jar

pytestmark = pytest.mark.usefixtures("quick_deployments")

UNCHECKED = {"check_path": None, "min_healthy_time": 0.0, "allow": ["no_check_path"]}
NEW_CART = "org.example:cart:1.1.0"
TAX = "org.example:tax:1.0.0"
FILE = SHOP % ("1.0.0", "1.0.0")


def conflicts(*manifests, listed=(CART, TAX)):
    by_artifact = {manifest.artifact: manifest for manifest in manifests}
    return [finding.code for finding in predictions.conflicts(listed, by_artifact, ())]


@pytest.mark.parametrize("envelope", ["7", "8", "1", "999", "1008", "x"])
def test_another_format_is_refused(envelope):
    (finding,) = predictions.unloadable([Manifest(CART, envelope=envelope)])
    assert f"Envelope-Version {envelope})" in finding.sentence


@pytest.mark.parametrize("envelope", ["1000", "1007", "dev", ""])
def test_a_format_that_nodes_load_is_taken(envelope):
    assert list(predictions.unloadable([Manifest(CART, envelope=envelope)])) == []


@pytest.mark.parametrize(
    ("one", "other", "are_equal"),
    [
        ("/a/{id}", "/a/{name:Long}", True),
        ("/a", "/a/", True),
        ("/a/{id}/b", "/a/{x}/b/", True),
        ("/a/{id}", "/a/export", False),
        ("/a/{id}", "/a/{id}/b", False),
        ("/a/{id}/b", "/a/{id}/c", False),
    ],
)
def test_two_slices_cannot_have_one_route(one, other, are_equal):
    cart = Manifest(CART, routes=(Route("GET", one, "public"),))
    tax = Manifest(TAX, routes=(Route("GET", other, "public"),))
    assert conflicts(cart, tax) == (["invalid"] if are_equal else [])


def test_a_topic_needs_a_subscriber_which_may_be_called_or_unread():
    cart = Manifest(CART, (Resource("Publisher", "sold"),))
    tax = Manifest(TAX, subscriptions=(Handler("sold", "onSold"),))
    assert conflicts(cart, tax, listed=[CART]) == ["no_subscriber"]
    assert conflicts(cart._replace(calls=(TAX,)), tax, listed=[CART]) == []
    assert conflicts(cart, tax) == conflicts(cart) == []


@pytest.mark.parametrize(("listed", "called"), [(CART, NEW_CART), (NEW_CART, CART)])
def test_a_caller_needs_the_listed_version(listed, called):
    manifests = Manifest(CART), Manifest(NEW_CART), Manifest(TAX, calls=(called,))
    assert conflicts(*manifests, listed=[listed, TAX]) == ["bound"]


@pytest.mark.parametrize(
    ("name", "loaded", "wanted", "fails"),
    [
        ("org.example:infra", "1.4.0", "1.3.0", False),
        ("org.example:infra", "1.2.0", "1.3.0", True),
        ("org.example:infra", "2.0.0", "1.3.0", True),
        ("org.example:shared", "1.2.0", "2.0.0", False),
        ("org.pragmatica-lite:core", "1.0.0", "1.0.0-rc4", False),
        ("org.pragmatica-lite:core", "1.0.0-rc10", "1.0.0-rc4", False),
        ("org.pragmatica-lite:core", "1.0.0-rc3", "1.0.0-rc4", True),
    ],
)
def test_a_library_must_fit_the_loaded_version(name, loaded, wanted, fails):
    library = Library(name, wanted, is_infra=name.endswith("infra"))
    manifests = [Manifest(CART, libraries=(library,))]
    findings = list(predictions.library_conflicts(manifests, [library._replace(version=loaded)]))
    assert [finding.level for finding in findings] == (["error"] if fails else [])


@pytest.mark.parametrize(
    ("kind", "section", "is_refused"),
    [
        ("HttpClient", "http", True),
        ("ConfigurationSection", "app", True),
        ("DurableEntity", "entities.own", False),
        ("PgSqlConnector", "database", False),
        ("Publisher", "sold", False),
    ],
)
def test_a_resource_needs_its_section_in_the_jar_or_on_each_member(kind, section, is_refused):
    cart = Manifest(CART, (Resource(kind, section),), sections=frozenset({"entities.own"}))
    member = MemberSettings("n1", frozenset({"database"}), "open", 8070)
    assert bool(list(predictions.missing_sections([cart], (), [member]))) is is_refused


@pytest.mark.parametrize(
    ("declared", "running", "new", "maximum", "kept"),
    [(3, 5, 3, 0, 5), (3, 5, 4, 0, 5), (3, 5, 3, 4, 4), (3, 4, 5, 0, None), (5, 5, 3, 0, None)],
)
def test_only_a_count_that_was_scaled_up_is_kept(declared, running, new, maximum, kept):
    slices = [Slice(NEW_CART, new, 2, maximum)]
    assert scaled_counts({CART: running}, [Slice(CART, declared, 2)], slices).get(NEW_CART) == kept


@pytest.mark.lengthy
@pytest.mark.parametrize("cluster_keeps", [True, False])
def test_a_scaled_slice_keeps_its_count_until_the_inventory_gives_one(tmp_path, cluster_keeps):
    with FiveMembers(tmp_path, keeps_instance_count=cluster_keeps).start_all() as cluster:
        first = cluster.build("1.0.0") | UNCHECKED
        cluster.task(deploy, **first)
        cluster.task(blueprint, artifact=CART, instances=5, stable_for=0.0)
        assert not cluster.task(deploy, **first)["changed"]
        for version in ("1.1.0", "1.2.0"):
            options = cluster.build(version) | UNCHECKED
            message = cluster.task(deploy, **options)["msg"]
            assert "keeps 5 instances" in message and "lowers" not in message
            assert cluster.active() == {f"org.example:cart:{version}": 5}
        cluster.task(deploy, slice_instances=4, **options)
        assert cluster.active() == {"org.example:cart:1.2.0": 4}


@pytest.mark.lengthy
def test_a_dry_run_refuses_what_the_cluster_would_and_states_the_outage(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
        assert "about 1 s" in cluster.task(deploy, check_mode=True, **cluster.build("1.1.0"))["msg"]
        invalid = cluster.build("1.1.0", "maxInstances = 2\n")
        assert codes(cluster.refusal(deploy, check_mode=True, **invalid)) == ["invalid"]

        slice_jar(tmp_path / "tax.jar", TAX, routes=[("GET", "/cart/count/", "public")])
        other = tmp_path / "office.toml"
        other.write_text(FILE.replace("shop", "office").replace("cart", "tax"))
        assert codes(cluster.refusal(deploy, check_mode=True, src=str(other))) == ["invalid"]


@pytest.mark.lengthy
def test_the_last_lines_repeat_that_a_route_refuses_everybody(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        options = cluster.build("1.0.0") | UNCHECKED
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "authenticated")])
        said = []
        message = cluster.task(deploy, progress=said.append, **options)["msg"]
    assert message.endswith("[closed_route]") and message.splitlines()[-1] in said


def test_a_slice_of_the_april_builds_is_refused(tmp_path):
    jar = slice_jar(tmp_path / "cart-1.0.0.jar", CART, envelope="8")
    source = tmp_path / "shop.toml"
    source.write_text(FILE)
    with Members(tmp_path).start_all() as cluster:
        error = cluster.refusal(deploy, src=str(source))
        assert codes(error) == ["slice_format"] and "April builds" in error.message
        assert codes(cluster.refusal(artifact, artifact=CART, src=str(jar))) == ["slice_format"]
        cluster.provide(CART, envelope="8")  # as if the hosts had kept the JAR
        assert codes(cluster.refusal(blueprint, src=str(source))) == ["slice_format"]


def test_a_caller_in_another_blueprint_is_bound_as_well():
    others = {CART: "org.example:office:1.0.0"}
    (finding,) = predictions.bound_callers([Manifest(NEW_CART)], others)
    assert finding.sentence.startswith("the blueprint org.example:office:1.0.0 calls")
    assert not list(predictions.bound_callers([Manifest(CART)], others))


def test_the_members_that_lack_a_section_are_named():
    cart = Manifest(CART, (Resource("SqlConnector", "database.stock"),))
    sections = {"n1": {"database"}, "n2": {"database.stock"}, "n3": set()}
    members = [MemberSettings(n, frozenset(own), "open", 8070) for n, own in sections.items()]
    (finding,) = predictions.missing_sections([cart], (), members)
    assert "needs the section database.stock on n1, n3." in finding.sentence
