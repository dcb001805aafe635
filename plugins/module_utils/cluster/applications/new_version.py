# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What clients and publishers notice of a new version of an application, by the JARs of both."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from ...basics.findings import Finding
from ...basics.names import base
from ..report import short
from .needs import Manifest
from .routes import Sections

PARAMETER = re.compile(r"\{[^}]*\}")


@dataclass(frozen=True)
class NewVersion:
    """The slices of an application before and after a change, with the manifests that were read."""

    previous: Collection[str]
    new: Collection[str]
    manifests: Mapping[str, Manifest]

    def differences(self) -> Iterator[str]:
        """Name the routes and subscriptions that go or come. A first version has none."""
        if not self.previous:
            return
        for subject, listed in (("Routes", _routes), ("Subscriptions", _subscriptions)):
            before = listed(self._comparable(self.previous))
            after = listed(self._comparable(self.new))
            for verb, these, others in (("go", before, after), ("come", after, before)):
                names = sorted(these[key] for key in these.keys() - others.keys())
                if names:
                    yield f"{subject} that {verb}: {', '.join(names)}."
        unread = ", ".join(self._unread())
        if unread:
            yield f"Routes and subscriptions of {unread} are not compared: no JAR can be read."

    def lost_routes(self) -> Iterator[Finding]:
        """Refuse that the application keeps none of its routes, or that a slice ends without any.

        A route that moves to another slice is kept.
        """
        previous = self._comparable(self.previous)
        new = self._comparable(self.new)
        without_routes = {base(manifest.artifact) for manifest in new if not manifest.routes}
        kept = _routes(previous).keys() & _routes(new).keys()
        keeps_none = not kept and not self._unread()
        losers = [
            manifest
            for manifest in previous
            if manifest.routes and kept.isdisjoint(_routes([manifest]))
            if keeps_none or base(manifest.artifact) in without_routes
        ]
        if losers:
            slices = ", ".join(short(manifest.artifact) for manifest in losers)
            routes = ", ".join(sorted(_routes(losers).values()))
            yield Finding(
                "no_routes",
                f"The new version loses all routes of {slices}, so these requests would get 404:"
                f" {routes}. Check that its build has the right routes.toml.",
            )

    def _unread(self) -> list[str]:
        """The slices that change, and whose manifest is unknown."""
        return sorted(set(self.previous).symmetric_difference(self.new).difference(self.manifests))

    def _comparable(self, artifacts: Iterable[str]) -> list[Manifest]:
        unread = set(map(base, self._unread()))
        known = sorted(self.manifests.keys() & set(artifacts))
        return [self.manifests[artifact] for artifact in known if base(artifact) not in unread]


def _routes(manifests: Iterable[Manifest]) -> dict[tuple[str, str], str]:
    """The routes in words, by what a client sends: the names of parameters do not matter."""
    routes = {}
    for manifest in manifests:
        for route in manifest.routes:
            path = PARAMETER.sub("{}", route.path.partition("?")[0]).rstrip("/")
            routes[route.method, path] = f"{route.method} {route.path}"
    return routes


def _subscriptions(manifests: Iterable[Manifest]) -> dict[tuple[str, str], str]:
    """The subscriptions to topics and streams in words, by slice and section."""
    return {
        (base(manifest.artifact), section): f"{short(manifest.artifact)} to {section}"
        for manifest in manifests
        for section, _method in (*manifest.subscriptions, *manifest.consumers)
    }


def topics_of(manifests: Iterable[Manifest]) -> Sections:
    """List the sections of the topics that each slice subscribes to."""
    return {m.artifact: frozenset(one.section for one in m.subscriptions) for m in manifests}


def lost_messages(replaced: Sections) -> Iterator[str]:
    """Announce the gap of subscribers that unload before their successors start.

    A topic drops what is published while it has no subscriber.
    """
    topics = [
        f"{', '.join(sorted(sections))} ({short(artifact)})"
        for artifact, sections in replaced.items()
        if sections
    ]
    if topics:
        yield (
            f"Messages to {', '.join(sorted(topics))} are lost while the subscriber is replaced,"
            " also in a rollback. Only a durable topic may keep them. The playbook switchover"
            " avoids that, on a second cluster."
        )
