# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Aether refuses of an application, or cannot start (docs/product.md 9).

It unloads the previous version before the new one loads, so a slice that fails there is an outage.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from ...basics.findings import WARNING, Finding, about
from ...basics.names import base
from .libraries import SAME_PARTS, Library
from .needs import Manifest, MemberSettings, Route

# Values of Envelope-Version that a node loads. The empty one stands for a manifest without it.
ENVELOPES = frozenset({"", "dev", *map(str, range(1000, 1008))})
OF_APRIL = ("7", "8")
# Aether demands a section for every other kind of resource.
WITHOUT_SECTION = ("Publisher", "StreamAccess", "StreamPublisher", "StreamSubscriber")
AFTER_PREFIX = re.compile(r"\{[^}]*\}|[^/{]+")
MOST_ROUTES = 10  # that a message names


def unloadable(manifests: Iterable[Manifest]) -> Iterator[Finding]:
    """Refuse slices that were built in a format which the nodes do not load."""
    for manifest in manifests:
        if manifest.envelope not in ENVELOPES:
            builder = "the April builds" if manifest.envelope in OF_APRIL else "another version"
            problem = (
                f"was built for {builder} of Aether, and 1.0.0-rc4 cannot load it (its manifest has"
                f" Envelope-Version {manifest.envelope:.20}). Build it with 1.0.0-rc4."
            )
            yield about(manifest.artifact, "slice_format", problem)


def conflicts(
    slices: Collection[str], manifests: Mapping[str, Manifest], others: Iterable[Manifest] = ()
) -> Iterator[Finding]:
    """Refuse slices of a blueprint that do not fit together, or not to those of ``others``."""
    names = list(slices)
    for name in names:  # grows by what each slice calls
        calls = manifests[name].calls if name in manifests else ()
        names += [called for called in calls if called not in names]
    # The blueprint's own versions come last, and so count as the new ones.
    known = [manifests[name] for name in reversed(names) if name in manifests]
    yield from bound_callers(known, {})
    yield from _equal_routes(known, others)
    if len(known) == len(names):  # an unread slice may be the subscriber
        yield from _without_subscriber(known)


def bound_callers(manifests: Sequence[Manifest], others: Mapping[str, str]) -> Iterator[Finding]:
    """Refuse slices that call another version than the blueprint has.

    ``others``: slices that other blueprints call, each with such a blueprint.
    """
    versions = {base(m.artifact): m.artifact for m in manifests}
    callers = {artifact: "the blueprint " + name for artifact, name in others.items()}
    callers.update({called: m.artifact for m in manifests for called in m.calls})
    text = (
        "calls %s, and can call no other version, but the new one is %s. Build the caller with"
        " that version, and deploy both together."
    )
    for called, caller in sorted(callers.items()):
        new = versions.get(base(called), called)
        if new != called:
            yield about(caller, "bound", text % (called, new))


def _without_subscriber(manifests: Sequence[Manifest]) -> Iterator[Finding]:
    subscribed = {one.section for manifest in manifests for one in manifest.subscriptions}
    for manifest in manifests:
        published = {one.section for one in manifest.resources if one.kind == "Publisher"}
        if topics := ", ".join(sorted(published - subscribed)):
            problem = (
                f"publishes to {topics}, and no slice of the blueprint subscribes to that. The"
                " cluster refuses such a blueprint."
            )
            yield about(manifest.artifact, "no_subscriber", problem)


def _equal_routes(manifests: Sequence[Manifest], others: Iterable[Manifest]) -> Iterator[Finding]:
    owners = {_identity(route): other.artifact for other in others for route in other.routes}
    for manifest in manifests:
        for route in manifest.routes:
            owner = owners.setdefault(_identity(route), manifest.artifact)
            if base(owner) != base(manifest.artifact):
                problem = (
                    f"has the route {route.method} {route.path}, and so has {owner}. The cluster"
                    " refuses that. Give one of them another path."
                )
                yield about(manifest.artifact, "invalid", problem)


def _identity(route: Route) -> tuple[str, ...]:
    """Return what makes two routes equal. The names and types of parameters do not count."""
    prefix, brace, rest = route.path.partition("{")
    parts = ["{}" if part[0] == "{" else part for part in AFTER_PREFIX.findall(brace + rest)]
    return route.method.upper(), prefix.strip("/"), *parts


