# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which protected routes does ``aether_app_access: public`` open?

On the April builds, a member in that mode takes every caller for a signed-in user with the roles
admin and service (docs/product.md 9). It also forwards requests, so one such member is enough.
A user may consent to that for routes that only need a signed-in user, but never for a role.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...basics.findings import Finding
from .needs import Route

MODE = "aether_app_access: public"
CLOSE = "Set aether_app_access: api_key"
EFFECT = "Public routes then need an API key, too: for aether_check_path, set aether_check_headers."
CONSENT = "aether_deploy_allow=open_route"
ACCEPT = "If everybody may use them, keep open_route in aether_deploy_allow of the inventory."


def beyond_consent(routes: Sequence[Route]) -> list[Route]:
    """Leave out the routes that a user may open to everybody."""
    return [route for route in routes if route.users != "authenticated"]


def opened_by_slices(
    routes: Sequence[Route], members: Collection[str], unread: Collection[str] = ()
) -> list[Finding]:
    """Refuse slices for ``members`` that run in that mode. ``unread``: those without a JAR."""
    if not members:
        return []
    cause = f"{MODE} is in effect on {', '.join(members)}"
    findings = []
    if names := _opened(routes):
        sentence = (
            f"Everybody could use {names}, because {cause}. {CLOSE}, and run rolling_restart"
            f" first. {EFFECT}"
        )
        findings.append(_finding(sentence, routes))
    if unread:  # they may have a role
        sentence = (
            f"The routes of {', '.join(sorted(unread))} cannot be read, and {cause}, which opens"
            " protected routes. First copy each JAR to the hosts with aether_artifact."
        )
        findings.append(Finding("open_route", sentence))
    return findings


def opened_by_start(routes: Sequence[Route], nodes: Collection[str]) -> list[Finding]:
    """Refuse ``nodes`` that would start in that mode, in a cluster with these routes."""
    names = _opened(routes)
    sentence = (
        f"Everybody could use {names}, because {', '.join(nodes)} would start with {MODE}."
        f" {CLOSE}, and run this again. {EFFECT}"
    )
    return [_finding(sentence, routes)] if names and nodes else []


def already_open(routes: Sequence[Route], members: Collection[str]) -> list[str]:
    """Say which routes are open on ``members`` that run in that mode."""
    names = _opened(routes)
    sentence = (
        f"Everybody can use {names}, because {MODE} is in effect on {', '.join(members)}."
        f" {CLOSE}, and run rolling_restart. {EFFECT}"
    )
    return [_finding(sentence, routes).sentence] if names else []


def _finding(sentence: str, routes: Sequence[Route]) -> Finding:
    """Offer the consent only if it covers all routes that are opened."""
    if _opened(beyond_consent(routes)):
        return Finding("open_route", sentence)
    return Finding("open_route", f"{sentence} {ACCEPT}", CONSENT)


def _opened(routes: Sequence[Route]) -> str:
    """Name the routes that the mode opens, each as the cluster lists it: without parameters."""
    names = {
        f"{route.method} {route.prefix or '/'} ({route.security.lower()})"
        for route in routes
        if route.is_opened_by_public_access
    }
    return ", ".join(sorted(names))
