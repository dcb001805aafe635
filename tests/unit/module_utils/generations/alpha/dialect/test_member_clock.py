# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The id of a request tells the member's clock, as in the recordings of real nodes."""

import json
import time
from datetime import datetime
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import (
    clock,
)
from support.clusters.routed import routed_cluster
from support.clusters.subscribers import connect

RECORDINGS = Path(__file__).resolve().parents[5] / "recordings"


@pytest.mark.parametrize("release", ["alpha", "rc1"])
def test_a_recorded_id_has_the_time_of_its_recording(release):
    differences = []
    for path in (RECORDINGS / release).rglob("*GET*.json"):
        recording = json.loads(path.read_text(encoding="utf-8"))
        headers = (recording.get("response") or {}).get("headers", {})
        if "x-request-id" in headers:
            recorded_at = datetime.fromisoformat(recording["recorded_at"]).timestamp()
            differences.append(abs(clock.second_of(headers["x-request-id"]) - recorded_at))
    assert len(differences) > 10 and max(differences) <= 1


@pytest.mark.parametrize("request_id", ["", "req-short", "4f1c2a9e-of-a-proxy", "req-" + "é" * 27])
def test_another_id_tells_nothing(request_id):
    assert clock.second_of(request_id) is None


def test_a_member_tells_its_own_time():
    with routed_cluster(3, {"cart": 1}, clock_ahead=-300) as cluster, connect(cluster) as session:
        assert session.ask("n2", clock.read_clock) == pytest.approx(time.time() - 300, abs=1.1)
