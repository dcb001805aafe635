# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_quorum_check notices a blueprint that goes while it waits for the instances."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from support.clusters.fakes import run
from support.clusters.routed import artifact, routed_cluster

pytestmark = pytest.mark.usefixtures("quick")


def test_the_check_fails_although_no_slice_lacks_an_instance(monkeypatch):
    def remove_and_wait(*arguments):
        cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")
        cluster.wait_for_count("cart", 0)
        return make_whole(*arguments)

    make_whole = quorum_check.make_whole
    with routed_cluster(3, {"cart": 2}) as cluster:
        monkeypatch.setattr(quorum_check, "make_whole", remove_and_wait)
        with pytest.raises(AetherError, match=f"has removed {artifact('shop')}"):
            run(quorum_check, cluster, settle_timeout=2.0)
