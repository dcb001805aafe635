# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated node takes and rejects requests as real ones do (docs/product.md 6 and 7)."""

import time
from datetime import datetime

import pytest
from simnode.testing import SimCluster, with_application
from support.clusters.routed import artifact, blueprint, routed_cluster
from support.files.slice_jars import blueprint_jar, slice_jar

KEYS = {"admin": "ADMIN", "operator": "OPERATOR"}
CARRIER = "/repository/org/example/carrier/1.0.0/carrier-1.0.0-blueprint.jar"


def upload_slice(cluster, folder, name, calls=()):
    jar = slice_jar(folder / "slice.jar", artifact(name), calls=calls)
    path = f"/repository/org/example/{name}/1.0.0/{name}-1.0.0.jar"
    assert cluster.request("PUT", "n1", path, jar.read_bytes())[0] == 201


def deploy(cluster, content):
    assert cluster.request("PUT", "n1", CARRIER, content)[0] == 201
    return cluster.post("n1", "/api/blueprint/deploy", {"artifact": artifact("carrier")})


def test_an_operator_applies_a_blueprint_only_in_a_jar(tmp_path):
    with SimCluster(3, api_keys=KEYS) as cluster:
        cluster.key = "operator"
        cluster.start_all()
        cluster.nodes["n1"].settings.repositories = ["local"]
        assert cluster.request("POST", "n1", "/api/blueprint", blueprint("shop", cart=2))[0] == 403
        for count in (2, 3):
            jar = blueprint_jar(tmp_path / "carrier.jar", blueprint("shop", cart=count))
            assert deploy(cluster, jar.read_bytes())["blueprint"] == artifact("shop")
            assert cluster.nodes["n1"].store.get("target/" + artifact("cart"))["instances"] == count
        assert cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")[0] == 403
        assert "missing META-INF/blueprint.toml" in deploy(cluster, b"no archive")["error"]


def test_an_upload_with_an_older_stamp_is_dropped_without_an_error(tmp_path):
    with SimCluster(3) as cluster:
        cluster.start_all()
        cluster.nodes["n1"].settings.repositories = ["local"]
        for count, clock_ahead in ((2, 0), (3, -2)):
            cluster.set("n1", clock_ahead=clock_ahead)
            jar = blueprint_jar(tmp_path / "carrier.jar", blueprint("shop", cart=count))
            deploy(cluster, jar.read_bytes())
        assert cluster.nodes["n1"].store.get("target/" + artifact("cart"))["instances"] == 2


@pytest.mark.parametrize(("running", "fewest", "most"), [(4, 40, 40), (3, 5, 20)])
def test_uploads_fail_through_a_member_whose_peers_have_never_run(running, fewest, most):
    with SimCluster(5, time_factor=0.04) as cluster:
        cluster.start_all(cluster.ids[:running], peers=cluster.ids)
        paths = [f"/repository/org/example/a{n}/1.0.0/a{n}-1.0.0.jar" for n in range(40)]
        statuses = [cluster.request("PUT", "n1", path, path.encode())[0] for path in paths]
        assert fewest <= statuses.count(201) <= most


def test_a_slice_that_is_only_called_is_a_dependency(tmp_path):
    with SimCluster(3) as cluster:
        cluster.start_all(toml=with_application)
        upload_slice(cluster, tmp_path, "cart", ["org.example:tax:^1.0.0"])
        upload_slice(cluster, tmp_path, "tax")
        cluster.post("n1", "/api/blueprint", blueprint("shop", cart=2))
        assert cluster.get("n1", f"/api/blueprint/{artifact('shop')}")["slices"] == [
            {"artifact": artifact("tax"), "instances": 1, "isDependency": True},
            {"artifact": artifact("cart"), "instances": 2, "isDependency": False},
        ]


def test_events_have_the_date_of_the_member():
    with routed_cluster(3, {"cart": 1}, clock_ahead=-300) as cluster:
        event = cluster.get("n2", "/api/events")[-1]["timestamp"]
        assert datetime.fromisoformat(event).timestamp() == pytest.approx(time.time() - 300, abs=1)
