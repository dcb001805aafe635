# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Would the slices of a blueprint run on these members, and would their users reach them?

The product accepts a blueprint that cannot run, and removes the former version for it
(docs/product.md 6 and 9). So this is checked before anything is sent.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ...basics.findings import Finding, about
from ...basics.names import base
from .libraries import Library, lowest

VALUES = "ConfigurationSection"  # a slice starts without it, if its values are optional
# Kinds of resources that Aether 1.0.0-rc1 can make.
KINDS = (
    *(VALUES, "ContentStore", "PgNotificationSubscriber", "PgSqlConnector", "Publisher"),
    *("SqlConnector", "StreamAccess", "StreamPublisher", "StreamSubscriber", "Subscriber"),
)
KEYS = ("app-http.api-keys.", "app-http.api_keys.", "api.keys")  # the last from the environment
DEFAULT_PORT = 8070
PORT = re.compile(r"[1-9][0-9]{0,4}")
OPEN_ROUTES = "allow_closed_routes: true"
# With aether_app_access: public, every caller has these roles on the April builds.
ROLES_OF_EVERYBODY = ("role:admin", "role:service")


class Resource(NamedTuple):
    """``kind``: such as SqlConnector. ``section``: of the configuration, such as database."""

    kind: str
    section: str


class Route(NamedTuple):
    """``security``: public, authenticated, role:NAME, or unspecified."""

    method: str
    path: str
    security: str

    @property
    def users(self) -> str:
        """The security without the name of a role."""
        return self.security.lower().partition(":")[0]

    @property
    def prefix(self) -> str:
        """The path without its parameters, by which the cluster knows the route."""
        return self.path.partition("{")[0].rstrip("/")

    @property
    def is_opened_by_public_access(self) -> bool:
        """Whether it is protected, and aether_app_access: public lets everybody in (April)."""
        if self.users == "role":
            return self.security.lower() in ROLES_OF_EVERYBODY
        return self.users not in ("public", "unspecified", "")


class Handler(NamedTuple):
    """A method that the node calls without a request, and its section of the configuration."""

    section: str
    method: str


class Manifest(NamedTuple):
    """What the JAR of a slice says that it needs.

    ``calls``: the slices that this one calls, each in the only version that it can call.
    ``only_answers``: it does nothing without a request, such as scheduled tasks.
    ``needs_values``: not all of its own values of the configuration are optional.
    ``libraries``: that it needs, and does not contain. ``sections``: of its resources.toml.
    ``subscriptions``: to topics. ``consumers``: of streams.
    ``request_types``: how many different ones its methods take.
    ``envelope``: the format of its build, as Envelope-Version names it.
    """

    artifact: str
    resources: tuple[Resource, ...] = ()
    routes: tuple[Route, ...] = ()
    calls: tuple[str, ...] = ()
    only_answers: bool = True
    needs_values: bool = False
    libraries: tuple[Library, ...] = ()
    sections: frozenset[str] = frozenset()
    subscriptions: tuple[Handler, ...] = ()
    consumers: tuple[Handler, ...] = ()
    scheduled_tasks: tuple[Handler, ...] = ()
    request_types: int = 0
    envelope: str = ""

    @property
    def methods(self) -> int:
        """Return how many it has at least. A manifest does not list those that only slices call."""
        handlers = (*self.subscriptions, *self.consumers, *self.scheduled_tasks)
        return max(self.request_types, len(self.routes) + len(handlers))


class MemberSettings(NamedTuple):
    """What a member has for applications.

    ``sections``: of its configuration, such as database.stock. ``access``: who may use the
    application's port: ``open``, ``api_key``, ``jwt``, or ``public`` (jwt without signing keys).
    ``missed``: sections that it looked for before they existed. It never looks again.
    ``is_known``: False if its file could not be read, so that all this is assumed.
    """

    member: str
    sections: frozenset[str]
    access: str
    port: int
    missed: frozenset[str] = frozenset()
    is_known: bool = True


def settings_in(member: str, values: Mapping[str, str]) -> MemberSettings:
    """``values``: of its configuration, by names such as app-http.port."""
    text = values.get("app-http.port", "")
    port = int(text) if PORT.fullmatch(text) else DEFAULT_PORT
    return MemberSettings(member, sections_of(values), _access(values), port)


def sections_of(names: Iterable[str]) -> frozenset[str]:
    """Every section that these keys are in: a.b.c is in a and in a.b."""
    paths = (name.split(".") for name in names)
    return frozenset(".".join(path[:end]) for path in paths for end in range(1, len(path)))


def _access(values: Mapping[str, str]) -> str:
    mode = values.get("app-http.security_mode", "").lower().replace("-", "_")
    if mode == "jwt":
        return "jwt" if "app-http.jwks_url" in values else "public"
    if mode in ("none", "api_key"):
        return "open" if mode == "none" else mode
    return "api_key" if any(name.startswith(KEYS) for name in values) else "open"


USE_A_PROXY = (
    "%s should be public, but the application's port asks everybody for an API key. Put a proxy in"
    " front that adds a key with the role VIEWER, and deploy with"
    " -e aether_allow_closed_routes=true."
)
WITH_TOKENS = "aether_app_access: jwt and app-http.jwks_url in aether_config"
ONLY_PUBLIC = (
    " If no application of this cluster will need a protected route, you can instead set"
    " aether_app_access: public, and run rolling_restart."
)
# Access to the port, the routes whose users it does not serve as it should, why and what to do.
CLOSED = (
    (
        "open",
        ("authenticated", "role"),
        "%s would refuse all users: the application's port knows none. Set aether_api_keys, for"
        f" users with tokens also {WITH_TOKENS}, and run rolling_restart.",
    ),
    ("api_key", ("public",), USE_A_PROXY),
    (
        "jwt",
        ("public",),
        "%s should be public, but the application's port asks everybody for a token. Put a proxy"
        " that adds one in front.",
    ),
    (
        "public",
        ("role",),
        "%s would refuse all users: the application's port grants no such role. Set"
        f" {WITH_TOKENS}, and run rolling_restart.",
    ),
)


