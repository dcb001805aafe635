# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A slice that takes the route of another one is deployed with a warning."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.shared_routes import (
    describe_shared_routes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import routes
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint as blueprint_module,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from support.clusters.deploying import QUICK, members
from support.clusters.routed import artifact, blueprint
from support.files.slice_jars import slice_jar
from support.hosts.disks import run

pytestmark = pytest.mark.usefixtures("quick_deployments")
TAKEN = "basket and cart of the running application org.example:shop share GET /cart/count."


def build(folder, application, version="1.0.0", **paths):
    """Write a blueprint and its JARs. ``paths``: the routes of each slice."""
    for name, own_paths in paths.items():
        declared = [("GET", path, "public") for path in own_paths]
        slice_jar(folder / f"{name}-{version}.jar", artifact(name, version), routes=declared)
    file = folder / f"{application}.toml"
    file.write_text(blueprint(application, version, **dict.fromkeys(paths, 3)))
    return str(file)


def deployed(cluster, file, **options):
    return run(deploy, cluster, cluster.disks, src=file, **QUICK, **options)


def warnings_of(result):
    return [remark for remark in result["remarks"] if " share " in remark]


def shared_in(cluster):
    def read(_params, session):
        session.look()
        return describe_shared_routes(routes.read_routes(session).routes)

    return run(SimpleNamespace(ARGUMENT_SPEC={}, run=read), cluster, cluster.disks)


@pytest.fixture(name="cluster")
def cluster_with_shop(tmp_path):
    with members(tmp_path) as cluster:
        deployed(cluster, build(tmp_path, "shop", cart=["/cart/count", "/cart/item/{id}"]))
        yield cluster


@pytest.mark.lengthy
def test_a_second_application_is_deployed_with_a_warning(cluster, tmp_path):
    """Both run on every member, where the topology names only one slice for the route."""
    outlet = build(tmp_path, "outlet", basket=["/cart/count", "/basket/count"])
    assert TAKEN in deployed(cluster, outlet, check_mode=True)["msg"]
    assert shared_in(cluster) == []
    result = deployed(cluster, outlet)
    assert "is deployed" in result["msg"]
    assert TAKEN in result["msg"]
    assert "basket and org.example:cart share GET /cart/count." in shared_in(cluster)[0]

    corrected = build(tmp_path, "outlet", "1.1.0", basket=["/basket/count"])
    assert warnings_of(deployed(cluster, corrected)) == []
    assert shared_in(cluster) == []


def test_scale_slices_warns_of_a_blueprint(cluster, tmp_path):
    outlet = build(tmp_path, "outlet", basket=["/cart/count"])
    content = (tmp_path / "basket-1.0.0.jar").read_bytes()
    for disk in cluster.disks.folders.values():
        jar = Path(disk.path, path_of(artifact("basket")))
        jar.parent.mkdir(parents=True)
        jar.write_bytes(content)
    assert TAKEN in run(blueprint_module, cluster, cluster.disks, True, src=outlet)["msg"]


@pytest.mark.parametrize(
    ("application", "paths", "shared"),
    [
        ("outlet", {"basket": ["/cart/item/{name}/price"]}, "share GET /cart/item."),
        ("outlet", {"basket": ["/cart/item/export"]}, "share GET /cart/item/export."),
        ("outlet", {"basket": ["/cart/{id}"]}, "share GET /cart/count, GET /cart/item."),
        ("outlet", {"basket": ["/cart/count/"]}, "share GET /cart/count."),
        ("outlet", {"basket": ["/sum"], "tax": ["/sum"]}, "basket and tax share GET /sum."),
        ("shop", {"cart": ["/cart/count"], "tax": ["/cart/count"]}, "cart and tax share"),
    ],
)
def test_other_ways_to_share_a_route(cluster, tmp_path, application, paths, shared):
    file = build(tmp_path, application, "1.1.0", **paths)
    (warning,) = warnings_of(deployed(cluster, file, check_mode=True))
    assert shared in warning


def test_a_route_may_move_within_its_application(cluster, tmp_path):
    moved = build(tmp_path, "shop", "1.1.0", cart=["/cart/item/{id}"], tax=["/cart/count"])
    assert warnings_of(deployed(cluster, moved, check_mode=True)) == []


def test_versions_and_the_copy_of_a_slice_are_meant_to_share_routes():
    slices = [artifact("cart"), artifact("cart", "1.1.0"), artifact("cart-former")]
    assert describe_shared_routes(dict.fromkeys(slices, frozenset({"GET /cart"}))) == []


@pytest.mark.parametrize("other", ["GET /cartoon", "POST /cart/count", "GET /shop/cart"])
def test_a_route_covers_only_whole_segments_below_it_with_its_method(other):
    declared = {artifact("cart"): frozenset({"GET /cart"}), artifact("tax"): frozenset({other})}
    assert describe_shared_routes(declared) == []
