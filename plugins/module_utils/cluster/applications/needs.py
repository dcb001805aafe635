# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a slice needs, by its JAR, and what the members have for it (docs/product.md 9)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from .libraries import Library

DEFAULT_PORT = 8070
PORT = re.compile(r"[1-9][0-9]{0,4}")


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


class Handler(NamedTuple):
    """A method that the node calls without a request, and its section of the configuration."""

    section: str
    method: str


class Manifest(NamedTuple):
    """What the JAR of a slice says that it needs.

    ``calls``: the slices that this one calls, each in the only version that it can call.
    ``only_answers``: it does nothing without a request, such as scheduled tasks.
    ``libraries``: that it needs, and does not contain. ``sections``: of its resources.toml.
    ``subscriptions``: to topics. ``consumers``: of streams.
    ``envelope``: the format of its build, as Envelope-Version names it.
    """

    artifact: str
    resources: tuple[Resource, ...] = ()
    routes: tuple[Route, ...] = ()
    calls: tuple[str, ...] = ()
    only_answers: bool = True
    libraries: tuple[Library, ...] = ()
    sections: frozenset[str] = frozenset()
    subscriptions: tuple[Handler, ...] = ()
    consumers: tuple[Handler, ...] = ()
    scheduled_tasks: tuple[Handler, ...] = ()
    envelope: str = ""


class MemberSettings(NamedTuple):
    """What a member has for applications.

    ``sections``: of its configuration, such as database.stock. ``access``: who may use the
    application's port: ``open``, ``api_key`` or ``jwt``.
    ``is_known``: False if its file could not be read, so that all this is assumed.
    """

    member: str
    sections: frozenset[str]
    access: str
    port: int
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
    mode = values.get("app-http.security_mode", "").lower()
    return {"none": "open", "jwt": "jwt"}.get(mode, "api_key")
