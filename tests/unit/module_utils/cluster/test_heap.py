# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The estimate of the heap, and what capacity advises with it."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.heap import (
    HeapEstimate,
    Samples,
    Serving,
    estimate,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load import capacity
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import Load
from hypothesis import given
from hypothesis import strategies as st

OLD, NEW = "org.example:cart:1.0.0", "org.example:cart:2.0.0"


def history_mb(*slices, served=None, members=5):
    return estimate(Samples(served or {}, 512), slices, members).history_mb


def test_each_method_counts_on_each_instance():
    assert history_mb() == 24
    assert history_mb(Serving(NEW, 1, 1)) == 31
    assert history_mb(Serving(NEW, 4, 3)) == history_mb(Serving(NEW, 12, 1)) == 104


def test_a_member_runs_one_instance_at_most():
    assert history_mb(Serving(NEW, 4, 9)) == history_mb(Serving(NEW, 4, 5))


def test_a_method_that_one_member_has_served_is_expected_on_all_instances():
    assert history_mb(Serving(NEW, 0, 3), served={NEW: [4]}) == history_mb(Serving(NEW, 4, 3))


def test_members_that_have_lost_their_instance_still_count():
    assert history_mb(Serving(NEW, 4, 2), served={NEW: [4] * 5}) == history_mb(Serving(NEW, 4, 5))


def test_a_restart_is_offered_only_if_it_frees_enough():
    samples = Samples({OLD: [10, 10, 10]}, 512)
    enough = estimate(samples, [Serving(NEW, 10, 3)], 3)
    assert (enough.fits, enough.previous_mb, enough.fitting_heap) == (False, 200, "768m")
    assert "the restart alone is enough: it frees the 200 MB" in enough.sentence()
    too_little = estimate(samples, [Serving(NEW, 20, 3)], 3)
    assert too_little.sentence().endswith(
        "Set aether_heap: 1g in the inventory, and run rolling_restart."
    )


@given(st.integers(0, 100_000))
def test_the_named_heap_fits_and_the_next_smaller_one_does_not(history):
    before = HeapEstimate(history, 0, 0)
    named = int(before.fitting_heap[:-1]) * {"m": 1, "g": 1024}[before.fitting_heap[-1]]
    assert replace(before, heap_mb=named).findings() == []
    assert [f.code for f in replace(before, heap_mb=named - 256).findings()] == ["small_heap"]


@pytest.mark.parametrize("cpu", [0.05, 0.5, 0.95])
def test_capacity_advises_a_larger_heap_before_any_other_size(cpu):
    loads = [Load(f"n{number}", cpu=cpu, heap=0.2) for number in range(5)]
    advice, _findings = capacity.advise(loads, "", {}, "", history=HeapEstimate(430, 0, 512))
    assert (advice["action"], advice["nodes"]) == ("size_up", 5)
    assert advice["sentence"] == "Size up: give the 5 nodes a larger aether_heap."
    assert "aether_heap: 768m" in str(advice["findings"])
