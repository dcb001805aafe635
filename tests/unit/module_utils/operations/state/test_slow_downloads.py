# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member that hangs during downloads holds up the first one, and not all."""

from __future__ import annotations

import httpx
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from support.clusters.large import Large, run


class Hanging(Large):
    """node1 hangs when it is asked for a JAR."""

    downloads = 0

    def answer(self, member, method, path):
        if member == "node1" and path.endswith(".jar"):
            self.downloads += 1
            raise httpx.ReadTimeout("too slow")
        return super().answer(member, method, path)


def test_a_member_that_hangs_is_asked_once(tmp_path):
    cluster = Hanging(12)
    options = {"state": "saved", "path": str(tmp_path / "saved"), "allow": ["blueprint"]}
    result = run(state, cluster, **options)
    assert not result.get("failed"), result["msg"]
    assert len(list((tmp_path / "saved" / "artifacts").iterdir())) == 12
    assert cluster.downloads == 1
