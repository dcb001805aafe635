# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What depends only on a build is refused before the lock."""

from __future__ import annotations

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.controller_files import (
    wrong_files,
)
from support.files.slice_jars import slice_jar
from support.plays.command_inventories import inventory_of

CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\n'
INLINE = f'id = "org.example:shop:1.0.0"\nslices = [{{artifact = "{CART}"}}]\n'
PUBLISHER = {"more": ["publish.topic.0.config=sold"]}


def refusals(folder, text, jar, plays=("deploy",), **variables):
    slice_jar(folder / "cart-1.0.0.jar", CART, **jar)
    (folder / "shop.toml").write_text(text)
    variables["aether_blueprint"] = str(folder / "shop.toml")
    return list(wrong_files(inventory_of(variables), plays, {}.get))


@pytest.mark.parametrize(
    ("text", "jar", "code"),
    [
        (SHOP, {"envelope": "7"}, "slice_format"),
        (SHOP, PUBLISHER, "no_subscriber"),
        (SHOP + "instances = 2\n", {}, "few_instances"),
        (SHOP + "minAvailable = 1\n", {}, "few_instances"),
        (SHOP + "maxInstances = 2\n", {}, "invalid"),
        (INLINE, {}, "bad_input"),
    ],
)
def test_a_build_that_aether_cannot_run_is_refused(tmp_path, text, jar, code):
    (refusal,) = refusals(tmp_path, text, jar)
    assert refusal.endswith(f"[{code}]")


def test_the_variables_of_the_deployment_count(tmp_path):
    assert refusals(tmp_path, SHOP, {"envelope": "1000"}) == []
    assert refusals(tmp_path, SHOP, PUBLISHER, aether_deploy_allow="no_subscriber,bound") == []
    assert (
        refusals(tmp_path, SHOP + "instances = 2\nminAvailable = 2\n", {}, aether_slice_instances=3)
        == []
    )


@pytest.mark.parametrize("is_dry_run", [False, True])
def test_an_imported_deployment_writes_its_refusal_for_the_pipeline(tmp_path, is_dry_run):
    file = tmp_path / "release.json"
    variables = {"aether_release_file": str(file), "ansible_check_mode": is_dry_run}
    (refusal,) = refusals(tmp_path, SHOP, PUBLISHER, plays=(), aether__deploys=True, **variables)
    assert file.exists() is not is_dry_run
    assert is_dry_run or json.loads(file.read_text())["msg"] == refusal
