# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks and states of release 0.3.2 meet a cluster whose nodes look on their disks first."""

from __future__ import annotations

import shutil

import pytest
from support.plays.released_playbook import NEW_ORDER, ROOT, cluster_in, results

ARTIFACT, BLUEPRINT, STATE = (
    "pragmatica.aether.aether_" + name for name in ("artifact", "blueprint", "state")
)
JAR = "my-slice-1.0.0.jar"
pytestmark = [pytest.mark.slow, pytest.mark.processes]


def upload_and_apply(name, options, variables):
    artifact = "org.example:%s:1.0.0" % name
    slices = [{"artifact": artifact, "instances": 3}]
    wanted = {"id": "org.example:%s-app:1.0.0" % name, "slices": slices, "stable_for": 0.1}
    given = {"artifact": artifact, **options["jar"], **options["connection"]}
    return [
        {"name": "upload " + name, ARTIFACT: given, "vars": variables},
        {
            "name": "apply " + name,
            BLUEPRINT: {**wanted, **options["connection"]},
            "vars": variables,
        },
    ]


@pytest.fixture(scope="module")
def found(tmp_path_factory):
    folder = tmp_path_factory.mktemp("play")
    old = shutil.copytree(ROOT / "tests" / "stored" / "df76dc8" / "keeper", folder / "old")
    # It names this slice, which its cluster took from the disks.
    cart = {"artifact": "org.example:cart:1.0.0", "src": JAR}
    restore = {"path": str(old), "overrides": {"shop.password": "x"}, "stable_for": 0.1}
    with cluster_in(folder, NEW_ORDER) as cluster:
        jar, endpoints = {"src": str(folder / JAR)}, {"endpoints": cluster.endpoint_list()}
        tasks = [
            {"name": "cart", ARTIFACT: cart},
            {"name": "restore on a host", STATE: restore, "delegate_to": "n2"},
            *upload_and_apply("direct", {"jar": jar, "connection": endpoints}, {}),
            *upload_and_apply("via", {"jar": jar, "connection": {}}, {"aether_via": "n1"}),
            {
                "name": "save",
                STATE: {
                    "state": "saved",
                    "path": "new",
                    "allow": ["blueprint", "override"],
                    **endpoints,
                },
            },
        ]
        return results(cluster, folder, tasks, ROOT / ".dev" / "collections")


def test_the_state_of_an_old_keeper_comes_back_from_a_host(found):
    assert "Every slice is active" in found["restore on a host"]["msg"]


@pytest.mark.parametrize("name", ["direct", "via"])
def test_a_blueprint_finds_what_was_uploaded_with_endpoints_or_aether_via(found, name):
    assert not found["upload " + name].get("warnings")
    assert not found["apply " + name]["failed"], found["apply " + name]["msg"]


def test_a_state_that_is_saved_with_endpoints_has_every_jar(found):
    assert len(found["save"]["state"]["artifacts"]) == 4, found["save"]["msg"]
