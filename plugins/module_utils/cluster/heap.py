# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Estimates the heap that the history of metrics will need (docs/product.md 6).

Each node keeps the latest samples of every member. A sample has values for each method that its
member has served since it started, and each version of a slice counts anew.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ..basics.errors import Data
from ..basics.findings import WARNING, Finding
from .load.member_load import THRESHOLDS

MEGABYTE = 2**20
SAMPLES = 7200  # of each member, one a second
VALUES_OF_A_METHOD = 6
# Bytes with the 8-byte references of ZGC: a string 32, its array 16, a number 24, a place in the
# map 40. The name of a value has about 28 characters besides the artifact.
VALUE_BYTES = 140
EMPTY_SAMPLE_BYTES = 700  # five values about the JVM
NODE_MB = 64  # all that a node with a few small slices keeps besides
USABLE_SHARE = THRESHOLDS["heap.usage"][0]  # the collector needs the rest
STEP_MB = 256


class Serving(NamedTuple):
    """A slice that is to run. ``methods``: as far as they are known before any is called."""

    artifact: str
    methods: int
    instances: int


class Samples(NamedTuple):
    """What the latest samples of the members show.

    ``served``: by artifact, how many of its methods each member has served. ``heap_mb``: the
    smallest heap, 0 if it is unknown.
    """

    served: Mapping[str, Sequence[int]]
    heap_mb: int


@dataclass(frozen=True)
class HeapEstimate:
    """What each member needs. ``previous_mb``: the part of slices that no longer run."""

    history_mb: int
    previous_mb: int
    heap_mb: int

    @property
    def fitting_heap(self) -> str:
        """Return the smallest multiple of STEP_MB that holds the history, as aether_heap."""
        size = STEP_MB * math.ceil(_heap_for(self.history_mb) / STEP_MB)
        return f"{size}m" if size % 1024 else f"{size // 1024}g"

    @property
    def fits(self) -> bool:
        return _heap_for(self.history_mb) <= self.heap_mb

    def sentence(self) -> str:
        need = f"The history of metrics grows to about {self.history_mb} MB on each member"
        if self.fits:
            return f"{need}, which fits the heap of {self.heap_mb} MB."
        sentence = (
            f"{need} within two hours, too much for the heap of {self.heap_mb} MB. Set aether_heap:"
            f" {self.fitting_heap} in the inventory, and run rolling_restart."
        )
        if _heap_for(self.history_mb - self.previous_mb) <= self.heap_mb:
            sentence += (
                " Until the next deployment, the restart alone is enough: it frees the"
                f" {self.previous_mb} MB of previous versions."
            )
        return sentence

    def findings(self) -> list[Finding]:
        return [] if self.fits else [Finding("small_heap", self.sentence(), level=WARNING)]

    def as_data(self) -> Data:
        return {**vars(self), "fits": self.fits, "fitting_heap": self.fitting_heap}


def estimate(samples: Samples, slices: Iterable[Serving], members: int) -> HeapEstimate:
    """Estimate the full history, once each instance has served each of its methods."""
    previous = dict(samples.served)
    current_bytes = members * EMPTY_SAMPLE_BYTES
    for artifact, known_methods, instances in slices:
        served = previous.pop(artifact, ())
        methods = max([known_methods, *served])
        # A member that has lost its instance still counts what it has served.
        count = max(methods * min(instances, members), sum(served))
        current_bytes += count * _method_bytes(artifact)
    previous_bytes = sum(sum(served) * _method_bytes(name) for name, served in previous.items())
    return HeapEstimate(
        history_mb=_history_mb(current_bytes + previous_bytes),
        previous_mb=_history_mb(previous_bytes),
        heap_mb=samples.heap_mb,
    )


def _method_bytes(artifact: str) -> int:
    return VALUES_OF_A_METHOD * (VALUE_BYTES + len(artifact))


def _history_mb(bytes_a_second: int) -> int:
    return round(SAMPLES * bytes_a_second / MEGABYTE)


def _heap_for(history_mb: int) -> float:
    return (NODE_MB + history_mb) / USABLE_SHARE
