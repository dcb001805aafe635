# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which of Aether's own warnings are open."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Processes, View
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.operator_warnings import (
    NO_CONSUMER,
    OF_A_DEPARTURE,
    OperatorWarning,
    open_warnings,
)

VIEW = View("url", targets={"a:cart:2": 3}, processes=Processes("n1-1", live=("n1-1", "n2-4")))
REFUSED = OperatorWarning("stream-owner-lineage-refused", "orders[0]", "n2", "n2-4")
COMMITTED = replace(REFUSED, code="stream-owner-lineage-committed", is_critical=False)


@pytest.mark.parametrize(
    ("events", "count"),
    [
        ([REFUSED, REFUSED], 1),
        ([REFUSED, COMMITTED], 0),
        ([REFUSED, COMMITTED, REFUSED], 1),
        ([REFUSED, replace(COMMITTED, subject="orders[1]")], 1),
        ([REFUSED, replace(COMMITTED, node_id="n1-1")], 1),
        ([replace(REFUSED, node_id="n2-1")], 0),
        ([replace(REFUSED, code="of-a-later-version")], 1),
        ([replace(REFUSED, code=OF_A_DEPARTURE)], 0),
        ([replace(REFUSED, code="instance-termination-unconfirmed", is_critical=False)], 0),
        ([replace(REFUSED, code=NO_CONSUMER, subject="a:cart:2.onOrder[orders]")], 1),
        ([replace(REFUSED, code=NO_CONSUMER, subject="a:cart:1.onOrder[orders]")], 0),
    ],
)
def test_a_critical_warning_is_open_until_it_or_its_process_ends(events, count):
    assert len(open_warnings(events, VIEW)) == count
