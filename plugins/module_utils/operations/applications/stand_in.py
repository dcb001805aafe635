# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A copy of the former version that serves while the new one replaces it.

The product removes all instances of the former version before the new one is active, and requests
fail meanwhile. To the product, the copy is another application with the same routes: it answers on
every member, also if the new version cannot start. It is removed when the new one is active.
"""

from __future__ import annotations

from dataclasses import replace

from ...basics.errors import AetherError
from ...cluster.blueprint_text import renamed_in
from ...cluster.blueprints import Blueprint, Slice, made_of
from ...host.slice_jar import HEAD, UnfitJar, read_slice, with_entry
from ..session import Session
from .change import follow_up
from .release import Release
from .released import Former, renamed
from .request import Request

SUFFIX = "-former"
ACTIVE_WITHIN, GONE_WITHIN = 60.0, 15.0  # seconds


def start(release: Release, former: Former) -> None:
    """Start a copy of the slices that are replaced."""
    session = release.session
    if former.blueprint is None or not release.plan.gone:
        return
    try:
        copy = _copied(release, former.blueprint)
        session.say("start a copy of the previous version, which serves during the change")
        follow_up(session, Request(copy, timeout=ACTIVE_WITHIN))
    except (AetherError, UnfitJar) as error:
        text = "No copy of the previous version serves during the change, so requests may fail: %s"
        session.say(text % error)
        stop(session, former)


def stop(session: Session, former: Former) -> None:
    """Remove the copy. Old entries of its instances may stay for a while (docs/product.md 5)."""
    try:
        if former.blueprint and session.dialect.NEEDS_STAND_IN:
            identity = renamed(former.blueprint.id, SUFFIX)
            follow_up(session, Request(delete_id=identity, timeout=GONE_WITHIN))
    except AetherError as error:
        if error.kind not in ("not_settled", "overruled"):
            raise
        if any(SUFFIX in name for view in session.last.answering for name in view.loaded or ()):
            session.say(error.message)


def _copied(release: Release, known: Blueprint) -> Blueprint:
    """Copy the JARs under other names. Returns the blueprint of the copy. Raises AetherError."""
    layout, jars = release.seen, release.jars
    new = {s.artifact: s.instances for s in release.blueprint.slices}
    # When an instance of any slice is removed, the other members forget all routes of its node, and
    # answer 404 for slices that they do not run themselves (docs/product.md 6).
    stay = [count for a, count in layout.targets.items() if a not in release.plan.gone]
    if min([*stay, *new.values()]) < len(layout.on_duty):
        raise AetherError("cannot", "not every slice runs on every member")
    names = [s.artifact for s in known.slices if s.artifact in release.plan.gone or known.more]
    found = {name: jars.read(name) for name in names}
    manifests = [read_slice(jar) for jar in found.values()]
    fits = all(m.only_answers and set(m.calls) <= set(new) for m in manifests)
    if not fits or not any(m.routes for m in manifests):
        text = "its slices do more than answer, or call others that are replaced"
        raise AetherError("cannot", text)
    for name, jar in found.items():
        copy = renamed(name, SUFFIX)
        jars.store(copy, with_entry(jar, HEAD, name, copy))
    if not known.more:
        slices = [Slice(renamed(name, SUFFIX), len(layout.on_duty), 1) for name in names]
        return made_of(renamed(known.id, SUFFIX), slices)
    text = known.text  # with all that it has besides its slices
    for name in [known.id, *names]:
        text = renamed_in(text, name, renamed(name, SUFFIX))
    slices = [replace(s, artifact=renamed(s.artifact, SUFFIX)) for s in known.slices]
    return Blueprint(renamed(known.id, SUFFIX), tuple(slices), text, more=True)
