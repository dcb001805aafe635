# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plans of deploy, aether_blueprint and switchover say of a new version, or refuse."""

import zipfile
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Handler,
    Manifest,
    Route,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.new_version import (  # noqa: E501
    NewVersion,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.slice_jar import (
    read_slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.applications import (
    Applications,
)
from support.clusters.rc4_members import Members
from support.files.slice_jars import HEAD, slice_jar, topic_lines

COUNT, ADD = ("GET", "/cart/count", "public"), ("POST", "/cart", "public")
SUBSCRIBES = topic_lines(subscribes=["orders"])
TASK = [
    "reactive.count=1",
    "reactive.0.category=scheduled",
    "reactive.0.config=scheduling.sweep",
    "reactive.0.method=sweep",
]
LOST = "Messages to orders (cart) are lost"


def compared(previous, new):
    """Both map a slice to its paths, or to None if its JAR cannot be read."""
    manifests = {}
    for version, slices in enumerate((previous, new), 1):
        for name, paths in slices.items():
            if paths is not None:
                routes = tuple(Route("GET", path, "public") for path in paths)
                manifests[f"g:{name}:{version}"] = Manifest(f"g:{name}:{version}", routes=routes)
    return NewVersion([f"g:{n}:1" for n in previous], [f"g:{n}:2" for n in new], manifests)


@pytest.mark.parametrize(
    ("previous", "new", "loser"),
    [
        ({"cart": ["/a"]}, {"cart": []}, "cart"),
        ({"cart": ["/v1/a", "/v1/b"]}, {"cart": ["/v2/a", "/v2/b"]}, "cart"),
        ({"cart": ["/a"], "pay": ["/b"]}, {"cart": ["/a"], "pay": []}, "pay"),
        ({"cart": ["/a"]}, {"basket": []}, "cart"),
        ({"cart": ["/a"], "pay": ["/b"]}, {"cart": ["/a", "/b"], "pay": []}, ""),
        ({"cart": ["/a"], "pay": ["/b"]}, {"cart": ["/a"]}, ""),
        ({"cart": ["/a", "/b"]}, {"cart": ["/a"]}, ""),
        ({"cart": ["/a/{id}"]}, {"cart": ["/a/{key}/"]}, ""),
        ({"cart": []}, {"cart": []}, ""),
        ({"cart": ["/a"]}, {"cart": None}, ""),
        ({"cart": ["/a"]}, {"basket": None}, ""),
        ({}, {"cart": []}, ""),
    ],
)
def test_only_the_loss_of_all_routes_is_refused(previous, new, loser):
    sentences = [finding.sentence for finding in compared(previous, new).lost_routes()]
    expected = [f"The new version loses all routes of {loser}"] if loser else []
    assert [sentence.partition(", so")[0] for sentence in sentences] == expected


def test_a_jar_that_cannot_be_read_is_named_and_proves_no_loss():
    assert list(compared({"cart": ["/a"]}, {"cart": None}).differences()) == [
        "Routes and subscriptions of g:cart:2 are not compared: no JAR can be read."
    ]


def test_scheduled_tasks_are_read(tmp_path):
    manifest = read_slice(slice_jar(tmp_path / "a.jar", "g:cart:1.0.0", more=TASK))
    assert manifest.scheduled_tasks == (Handler("scheduling.sweep", "sweep"),)
    assert not manifest.only_answers


def test_a_subscriber_is_noticed_also_if_its_manifest_does_not_name_the_factory(tmp_path):
    with zipfile.ZipFile(tmp_path / "a.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", HEAD % ("g:cart:1.0.0", "g.Other"))
        jar.writestr("META-INF/slice/Cart.manifest", "\n".join(SUBSCRIBES))
    assert not read_slice(tmp_path / "a.jar").only_answers


def build(folder, version, routes=(COUNT,), more=()):
    """Write a version of the application. Return its blueprint."""
    name = f"org.example:cart:{version}"
    slice_jar(folder / f"cart-{version}.jar", name, routes=routes, more=more)
    file = folder / f"shop-{version}.toml"
    file.write_text(
        f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{name}"\ninstances = 3\n'
    )
    return str(file)


@pytest.fixture
def shop(tmp_path, monkeypatch):
    """Run modules on simulated members. ``said``: lines, each with the slices that ran then."""
    monkeypatch.setattr(session, "SECOND_LOOK", 0.05)
    with Members(tmp_path).start_all() as cluster:

        def slices():
            return list(cluster.active())

        def module(task, **options):
            quick = {"min_healthy_time": 0.0} if task is deploy else {}
            return cluster.task(task, **quick, **options)

        def refusal(task, **options):
            with pytest.raises(AetherError) as error:
                module(task, **options)
            [only] = error.value.data["refusals"]
            return only

        said = []
        monkeypatch.setattr(session.Session, "say", lambda _, line: said.append((line, slices())))
        yield SimpleNamespace(run=module, refusal=refusal, slices=slices, said=said)


@pytest.mark.lengthy
def test_deploy_names_what_goes_and_comes_and_refuses_to_lose_all_routes(shop, tmp_path):
    first = shop.run(deploy, src=build(tmp_path, "1.0.0", [COUNT, ADD]))
    assert "Routes" not in first["msg"]
    other = build(tmp_path, "1.1.0", [COUNT, ("GET", "/cart/{id}", "public")], topic_lines())
    plan = shop.run(deploy, src=other, check_mode=True)["msg"].splitlines()
    assert plan[-3:-1] == ["Routes that go: POST /cart.", "Routes that come: GET /cart/{id}."]
    without = build(tmp_path, "2.0.0", [])
    for check_mode in (True, False):
        refusal = shop.refusal(deploy, src=without, check_mode=check_mode)
        assert refusal["option"] == "aether_deploy_allow=no_check_path,no_routes"
        assert "GET /cart/count, POST /cart" in refusal["sentence"]
    assert not list(tmp_path.rglob(path_of("org.example:cart:2.0.0")))
    shop.run(deploy, src=without, allow=["no_routes"])
    assert shop.slices() == ["org.example:cart:2.0.0"]


@pytest.mark.lengthy
def test_lost_messages_are_announced_before_a_subscriber_is_replaced(shop, tmp_path):
    first = build(tmp_path, "1.0.0", more=SUBSCRIBES)
    assert "Messages" not in shop.run(deploy, src=first)["msg"]
    assert "Messages" not in shop.run(deploy, src=first)["msg"]
    second = build(tmp_path, "1.1.0", more=topic_lines(subscribes=["refunds"]))
    options = {"src": second}
    plan = shop.run(deploy, check_mode=True, **options)["msg"].splitlines()
    assert "Subscriptions that go: cart to orders." in plan
    assert "Subscriptions that come: cart to refunds." in plan
    [line] = [line for line in plan if line.startswith(LOST)]
    assert "switchover" in line
    assert "Messages" not in shop.run(deploy, check_mode=True, has_clients=False, **options)["msg"]
    shop.run(deploy, **options)
    assert (line, ["org.example:cart:1.0.0"]) in shop.said
    assert "Messages to refunds" in shop.run(blueprint, src=first, allow_swap=True)["msg"]


def switchover(folder, more=(), new=""):
    """The source runs version 1.0.0."""
    build(folder, "1.0.0", [COUNT, ADD], more)
    name = "org.example:cart:1.0.0"
    state = State((Kept("org.example:shop:0.9.0", (Part(name, 3),)),), {name: 3})
    saved = SimpleNamespace(state=state, jars={name: folder / "cart-1.0.0.jar"})
    return Applications(saved, new)


def codes(applications):
    return [finding.code for finding in applications.findings()]


def test_a_switchover_compares_the_new_version_with_the_source(tmp_path):
    fewer = switchover(tmp_path, SUBSCRIBES, new=build(tmp_path, "1.1.0"))
    assert list(fewer.differences()) == [
        "Routes that go: POST /cart.",
        "Subscriptions that go: cart to orders.",
    ]
    assert codes(fewer) == []
    assert codes(switchover(tmp_path, new=build(tmp_path, "2.0.0", []))) == ["no_routes"]
    assert list(switchover(tmp_path).differences()) == []
