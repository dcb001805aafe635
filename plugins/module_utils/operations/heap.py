# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members for what the estimate of their heap needs (cluster/heap.py)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from ..basics.findings import Finding
from ..cluster.applications.needs import Manifest
from ..cluster.heap import HeapEstimate, Serving, estimate
from .session import Session
from .via_leader import ask_members


def estimate_heap(
    session: Session, coming: Sequence[Serving] = (), going: Collection[str] = ()
) -> HeapEstimate | None:
    """Estimate for the slices of the last look, or after a deployment that changes them.

    Returns None for an Aether version whose history is small, and if no member tells its heap.
    """
    look = session.last
    samples = session.ask_witness(session.dialect.samples, look.ids)
    if not (samples and samples.heap_mb):
        return None
    replaced = {*going, *(one.artifact for one in coming)}
    counts = {name: count for name, count in look.layout.targets.items() if name not in replaced}
    asked = look.reliable_ids if counts else ()
    answers, _unread = ask_members(session, asked, session.dialect.entry_points)
    methods = {name: count for answer in answers.values() for name, count in answer.items()}
    staying = [Serving(name, methods.get(name, 0), count) for name, count in counts.items()]
    return estimate(samples, [*staying, *coming], len(look.ids))


def heap_warnings(
    session: Session,
    manifests: Iterable[Manifest],
    counts: Mapping[str, int],
    going: Collection[str],
) -> list[Finding]:
    """Warn if the heap is too small once these slices run. ``counts``: their instances."""
    coming = [
        Serving(manifest.artifact, manifest.methods, counts[manifest.artifact])
        for manifest in manifests
        if manifest.artifact in counts
    ]
    history = estimate_heap(session, coming, going)
    return history.findings() if history else []
