# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies a blueprint again that runs. Only that sets a minimum, or the count for a new leader.

A rejected write raises AetherError with Aether's reason. Only the caller knows if that is harmless.
"""

from __future__ import annotations

import io
import os
import time
import zipfile
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import replace

from ....api.client import WRITE_TRIES, Answer
from ....basics.causes import shared_sentences
from ....basics.errors import AetherError
from ....basics.names import base
from ....basics.waiting import SOON, Polled
from ....cluster.blueprint_text import noted_defaults
from ....cluster.blueprints import Blueprint, Document, with_counts
from ....cluster.placement import Numbers, wanted_numbers
from ....cluster.report import short
from ....host.jars.slice_jar import BLUEPRINT
from ....operations.applications.released import (
    former_blueprint,
    keep_file,
    kept_file,
    noted_file,
    read_documents,
)
from ....operations.session import Session
from ....operations.step_log import StepLog
from ....operations.via_leader import WriteFailed, able, key_refusals, write_through

# Both in seconds.
TAKEN_AFTER = 1.0  # until the leader has written the counts of a blueprint; no view tells
SHOWN_WITHIN = 15.0  # for a new minimum

MOST_CARRIERS = 2  # members through which an upload is tried
MOST_NAMES = 6  # for each of them. With three of five peers, about one name in four works


def apply_again(session: Session, numbers: Numbers, reasons: Mapping[str, str]) -> list[str]:
    """Apply the blueprints of some slices with these numbers, and wait until the leader has them.

    ``reasons``: a sentence for each of these slices. Returns a sentence for each blueprint.
    A failure holds back no other blueprint: the first one is raised at the end.
    """
    done = []
    failures = []
    for document in read_documents(session) if reasons else ():
        why = " ".join(dict.fromkeys(reasons[a] for a in sorted(document.slices) if a in reasons))
        if not why:
            continue
        try:
            _apply(session, document, numbers, why)
        except AetherError as error:
            error.message = f"{document.id} cannot be applied again. {error.message}"
            failures.append(error)
        else:
            done.append(f"{why} The blueprint is applied again.")
    if failures:
        raise failures[0]
    return done


def set_minimums(session: Session, minimums: Mapping[str, int]) -> None:
    """Give slices these minimums, as far as their counts allow. No instance moves."""
    numbers = wanted_numbers(session.last)
    reasons = {}
    for artifact in minimums.keys() & numbers.keys():
        count, shown = numbers[artifact]
        minimum = min(count, minimums[artifact])
        if minimum != shown:
            numbers[artifact] = [count, minimum]
            reasons[artifact] = f"The minimum of {artifact} becomes {minimum}."
    apply_again(session, numbers, reasons)


def align_blueprints(
    session: Session, artifacts: Collection[str], minimums: Mapping[str, int] | None = None
) -> None:
    """Write the wanted counts of these slices into their blueprints, maybe with other minimums.

    Otherwise the next leader may go by the blueprint's number (docs/product.md 6).
    """
    shown = wanted_numbers(session.last)
    numbers = dict(shown)
    reasons = {}
    for document in read_documents(session) if artifacts else ():
        differing = []
        for artifact in document.slices.keys() & shown.keys() & set(artifacts):
            count, minimum = shown[artifact]
            numbers[artifact] = [count, min(count, (minimums or {}).get(artifact, minimum))]
            if [document.slices[artifact], minimum] != numbers[artifact]:
                differing.append(artifact)
        raises_minimum = any(numbers[a][1] > shown[a][1] for a in differing)
        if differing and (raises_minimum or not _stays_as_written(session, document)):
            facts = {a: f"has {numbers[a][0]} instances." for a in differing}
            reasons.update(shared_sentences(facts))
    apply_again(session, numbers, reasons)


def align_lowered_counts(session: Session) -> None:
    """Align the blueprints that have higher counts than wanted.

    Only where the cluster keeps the file: else people must show the same file to save_state.
    """
    targets = session.last.layout.targets
    lowered = []
    for document in read_documents(session):
        higher = [a for a, count in document.slices.items() if count > targets.get(a, count)]
        if higher and noted_file(session, document):
            lowered += higher
    align_blueprints(session, lowered)


def restore_blueprints(
    session: Session, artifacts: Collection[str], minimums: Mapping[str, int]
) -> None:
    """Give the blueprints the counts of these slices back, and the minimums that were lowered."""
    targets = session.last.layout.targets
    lowered = set(minimums)
    for document in read_documents(session) if artifacts else ():
        lowered.update(a for a, count in document.slices.items() if count < targets.get(a, 0))
    align_blueprints(session, lowered.intersection(artifacts), minimums)


def send_blueprint(
    session: Session,
    text: str,
    why: str,
    took_effect: Callable[[], bool],
    tries: int = WRITE_TRIES,
) -> Answer:
    """Send a blueprint with the requests that the API key's role allows (docs/product.md 7).

    ``tries``: for each member.
    """
    if not key_refusals("ADMIN", session):
        try:
            request = session.dialect.apply(text)
            return write_through(session, request, why, took_effect, tries=tries)
        except WriteFailed as error:
            if not (error.is_unauthorized and session.params.get("api_key")):
                raise
            session.key_objections["ADMIN"] = f"{error.data['node']} refuses a blueprint"

    def send_through(member: str) -> Answer:
        deployment = session.dialect.deploy(_upload(session, member, text, why))
        return write_through(session, deployment, why, took_effect, only=member, tries=tries)

    *first_members, last_member = _by_missing_peers(session)[:MOST_CARRIERS]
    for member in first_members:
        with suppress(WriteFailed):  # an upload can fail on one member alone
            return send_through(member)
    return send_through(last_member)


def keep_from_removal(session: Session, identity: str, text: str) -> None:
    """Apply a blueprint a second time, right after the first. Warns if no member takes it.

    After a failure, the product goes back to the blueprint that was starting before. That is the
    same one now, so it removes nothing. No view shows the difference, so only a success counts.
    """
    why = "once more, so that a lost race does not remove it"
    try:
        send_blueprint(session, text, why, lambda: False, tries=1)
    except AetherError as error:
        warning = (
            f"Aether may remove {base(identity)} if one of its instances fails to start, because"
            f" no member has accepted its blueprint a second time. Run status afterwards. {error}"
        )
        session.say(f"Warning: {warning}")
        StepLog(session.folder).note_warning(warning)


def _by_missing_peers(session: Session) -> list[str]:
    """List the reliable members, those with all their peers first: uploads need the peers."""
    missing = {view.id: len(view.core_nodes - view.peers) for view in session.last.reliable}
    return sorted(able(session), key=missing.__getitem__)


def _upload(session: Session, member: str, text: str, why: str) -> str:
    """Upload a blueprint as a JAR, and return its coordinates. Raises WriteFailed.

    Each try has a new name. A name that has failed would fail again, and one that has worked may
    keep its first content (docs/product.md 6).
    """

    def upload_once() -> str:
        carrier = f"pragmatica.aether:blueprint-{os.urandom(8).hex()}:1.0.0"
        request = session.dialect.store(f"{carrier}:blueprint", _as_jar(text))
        write_through(session, request, why, lambda: False, only=member, tries=1)
        return carrier

    for _try in range(MOST_NAMES - 1):
        try:
            return upload_once()
        except WriteFailed as error:
            if error.is_unauthorized:
                raise
    return upload_once()


def _stays_as_written(session: Session, document: Document) -> bool:
    """A file with further sections must match its saved states, unless we have changed it."""
    file = kept_file(session, document)
    return bool(file and file.more and not noted_defaults(file.text))


def _as_jar(text: str) -> bytes:
    """No two are the same, because a node skips bytes that it has stored and may have lost."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as jar:
        jar.writestr(BLUEPRINT, text)
        jar.comment = os.urandom(8).hex().encode()
    return content.getvalue()