def missing_sections(
    manifests: Iterable[Manifest], migrated: Iterable[str], members: Sequence[MemberSettings]
) -> Iterator[Finding]:
    """Refuse slices and migrations whose sections a member lacks.

    ``migrated``: sections of databases. A migration does not see those in the JAR of a slice.
    """
    needed = [("A migration", section) for section in migrated]
    for manifest in manifests:
        named = {r.section for r in manifest.resources if r.kind not in WITHOUT_SECTION}
        needed += [(manifest.artifact, name) for name in sorted(named - manifest.sections) if name]
    for subject, section in needed:
        lacking = ", ".join(m.member for m in members if m.is_known and section not in m.sections)
        if lacking:
            problem = (
                f"needs the section {section} on {lacking}. Add it to aether_config, and run"
                " rolling_restart."
            )
            yield about(subject, "no_section", problem)


def closed_routes(
    manifests: Iterable[Manifest], members: Sequence[MemberSettings]
) -> Iterator[Finding]:
    """Warn of routes that refuse everybody, or everybody without an API key."""
    access = {member.access for member in members if member.is_known}
    closed = [route for m in manifests for route in m.routes if route.users != "public"]
    for_users = [route for route in closed if route.users in ("authenticated", "role")]
    if for_users and "open" in access:
        sentence = (
            f"{_named(for_users)} would refuse all users: the application's port knows none. Set"
            " aether_app_access: api_key and aether_api_keys, and run rolling_restart."
        )
        yield Finding("closed_route", sentence, level=WARNING)
    if closed and "api_key" in access:
        sentence = f"These routes are not declared public, and need an API key: {_named(closed)}."
        if any(route.users == "role" for route in closed):
            sentence += " For a role, the key must have it in app_roles of aether_api_keys."
        yield Finding("closed_route", sentence, level=WARNING)


def _named(routes: Sequence[Route]) -> str:
    names = sorted(
        f"{route.method} {route.path}" + (f" ({route.security})" if route.users == "role" else "")
        for route in routes
    )
    more = len(names) - MOST_ROUTES
    return ", ".join(names[:MOST_ROUTES]) + (f" and {more} more" if more > 0 else "")


def library_conflicts(manifests: Sequence[Manifest], used: Iterable[Library]) -> Iterator[Finding]:
    """Refuse slices that need another version of a library than the nodes have loaded.

    ``used``: by the slices that run. Without one, a node may load the lowest new version first.
    """
    new = [library for manifest in manifests for library in manifest.libraries]
    loaded = {one.name: one for one in sorted(new, key=_rank, reverse=True)}
    # Each running slice accepts the loaded version, so that is at least the highest of theirs.
    loaded.update({one.name: one for one in sorted(used, key=_rank)})
    for manifest in manifests:
        for library in manifest.libraries:
            if not _can_load(library, loaded[library.name]):
                problem = (
                    f"needs {library.artifact}, and the nodes keep the version that they load"
                    f" first: {loaded[library.name].version}. Build all slices with one version. To"
                    " change it, run undeploy for each application that uses the library, then"
                    " rolling_restart, and then deploy."
                )
                yield about(manifest.artifact, "newer_library", problem)


def _can_load(wanted: Library, loaded: Library) -> bool:
    """Tell whether a slice loads. It gets its own copy of a [shared] library that has a JAR."""
    if wanted.sign.startswith("<") or not (wanted.is_infra or wanted.is_built_in):
        return True
    same = SAME_PARTS.get(wanted.sign, 0)
    return _rank(loaded) >= _rank(wanted) and loaded.rank[:same] == wanted.rank[:same]


def _rank(library: Library) -> tuple[int, int, int, bool, list[tuple[bool, int, str]]]:
    """Order versions as a node does: 1.0.0-rc4, 1.0.0-rc10, 1.0.0."""
    major, minor, patch, qualifier = library.rank
    words = re.findall(r"\d+|[a-z]+", qualifier.lower())
    tokens = [(False, int(word), "") if word.isdigit() else (True, 0, word) for word in words]
    return major, minor, patch, not qualifier, tokens
