# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the JARs predict about a blueprint that a user applies, and how the user overrides that.

Rollbacks and restores bring back what has run, and are not checked.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace

from ...basics.causes import by_cause
from ...basics.errors import with_code
from ...basics.findings import WARNING, Finding
from ...basics.names import base
from ...cluster.applications.needs import Manifest
from ...cluster.applications.new_version import NewVersion, lost_messages, topics_of
from ...cluster.applications.predictions import conflicts, unloadable
from ...cluster.applications.slice_plan import SlicePlan
from ...host.jars.slice_jar import UnfitJar, read_slice
from ..routes import read_routes
from .jars import Jars

# Refusals that only predict what the product does with an application. ``allow`` lifts them.
PREDICTIONS = (
    "baseline",
    "bound",
    "closed_route",
    "few_instances",
    "lost_messages",
    "migrating",
    "newer_library",
    "no_check_path",
    "no_jar",
    "no_routes",
    "no_section",
    "no_subscriber",
)
ALLOW_SPEC = {"type": "list", "elements": "str", "default": [], "choices": list(PREDICTIONS)}


def refusals_and_warnings(
    findings: Iterable[Finding], allowed: Collection[str]
) -> tuple[list[Finding], list[str]]:
    """Split the findings. The refusal of a prediction names its override.

    That has the codes of all predictions, because a variable has only one value in a command.
    """
    findings = list(findings)
    predicted = [f for f in findings if f.code in PREDICTIONS and f.level != WARNING]
    codes = sorted({f.code for f in predicted if f.option is None})
    override = f"aether_deploy_allow={','.join(codes)}"
    refusals = []
    warnings = []
    for finding in findings:
        is_allowed = finding.code in allowed and finding.code in PREDICTIONS
        if is_allowed or finding.level == WARNING:
            warnings.append(finding)
        elif finding.code in PREDICTIONS and finding.option is None:
            refusals.append(replace(finding, option=override))
        else:
            refusals.append(finding)
    return refusals, [with_code(cause.sentence, cause.code) for cause in by_cause(warnings)]


def read_manifests(jars: Jars, artifacts: Iterable[str]) -> dict[str, Manifest]:
    """Read these slices, and those that they call, as far as the cluster has their JARs."""
    manifests: dict[str, Manifest] = {}
    asked: set[str] = set()
    wanted = set(artifacts)
    while wanted:
        for artifact in sorted(wanted):
            with suppress(UnfitJar):  # also one that is nowhere
                manifests[artifact] = read_slice(jars.read(artifact))
        asked |= wanted
        wanted = {called for manifest in manifests.values() for called in manifest.calls} - asked
    return manifests


def _with_similar_routes(plan: SlicePlan, jars: Jars, new: Iterable[Manifest]) -> list[Manifest]:
    """Read the slices of other applications that serve a route with the prefix of a new one."""
    others = {a for d in plan.documents if base(d.id) != base(plan.id) for a in d.slices}
    prefixes = tuple(f"{route.method} {route.prefix}" for one in new for route in one.routes)
    if not (plan.applies and others and prefixes):
        return []
    served = read_routes(jars.session).routes
    similar = [a for a in others if any(name.startswith(prefixes) for name in served.get(a, ()))]
    return list(read_manifests(jars, similar).values())


def predict(
    plan: SlicePlan, jars: Jars, new: Mapping[str, Manifest], has_clients: bool = True
) -> tuple[list[Finding], list[str]]:
    """Return the findings against a planned blueprint, and what its plan has to say.

    ``new``: the manifests of its slices.
    """
    seen = jars.session.last.layout
    previous = list(plan.running)
    manifests = {**read_manifests(jars, set(previous) - new.keys()), **new}
    version = NewVersion(previous, set(plan.wanted) - set(plan.gone), manifests)
    active = [manifest for artifact, manifest in manifests.items() if seen.active(artifact)]
    findings = [*version.lost_routes(), *unloadable(new.values())]
    others = _with_similar_routes(plan, jars, new.values())
    findings += conflicts(sorted(version.new), manifests, others)
    if has_clients:
        names = set(map(base, version.new))
        replaced = [m for m in active if m.artifact in plan.leaving]
        lost = lost_messages(topics_of(m for m in replaced if base(m.artifact) in names))
        findings += [Finding("lost_messages", sentence, level=WARNING) for sentence in lost]
    return findings, list(version.differences())
