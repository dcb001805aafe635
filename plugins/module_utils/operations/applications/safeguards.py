# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a deployment that nobody would check, or that loses messages."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ...basics.errors import Options
from ...basics.findings import ERROR, Finding
from ...basics.names import base, version_of
from ...basics.option_names import named
from ...cluster.applications.slice_plan import SlicePlan
from ...cluster.report import short, some
from .jars import Jars
from .predictions import read_manifests
from .released import Record


def with_safeguards(
    predicted: Sequence[Finding], plan: SlicePlan, jars: Jars, params: Options
) -> list[Finding]:
    """Turn the warning about lost messages into a refusal, and demand a check path."""
    findings = [*_unchecked(plan, jars, params), *predicted]
    if not findings or _is_rollback(plan, jars):
        return list(predicted)
    return [replace(f, level=ERROR) if f.code == "lost_messages" else f for f in findings]


def _is_rollback(plan: SlicePlan, jars: Jars) -> bool:
    """Tell whether lower versions come back that have run here, or what a killed run replaced."""
    interrupted = Record.read(jars.session, plan.id).former
    if interrupted and plan.blueprint and interrupted.counts.keys() == plan.blueprint.counts.keys():
        return True
    are_lower = [version_of(new) < version_of(old) for old, new in _replacements(plan).items()]
    return bool(are_lower) and all(are_lower) and _is_copied(plan, jars)


def _is_copied(plan: SlicePlan, jars: Jars) -> bool:
    """Tell whether the cluster has a JAR of each planned slice. It may have been built anew."""
    planned = [artifact for artifact, count in plan.counts.items() if count]
    return all(any(by_place.values()) for by_place in jars.checksums(planned).values())


def _replacements(plan: SlicePlan) -> dict[str, str]:
    """Return the new version of each slice that gets one, by its previous version."""
    new = {base(artifact): artifact for artifact, count in plan.counts.items() if count}
    return {previous: new[base(previous)] for previous in plan.gone if base(previous) in new}


def _unchecked(plan: SlicePlan, jars: Jars, params: Options) -> Iterator[Finding]:
    """Never guess a path, because a GET can have effects. A switchover has its own checks."""
    if params["check_path"] or not params["has_clients"]:
        return
    running = [a for a in _replacements(plan) if jars.session.last.layout.active(a)]
    manifests = read_manifests(jars, running)
    # A slice whose JAR cannot be read may have routes.
    serving = [short(a) for a in running if a not in manifests or manifests[a].routes]
    if serving:
        yield Finding(
            "no_check_path",
            f"Nothing would check the new version of {some(serving)}: to Aether, a version that"
            f" only answers 500 is healthy. Set {named('aether_check_path')} to a path that answers"
            " a GET, so that a bad version is rolled back.",
        )
