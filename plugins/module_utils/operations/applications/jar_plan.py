# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the JARs that a deployment must copy to the hosts, and reads what its slices need."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ...basics.findings import Finding, about
from ...basics.option_names import named
from ...cluster.applications.needs import Manifest
from ...cluster.applications.predictions import library_conflicts
from ...cluster.members.refusals import ASK_STATUS
from ...host.jars.archive import UnfitJar, verify
from ...host.jars.search import JarSearch
from ...host.jars.slice_jar import is_same_code, read_slice
from .build import Build
from .jars import Jars, sha1_of


@dataclass(frozen=True)
class JarPlan:
    copies: Mapping[str, Path] = field(default_factory=dict)  # the user's JARs that hosts lack
    manifests: Sequence[Manifest] = ()
    findings: Sequence[Finding] = ()
    remarks: Sequence[Finding] = ()


def plan_jars(jars: Jars, build: Build) -> JarPlan:
    """Plan the slices of a build, those that they call, and their libraries."""
    running = jars.session.last.layout.targets
    slices = _merged(list(_plan_slices(jars, build, running)))
    libraries = _plan_libraries(jars, slices.manifests, build.search, running)
    on_other_hosts = JarPlan(findings=_on_other_hosts(jars) if slices.copies else ())
    return _merged([slices, *libraries, on_other_hosts])


def _on_other_hosts(jars: Jars) -> list[Finding]:
    """Refuse members that run slices, but not from their hosts. A copy would not reach them."""
    look = jars.session.last
    if jars.is_uploaded:
        return []
    findings = []
    for node in sorted(look.witness.peers.intersection(look.ids) - jars.running):
        checksums = jars.checksums(look.layout.on(node)).values()
        on_hosts = [by_node for by_node in checksums if any(by_node.values())]
        if on_hosts and not any(by_node.get(node) for by_node in on_hosts):
            problem = (
                "runs slices whose JARs were not found on its host in the inventory, so it would"
                " lack the new ones."
            )
            findings.append(about(node, "jar_disk", problem, remedy=ASK_STATUS))
    return findings


def _plan_slices(jars: Jars, build: Build, running: Collection[str]) -> Iterator[JarPlan]:
    asked: set[str] = set()
    wanted = {*build.files, *(entry.artifact for entry in build.blueprint.slices)}
    while wanted:
        called: set[str] = set()
        for artifact, checksums in jars.checksums(wanted).items():
            path = build.files.get(artifact)
            try:
                if jar := path or jars.read(artifact):
                    manifest = build.manifests.get(artifact) or read_slice(jar)
                    called.update(manifest.calls)
                    yield JarPlan(manifests=[manifest])
                elif artifact not in running:
                    advice = f"Build it, or name its folder in {named('aether_jars')}."
                    yield _missing(jars, artifact, build.search, advice)
                if path and set(checksums.values()) != {sha1_of(path)}:
                    yield _plan_copy(jars, artifact, path, checksums, artifact in running)
            except UnfitJar as error:  # the user's own files have been verified
                sentence = (
                    f"The cluster's JAR of {artifact} {error.fault}. Build it with a new version,"
                    " and name that in the blueprint."
                )
                yield JarPlan(findings=[Finding("damaged_jar", sentence)])
        asked |= wanted
        wanted = called - asked


def _plan_copy(
    jars: Jars, artifact: str, path: Path, checksums: Mapping[str, str], is_running: bool
) -> JarPlan:
    in_use = jars.read(artifact) if is_running else b""
    if not in_use:  # it may run, and be lost
        findings = jars.too_large(artifact, path.stat().st_size)
        findings += jars.not_taken(artifact, sha1_of(path), checksums)
        return JarPlan({artifact: path}, findings=findings)
    if is_same_code(path, in_use):
        return JarPlan()
    problem = (
        f"runs with other code than its JAR in {path.parent} has, and a running slice never loads"
        " it again. Build it with a new version, and name that in the blueprint."
    )
    return JarPlan(findings=[about(artifact, "changed_jar", problem)])


def _plan_libraries(
    jars: Jars, manifests: Sequence[Manifest], search: JarSearch, running: Collection[str]
) -> Iterator[JarPlan]:
    """A library that a host has stays as it is: nodes have it open."""
    starting = [manifest for manifest in manifests if manifest.artifact not in running]
    for_starting = {library.artifact for manifest in starting for library in manifest.libraries}
    wanted = {one.artifact for m in manifests for one in m.libraries if not one.is_built_in}
    for artifact, checksums in jars.checksums(wanted).items():
        if any(checksums.values()):
            continue
        if paths := search.files_of(artifact):
            yield _plan_library(jars, artifact, paths)
        elif artifact in for_starting and not jars.read(artifact):
            advice = f"Slices need this library: add ~/.m2/repository to {named('aether_jars')}."
            yield _missing(jars, artifact, search, advice)
    if starting:
        yield JarPlan(findings=list(library_conflicts(starting, jars.libraries(running))))


def _plan_library(jars: Jars, artifact: str, paths: Sequence[Path]) -> JarPlan:
    """Copy the first of these files that is sound."""
    findings = []
    for path in paths:
        try:
            verify(path)
            return JarPlan({artifact: path}, findings=jars.too_large(artifact, path.stat().st_size))
        except UnfitJar as error:
            findings.append(Finding("damaged_jar", f"{error} Replace that library."))
    return JarPlan(findings=findings)


def _missing(jars: Jars, artifact: str, search: JarSearch, advice: str) -> JarPlan:
    """Refuse a JAR that is nowhere, unless the members may find it elsewhere."""
    problem = f"is neither in {', '.join(map(str, search.folders))} nor on the hosts."
    if jars.missing([artifact]):
        problem = " ".join(filter(None, [problem, search.remarks.get(artifact)]))
        return JarPlan(findings=[about(artifact, "no_jar", problem, remedy=advice)])
    remark = about(artifact, "no_jar", f"{problem} The nodes may find it elsewhere.")
    return JarPlan(remarks=[remark])


def _merged(parts: Sequence[JarPlan]) -> JarPlan:
    return JarPlan(
        {artifact: path for part in parts for artifact, path in part.copies.items()},
        tuple(manifest for part in parts for manifest in part.manifests),
        tuple(finding for part in parts for finding in part.findings),
        tuple(remark for part in parts for remark in part.remarks),
    )
