# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an interrupted deployment leaves is not saved as if people wanted it."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import (
    rollout,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    state_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters import deploying
from support.clusters.deploying import SHOP, members, release
from support.clusters.routed import artifact
from support.hosts.disks import run

pytestmark = pytest.mark.usefixtures("quick_deployments")
COPY = artifact("shop-former")


class Killed(BaseException):
    """No handler of the collection catches it."""


def kill_deployment(cluster, folder, before):
    """Deploy 1.0.0, and end the deployment of 1.1.0 before this method of its rollout."""

    def kill(*_arguments):
        raise Killed

    with pytest.MonkeyPatch.context() as patches:
        patches.setattr(deploying, "SHOP", SHOP + "instances = 3\n")
        release(cluster, folder, "1.0.0")
        patches.setattr(rollout.Rollout, before, kill)
        with pytest.raises(Killed):
            release(cluster, folder, "1.1.0")
    assert COPY in str(cluster.get("n1", "/api/blueprints"))


@pytest.mark.parametrize(("before", "version"), [("carry_out", "1.0.0"), ("retire", "1.1.0")])
def test_the_copy_of_the_previous_version_is_not_saved(tmp_path, before, version):
    path = str(tmp_path / "saved")
    with members(tmp_path) as cluster:
        kill_deployment(cluster, tmp_path, before)
        result = run(state, cluster, cluster.disks, state="saved", path=path)
        kept = saved.read(path).state
        assert [blueprint.id for blueprint in kept.blueprints] == [artifact("shop")]
        assert kept.counts == {artifact("cart", version): 3}
        assert list(kept.artifacts) == [artifact("cart", version)]
        assert f"{COPY} is left out" in result["msg"]

        # As full_restart compares before the first stop, and as a restore into this cluster.
        assert run(state, cluster, cluster.disks, state="noted", phase="stopping", path=path)
        assert run(state_info, cluster, cluster.disks, path=path, refuse_newer=True)["equal"]
        assert not run(state, cluster, cluster.disks, path=path)["changed"]


def test_a_copy_that_serves_alone_is_saved(tmp_path):
    path = str(tmp_path / "saved")
    with members(tmp_path, slice_retry="cart:1.1") as cluster:
        kill_deployment(cluster, tmp_path, "carry_out")
        cluster.post("n1", "/api/blueprint", SHOP % ("1.0.0", "1.1.0"))
        cluster.wait(lambda: "cart:1.0.0" not in str(cluster.get("n1", "/api/slices")), "the swap")
        cluster.wait_for_quiet()
        run(state, cluster, cluster.disks, state="saved", path=path, allow=["blueprint", "dormant"])
        assert COPY in [blueprint.id for blueprint in saved.read(path).state.blueprints]