class Needs(NamedTuple):
    """What a new version of an application needs, and what it finds in the cluster."""

    name: str
    manifests: Sequence[Manifest]
    migrated: Iterable[str]  # sections of databases
    members: Sequence[MemberSettings]
    called: Mapping[str, str]  # slices that other blueprints call, each with such a blueprint
    replaced: Sequence[str]  # slices that go


def refusals_of(
    manifests: Sequence[Manifest],
    members: Sequence[MemberSettings],
    served: Iterable[Route],
    others: Mapping[str, str],
) -> list[Finding]:
    """Every reason why the slices would not run, or not be reached.

    ``served``: routes that the cluster has already. ``others``: slices that other blueprints call,
    each with such a blueprint.
    """
    found = [
        *_without_resources(manifests, members),
        *bound_callers(manifests, others),
        *_closed(manifests, members, list(served)),
    ]
    return list(dict.fromkeys(found))


def newer_libraries(manifests: Sequence[Manifest], used: Iterable[Library]) -> list[Finding]:
    """Slices that need another version of a library than nodes load. ``used``: by what runs."""
    loaded = lowest([*used, *(library for m in manifests for library in m.libraries)])
    text = (
        "needs %s, and the nodes keep the version that they load first: %s. Build all slices"
        " with one version. To change it, run undeploy for each application that uses the library,"
        " then rolling_restart, and then deploy."
    )
    found = []
    for manifest in manifests:
        newer = [one for one in manifest.libraries if not one.works_with(loaded[one.name])]
        names = ", ".join(sorted(one.artifact for one in newer))
        versions = ", ".join(sorted({loaded[one.name].version for one in newer}))
        if newer:
            found.append(about(manifest.artifact, "newer_library", text % (names, versions)))
    return found


def hanging_tasks(wanted: Iterable[Manifest], active: Iterable[Manifest]) -> Iterator[Finding]:
    """Refuse scheduled tasks on the April builds, whose nodes cannot store them.

    A node skips a task that lacks its section. A version of the slice that is ``active`` with the
    same task shows that this is so here.
    """
    skipped = {(base(m.artifact), task.section) for m in active for task in m.scheduled_tasks}
    for manifest in wanted:
        name = base(manifest.artifact)
        tasks = [task for task in manifest.scheduled_tasks if (name, task.section) not in skipped]
        if tasks:
            names = ", ".join(f"{task.method} ({task.section})" for task in tasks)
            yield about(
                manifest.artifact,
                "scheduled_task",
                f"has the scheduled task {names}, and this Aether version runs none. Once a task"
                " has its section, the slice hangs at its start, and the cluster can lose its"
                " majority. Build the slice without scheduled tasks.",
            )


def _without_resources(
    manifests: Sequence[Manifest], members: Sequence[MemberSettings]
) -> Iterator[Finding]:
    needed = sorted((m.artifact, *r) for m in manifests for r in m.resources)
    for artifact, kind, section in needed:
        if kind not in KINDS:
            text = f"needs the resource {kind}, which this Aether version cannot make."
            yield about(artifact, "no_factory", text)
        elif kind != VALUES:
            need = f"needs the section {section} of the configuration, "
            lacking = ", ".join(m.member for m in members if section not in m.sections)
            late = ", ".join(m.member for m in members if section in m.sections & m.missed)
            if lacking:
                text = "and %s started without it. Add it to aether_config, run rolling_restart,"
                yield about(
                    artifact, "no_section", need + text % lacking + " and then deploy again."
                )
            if late:
                text = "which was added after a slice had looked for it on %s. Run rolling_restart,"
                yield about(
                    artifact, "late_section", need + text % late + " and then deploy again."
                )
        if kind == "Publisher" and ("Subscriber", section) not in [entry[1:] for entry in needed]:
            text = (
                "publishes to %s, and no slice of the blueprint subscribes to that. The cluster"
                " refuses such a blueprint."
            )
            yield about(artifact, "no_subscriber", text % section)
    for manifest in manifests:
        if manifest.needs_values:
            text = (
                "needs values of the configuration that are not optional, and this version of"
                " Aether gives a slice none while it starts. Make them optional: Option<String>."
            )
            yield about(manifest.artifact, "values", text)


def bound_callers(manifests: Sequence[Manifest], others: Mapping[str, str]) -> Iterator[Finding]:
    """Slices that call another version than the blueprint has."""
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


def _closed(
    manifests: Sequence[Manifest], members: Sequence[MemberSettings], served: list[Route]
) -> Iterator[Finding]:
    """Find new routes whose users would be refused. open_routes.py finds the opposite."""
    known = {(r.method, r.prefix, r.security.lower()) for r in served}
    declared = [route for manifest in manifests for route in manifest.routes]
    routes = [r for r in declared if (r.method, r.prefix, r.security.lower()) not in known]
    are_all_public = all(route.users == "public" for route in [*routes, *served])
    for access, users, text in CLOSED:
        closed = [route for route in routes if route.users in users]
        if access == "public":
            closed = [route for route in closed if not route.is_opened_by_public_access]
        if closed and access in [member.access for member in members]:
            names = ", ".join(sorted(f"{route.method} {route.path}" for route in closed))
            alternative = ONLY_PUBLIC if access == "api_key" and are_all_public else ""
            yield Finding("closed_route", text % names + alternative, OPEN_ROUTES)
