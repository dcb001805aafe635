# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cores and the memory of a node below the limits of control groups."""

from __future__ import annotations

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import cgroups, machine

SERVICE = "system.slice/aether.service"
PID = 7
MB = 2**20


@pytest.fixture
def write(tmp_path, monkeypatch):
    def write_files(files):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(f"{text}\n")

    monkeypatch.setattr(cgroups, "PROC", tmp_path)
    monkeypatch.setattr(cgroups, "MOUNT", tmp_path)
    monkeypatch.setattr(machine.os, "sched_getaffinity", lambda _pid: range(64))
    write_files({f"{PID}/cgroup": f"4:memory:/{SERVICE}\n2:cpu,cpuacct:/{SERVICE}\n0::/{SERVICE}"})
    return write_files


@pytest.mark.parametrize(
    ("files", "cores", "limit"),
    [
        ({f"{SERVICE}/cpu.max": "max 100000"}, 64, None),
        ({f"{SERVICE}/cpu.max": "150000 100000"}, 2, 1.5),
        ({f"{SERVICE}/cpu.max": "400000 100000", "cpu.max": "100000 50000"}, 2, 2),
        ({"cpu.max": "9900000 100000"}, 64, None),
        ({"cpu/cpu.cfs_quota_us": 50000, "cpu/cpu.cfs_period_us": 100000}, 1, 0.5),
        ({"cpu/cpu.cfs_quota_us": -1, "cpu/cpu.cfs_period_us": 100000}, 64, None),
    ],
)
def test_the_smallest_of_the_limits_and_the_machine_counts(write, files, cores, limit):
    write(files)
    described = machine.describe(PID, "/", 0)
    assert (described["cores"], described["cpu_limit"]) == (cores, limit)


def test_quota_of_a_unit_is_found_without_its_process(write):
    write({f"{SERVICE}/cpu.max": "120000 100000"})
    assert cgroups.cpu_limit(0, unit="aether.service").cores == 1.2
    assert cgroups.cpu_limit(0, unit="aether-green.service") is None


def test_memory_of_a_service_and_of_its_container(write):
    own = {"max": 300 * MB, "current": 200 * MB, "stat": f"anon 1\ninactive_file {50 * MB}"}
    write({f"{SERVICE}/memory.{name}": text for name, text in own.items()})
    write({"memory.max": 400 * MB, "memory/memory.limit_in_bytes": 2**63 - 4096})
    assert (machine.memory_mb(pid=PID), machine.memory_mb("MemAvailable", PID)) == (300, 150)
    assert machine.memory_mb() == 400


@pytest.mark.parametrize(
    "files",
    [
        {
            "memory.max": 400 * MB,
            "memory.current": 390 * MB,
            "memory.stat": f"file {300 * MB}\nactive_file {200 * MB}\ninactive_file {40 * MB}",
        },
        {
            "memory/memory.limit_in_bytes": 400 * MB,
            "memory/memory.usage_in_bytes": 390 * MB,
            "memory/memory.stat": (
                f"active_file 1\ntotal_active_file {200 * MB}\ntotal_inactive_file {40 * MB}"
            ),
        },
    ],
    ids=["version 2", "version 1"],
)
def test_a_warm_page_cache_is_available(write, monkeypatch, files):
    monkeypatch.setattr(machine, "read_text", lambda _path: "MemAvailable: 9000000 kB")
    write(files)
    assert machine.memory_mb("MemAvailable") == 250


def test_an_exhausted_limit_is_busy_on_an_idle_machine(write, monkeypatch):
    def ticks():
        write({"cpu.stat": f"usage_usec {int(2e6 * time.monotonic())}"})
        return 2 * time.monotonic(), 64 * time.monotonic()

    write({"cpu.max": "200000 100000"})
    monkeypatch.setattr(machine, "_ticks", ticks)
    assert machine.describe(PID, "/", 5)["cpu"] == pytest.approx(1, abs=0.01)


@pytest.mark.parametrize("samples", [[0.2], [0.85, 0.2], [1.0, 0.85, 0.2]])
def test_a_short_sample_that_could_refuse_a_change_is_repeated(monkeypatch, samples):
    remaining = iter(samples)
    monkeypatch.setattr(machine, "_sample", lambda *_arguments: next(remaining))
    assert machine.cpu(0.5) == 0.2
