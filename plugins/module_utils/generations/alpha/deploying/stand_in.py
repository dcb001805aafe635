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

from ....basics.errors import AetherError
from ....basics.limits import SLICES
from ....basics.names import STAND_IN_SUFFIX
from ....cluster.blueprint_text import renamed_in
from ....cluster.blueprints import Blueprint, Slice, made_of
from ....cluster.slice_plan import Policy, SlicePlan
from ....host.jars.archive import HEAD, UnfitJar
from ....host.jars.slice_jar import read_slice
from ....operations.applications.planning import layout_of
from ....operations.applications.released import renamed
from ....operations.generation import JarStore
from ....operations.session import Session

ACTIVE_WITHIN, GONE_WITHIN = 60.0, 15.0  # seconds


def copy_of(name: str) -> str:
    return renamed(name, STAND_IN_SUFFIX)


def start(session: Session, plan: SlicePlan, previous: Blueprint, jars: JarStore) -> None:
    """Start a copy of the slices that the plan replaces."""
    try:
        copy = _copied(session, plan, previous, jars)
        session.say("Starting a copy of the previous version, which serves during the change.")
        session.slices.apply(copy, Policy(timeout=ACTIVE_WITHIN))
    except (AetherError, UnfitJar) as error:
        session.say(
            "No copy of the previous version serves during the change, so requests may fail:"
            f" {error}"
        )
        stop(session, previous)


def stop(session: Session, previous: Blueprint) -> None:
    """Remove the copy. Old entries of its instances may stay for a while (docs/product.md 5)."""
    try:
        session.slices.delete(copy_of(previous.id), Policy(timeout=GONE_WITHIN))
    except AetherError as error:
        if error.kind not in ("not_settled", "overruled"):
            raise
        loaded = [name for view in session.last.answering for name in view.loaded or ()]
        if any(STAND_IN_SUFFIX in name for name in loaded):
            session.say(error.message)


def _copied(session: Session, plan: SlicePlan, previous: Blueprint, jars: JarStore) -> Blueprint:
    """Copy the JARs under other names. Returns the blueprint of the copy. Raises AetherError."""
    layout = layout_of(session)
    new = {artifact: count for artifact, count in plan.counts.items() if count}
    # When an instance of any slice is removed, the other members forget all routes of its node, and
    # answer 404 for slices that they do not run themselves (docs/product.md 6).
    staying = [count for a, count in layout.targets.items() if a not in plan.gone]
    if min([*staying, *new.values()]) < len(layout.on_duty):
        raise AetherError("cannot", "not every slice runs on every member")
    names = [s.artifact for s in previous.slices if s.artifact in plan.gone or previous.more]
    if len({*layout.targets, *new}) + len(names) > SLICES.most:
        raise AetherError("cannot", f"the copy {SLICES.exceeded}")
    contents = {name: jars.read(name) for name in names}
    manifests = [read_slice(jar) for jar in contents.values()]
    fits = all(m.only_answers and set(m.calls) <= set(new) for m in manifests)
    if not fits or not any(m.routes for m in manifests):
        reason = "its slices do more than answer, or call others that are replaced"
        raise AetherError("cannot", reason)
    for name, jar in contents.items():
        jars.store_changed(copy_of(name), jar, HEAD, name, copy_of(name))
    if not previous.more:
        slices = [Slice(copy_of(name), len(layout.on_duty), 1) for name in names]
        return made_of(copy_of(previous.id), slices)
    text = renamed_in(previous.text, "id", {previous.id: copy_of(previous.id)})
    text = renamed_in(text, "artifact", {name: copy_of(name) for name in names})
    slices = [replace(entry, artifact=copy_of(entry.artifact)) for entry in previous.slices]
    return Blueprint(copy_of(previous.id), tuple(slices), text, more=True)
