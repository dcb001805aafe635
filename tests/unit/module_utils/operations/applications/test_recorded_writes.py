# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes of slices send the recorded writes, in the recorded order.

The order was proven on real nodes. If a difference is intended, record it with
``AETHER_RECORD_WRITES=1``, and give the reason in the commit.
"""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from support.clusters.rc4_members import DATABASE, FiveMembers
from support.plays.slice_histories import BAD_VERSIONS, SERIES, History

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]

RECORDED = Path(__file__).with_name("writes")


@pytest.mark.parametrize("name", SERIES)
def test_the_writes_are_the_recorded_ones(name, tmp_path):
    with FiveMembers(tmp_path, DATABASE, **BAD_VERSIONS).start_all() as cluster:
        history = History(cluster.task, tmp_path)
        SERIES[name](history)
    lines = [line for title, sent in history.writes.items() for line in (f"# {title}", *sent)]
    file = RECORDED / f"{name}.txt"
    if os.environ.get("AETHER_RECORD_WRITES"):
        file.write_text("\n".join(lines) + "\n", encoding="utf-8")
    assert lines == file.read_text(encoding="utf-8").splitlines()
