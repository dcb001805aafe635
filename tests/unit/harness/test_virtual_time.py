# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The clock of the unit tests: waiting is free, computing takes no time, and order is kept."""

from __future__ import annotations

import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import virtual_clock
from direct_reads import read_directly
from simrc4.testing import Cluster
from virtual_clock import real_sleep

DAY = 86400


def test_threads_sleep_side_by_side_and_wake_in_order():
    woken = []

    def sleep(days):
        time.sleep(days * DAY)
        woken.append(days)

    begun = time.monotonic()
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(sleep, (3, 1, 2)))
    assert woken == [1, 2, 3]
    assert time.monotonic() - begun == pytest.approx(3 * DAY, abs=1)


def test_a_slow_thread_does_not_cause_a_timeout():
    ours, theirs = socket.socketpair()

    def answer():
        real_sleep(0.05)  # as on a busy machine
        theirs.sendall(b"late")

    with ours, theirs:
        ours.settimeout(0.01)
        threading.Timer(0.001, answer).start()
        assert ours.recv(4) == b"late"
        ours.settimeout(DAY)
        with pytest.raises(TimeoutError):
            ours.recv(4)


def test_the_date_keeps_up_with_a_slow_machine_only_while_no_timer_runs(monkeypatch):
    timer = threading.Timer(DAY, list)
    timer.start()
    begun = time.time()
    monkeypatch.setattr(virtual_clock, "real_time", lambda: begun + 60)
    assert time.time() - begun < 1
    timer.cancel()
    timer.join()
    assert time.time() - begun == pytest.approx(60, abs=1)


def test_a_child_process_gets_its_real_time():
    assert subprocess.run(["sleep", "0.05"], timeout=60).returncode == 0
    with pytest.raises(subprocess.TimeoutExpired):
        subprocess.run(["sleep", "60"], timeout=0.05)


@pytest.mark.parametrize("fault", ["kill", "hang"])
def test_only_a_node_that_answers_at_once_is_read_directly(fault):
    with Cluster() as cluster:
        cluster.form()
        url = cluster.url("n1") + "/health/live"
        assert read_directly("GET", url, {})
        if fault == "kill":
            cluster.kill("n1")
        else:
            cluster.switch("n1", hang=True)
        assert read_directly("GET", url, {}) is None