def _apply(session: Session, document: Document, numbers: Numbers, why: str) -> None:
    """Apply one blueprint, so that no instance starts or unloads on the way."""
    former = former_blueprint(session, document, numbers)
    if former.blueprint is None:
        return
    blueprint = _with_numbers(former.blueprint, numbers)
    shown = session.last.layout.minimums
    send_blueprint(session, blueprint.text, why, lambda: False)
    if blueprint != former.blueprint:
        keep_file(session, blueprint.id, blueprint.text)
    keep_from_removal(session, blueprint.id, blueprint.text)
    if not session.check_mode:
        time.sleep(TAKEN_AFTER)  # else those counts could replace the next one that is set
        changed = [s for s in blueprint.slices if shown.get(s.artifact) not in (None, 0, s.minimum)]
        _wait_for_minimums(session, {entry.artifact: entry.minimum for entry in changed})
    # A blueprint resets the slices that it only calls to one instance.
    called = {a: numbers[a][0] for a in sorted(document.dependencies) if a in numbers}
    counts = {a: count for a, count in called.items() if count > 1}
    counts.update(replace(former, blueprint=blueprint).scaled)
    for artifact, count in counts.items():
        request = session.dialect.scale(artifact, count)
        write_through(session, request, f"{artifact} keeps its count", lambda: False)


def _with_numbers(blueprint: Blueprint, numbers: Numbers) -> Blueprint:
    """Only a file with further sections has other numbers than the wanted ones."""
    minimums = {artifact: minimum for artifact, (_count, minimum) in numbers.items()}
    counts = {}
    for entry in blueprint.slices:
        count, minimum = numbers.get(entry.artifact, (entry.instances, 0))
        if entry.with_count(count, minimum) != entry:
            counts[entry.artifact] = count
    return with_counts(blueprint, counts, minimums)


def _wait_for_minimums(session: Session, minimums: Mapping[str, int]) -> None:
    """Aether answers before the leader has looked at a blueprint, and the leader may reject it."""

    def poll() -> Polled:
        shown = session.observe().layout.minimums
        late = [short(a) for a, minimum in minimums.items() if shown.get(a) not in (0, minimum)]
        return not late, f"Waiting for the new minimum of {', '.join(late)}."

    if minimums and not session.wait(poll, SHOWN_WITHIN, longest_pause=SOON).met:
        message = "The members do not show its minimums. The leader's journal has the reason."
        raise AetherError("not_settled", message)
