# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release after Aether 1.0.0-rc4 cannot read its [backup]."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Start,
    Step,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    other_releases,
)

RC4 = {"name": "1.0.0-rc4", "generation": "rc4", "is_later": False}
NEXT = {"name": "1.0.0-rc5", "generation": "rc4", "is_later": True}


@pytest.mark.parametrize(
    ("present", "wanted", "has_backup", "codes"),
    [
        (RC4, NEXT, True, ["release"]),
        (RC4, NEXT, False, []),
        (RC4, RC4, True, []),
        (NEXT, NEXT, True, []),
    ],
)
def test_only_the_step_from_rc4_with_a_backup_is_refused(present, wanted, has_backup, codes):
    seen = {"release": "old", "jar_releases": {"old": present, "current": present}}
    settings = {"wanted_release": "new", "wanted_jar": wanted, "has_own_backup": has_backup}
    host = Host.from_data({"id": "n1", "seen": seen, **settings})
    steps = [Step("n1", "form", start=Start(release="new"))]
    assert [found.code for found in other_releases.unreadable_backups([host], steps)] == codes
