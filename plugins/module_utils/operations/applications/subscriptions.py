# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the consumers and scheduled tasks that slices declare with those that the API lists.

Only the JARs declare them (docs/product.md 9). Without the hosts' disks, as in the exporter, a
slice is expected to keep what was listed for it before.
"""

from __future__ import annotations

import base64
from collections import defaultdict
from collections.abc import Collection
from contextlib import suppress
from weakref import WeakKeyDictionary

from ...api.management.scheduled_task import Task
from ...cluster.report import short
from ...host.jars.slice_jar import UnfitJar, read_slice
from ..session import Session
from ..via_leader import ask_members

CONSUMER = "stream consumer"
TASK = "scheduled task"

Handler = tuple[str, Task]  # with its kind

_declared: WeakKeyDictionary[Session, dict[str, set[Handler]]] = WeakKeyDictionary()
_seen: dict[frozenset[str], set[Handler]] = {}  # by the endpoints: the exporter renews its session


def lost_subscriptions(session: Session) -> dict[str, str]:
    """By artifact, say what an active slice lacks, and what to do."""
    look = session.last
    active = {artifact for artifact in look.layout.targets if look.layout.active(artifact)}
    if not look.reliable:
        return {}
    find = _lost_since_seen if session.disks is None else _lost_by_jars
    by_slice = defaultdict(list)
    for kind, handler in sorted(find(session, active)):
        by_slice[handler.artifact].append(f"the {kind} {handler.method} ({handler.section})")
    return {artifact: _sentence(session, artifact, names) for artifact, names in by_slice.items()}


def _lost_by_jars(session: Session, active: set[str]) -> set[Handler]:
    declared = _read_declared(session, active)
    lost = set()
    for kind in sorted({kind for kind, _handler in declared}):
        listed = _read_listed(session, kind)
        if listed is None:
            session.say(f"The {kind}s are not checked: not every member lists them.")
        else:
            lost |= _lacking(declared, kind, listed)
    return lost


def _lost_since_seen(session: Session, active: set[str]) -> set[Handler]:
    cluster = frozenset(endpoint.url for endpoint in session.endpoints)
    seen = {entry for entry in _seen.get(cluster, ()) if entry[1].artifact in active}
    lost = set()
    for kind in (CONSUMER, TASK) if active else ():
        listed = _read_listed(session, kind)
        if listed is not None:
            lost |= _lacking(seen, kind, listed)
            seen.update((kind, handler) for handler in listed)
    _seen[cluster] = seen
    return lost


def _lacking(expected: set[Handler], kind: str, listed: Collection[Task]) -> set[Handler]:
    """The section is not compared: the API may spell it differently."""
    methods = {(handler.artifact, handler.method) for handler in listed}
    return {
        (kind, handler)
        for own_kind, handler in expected
        if own_kind == kind and (handler.artifact, handler.method) not in methods
    }


def _read_listed(session: Session, kind: str) -> set[Task] | None:
    """Ask all members in sync. None unless each one tells."""
    api = session.dialect
    question = api.consumers if kind == CONSUMER else api.scheduled_tasks
    told, silent = ask_members(session, session.last.reliable_ids, question)
    if silent:
        return None
    return set[Task]().union(*told.values())


def _read_declared(session: Session, artifacts: set[str]) -> set[Handler]:
    """One host usually has all JARs. Each JAR is looked for once in a session."""
    if session.disks is None:
        return set()
    known = _declared.setdefault(session, {})
    for member in filter(session.disks.folders.__contains__, session.last.reliable_ids):
        new = sorted(artifacts - known.keys())
        if not new:
            break
        answers = session.disks.ask([member], "read_manifests", artifacts=new)
        for artifact, jar in answers.values.get(member, {}).items():
            with suppress(UnfitJar, ValueError):
                known[artifact] = _handlers_in(base64.b64decode(jar), artifact)
    unread = sorted(artifacts - known.keys())
    if unread:
        names = ", ".join(map(short, unread))
        session.say(f"Consumers and scheduled tasks are not checked without the JAR of {names}.")
    return {handler for artifact in artifacts for handler in known.setdefault(artifact, set())}


def _handlers_in(jar: bytes, artifact: str) -> set[Handler]:
    manifest = read_slice(jar)
    by_kind = {CONSUMER: manifest.consumers, TASK: manifest.scheduled_tasks}
    return {
        (kind, Task(handler.section, artifact, handler.method))
        for kind, handlers in by_kind.items()
        for handler in handlers
        if handler.method
    }


def _sentence(session: Session, artifact: str, names: list[str]) -> str:
    """Each instance that starts registers them again."""
    layout = session.last.layout
    count = layout.targets[artifact] + 1
    if count <= len(layout.on_duty):
        remedy = f"Scale it to {count} instances with scale_slices"
    else:
        remedy = "Run switchover or full_restart"
    return (
        f"{short(artifact)} runs without {' and '.join(names)}. {remedy}. If that does not help,"
        " check the section in its configuration."
    )
