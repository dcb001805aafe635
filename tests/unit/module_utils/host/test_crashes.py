# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""status names a member that keeps crashing, and no other."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.host.inspection import (
    recent_crashes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    attention,
    host_history,
)

ENTRY = '{"MESSAGE":"Scheduled restart job.","MESSAGE_ID":"5eb03494b6584870a536b337290809b3"}\n'


def printed(restarts, minutes_ago):
    """``restarts``: NRestarts. ``minutes_ago``: the crashes in the journal."""

    def journalctl(words):
        (since,) = [word for word in words if word.startswith("--since=-")]
        window = int(since.removeprefix("--since=-").removesuffix("min"))
        recent = [age for age in minutes_ago if age < window and "UNIT=shop.service" in words]
        return 0, ENTRY * len(recent), ""

    unit = {"Id": "shop.service", "LoadState": "loaded", "NRestarts": restarts}
    crashes = recent_crashes(SimpleNamespace(run_command=journalctl), unit)
    to_fix = host_history.of_crashes([Host("n3", "i-0a1", state=HostState(crashes=crashes))])
    return attention.attention_lines(attention.with_plays(to_fix), "")


@pytest.mark.parametrize(
    "restarts, ages, count",
    [("4", [0, 1, 2, 4], 4), ("3", [5, 20, 90], 2), ("0", [5, 6, 7], 3), ("1", [1, 6, 7], 3)],
    ids=["all recent", "one long ago", "restarted by its keeper", "once since such a restart"],
)
def test_a_crash_loop_is_named_with_the_command_for_its_log(restarts, ages, count):
    lines = printed(restarts, ages)
    assert lines[2].startswith(f"- n3 keeps crashing: systemd has restarted it {count} times")
    assert lines[3].endswith("on the host i-0a1:")
    assert lines[4] == "    sudo journalctl -u shop --since=-30min"


@pytest.mark.parametrize(
    "restarts, ages",
    [("1", [1]), ("9", [3, 40, 41, 42]), ("", [])],
    ids=["once", "long ago", "never"],
)
def test_other_members_are_not_named(restarts, ages):
    assert printed(restarts, ages) == []
