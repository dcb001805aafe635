# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives slices their number of instances back, and their version.

After a restart of the leader, a slice may stay on another number than wanted, for good. While
members change, the autoscaler may set another wanted one. It may also start a former version. The
blueprint, applied again, ends all that (docs/product.md 6).
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import replace

from ....basics.causes import once_each
from ....basics.errors import AetherError
from ....cluster.blueprints import Document, with_counts
from ....cluster.failures import changed_by_autoscaler, not_started
from ....cluster.look import Look
from ....cluster.placement import Numbers, given_up, wanted_numbers
from ....cluster.succession import former_versions
from ....operations.applications.released import (
    Former,
    former_blueprint,
    keep_file,
    kept_file,
    read_documents,
)
from ....operations.session import Session
from ....operations.via_leader import write_through
from .races import keep_from_removal

TAKEN_AFTER = 1.0  # seconds until the leader has written the counts of a blueprint; no view tells


def start_missing(session: Session, look: Look) -> list[str]:
    """Apply the blueprints again whose slices stay on another number of instances than wanted.

    Returns sentences about these slices.
    """
    wrong = _may_start(session, given_up(look)) if session.dialect.CAN_APPLY else {}
    numbers = wanted_numbers(look)
    reasons = {a: "%s had %d of %d instances." % (a, n, numbers[a][0]) for a, n in wrong.items()}
    return apply_again(session, numbers, reasons)


def align_blueprints(session: Session, minimums: Mapping[str, int]) -> None:
    """Write the wanted numbers into their blueprints, with these minimums. No instance moves.

    Otherwise the next leader may go by the blueprint, and unload instances (docs/product.md 6).
    """
    now, reasons = wanted_numbers(session.last), {}
    numbers = {a: [n, min(n, minimums.get(a, least))] for a, (n, least) in now.items()}
    for document in read_documents(session):
        listed = {a: [n, now[a][1]] for a, n in document.slices.items() if a in now}
        differing = [a for a in listed if listed[a] != numbers[a]]
        kept = kept_file(session, document) if differing else None
        raises_minimum = any(numbers[a][1] > now[a][1] for a in differing)
        # A file with further sections stays as people wrote it, if possible.
        if raises_minimum or not (kept and kept.more):
            reasons.update({a: "%s has %d instances." % (a, numbers[a][0]) for a in differing})
    apply_again(session, numbers, reasons)


def before_deletion(session: Session, document: Document) -> None:
    """Apply the blueprint as it runs, if the autoscaler may have changed one of its slices.

    Otherwise that slice outlasts the deletion. A member forgets its events when it restarts, so
    every count that differs from the blueprint is suspect, too.
    """
    numbers = wanted_numbers(session.last)
    scaled = changed_by_autoscaler(session.events())
    reasons = {
        artifact: f"{artifact} must go with its blueprint."
        for artifact, count in document.slices.items()
        if artifact in numbers and (artifact in scaled or numbers[artifact][0] != count)
    }
    if apply_again(session, numbers, reasons) and not session.check_mode:
        time.sleep(TAKEN_AFTER)


def downgraded(session: Session) -> dict[str, str]:
    """Slices in whose place the autoscaler has started a former version -> a sentence."""
    running = session.last.layout.targets
    former = former_versions(read_documents(session), running) if running else {}
    scaled = changed_by_autoscaler(session.events()) if former else ()
    text = "The autoscaler has started the previous version %s in place of %s."
    return {wanted: text % (other, wanted) for other, wanted in former.items() if other in scaled}


def apply_again(session: Session, numbers: Numbers, reasons: Mapping[str, str]) -> list[str]:
    """Apply the blueprints of some slices with these numbers.

    ``reasons``: a sentence for each of these slices. An error is only said.
    """
    done: list[str] = []
    try:
        documents = read_documents(session) if reasons else []
    except AetherError as error:
        session.say(error.message)
        return done
    for document in documents:
        why = " ".join(once_each(reasons[a] for a in sorted(document.slices) if a in reasons))
        if not why:
            continue
        try:
            _apply(session, former_blueprint(session, document, numbers), numbers, why)
            _scale_called_slices(session, document, numbers)
        except AetherError as error:  # it must not hold back the other blueprints
            session.say(error.message)
        else:
            done.append(why + " The blueprint is applied again.")
    return done


def _apply(session: Session, former: Former, numbers: Numbers, why: str) -> None:
    """Apply a blueprint that runs, so that no instance starts or unloads on the way."""
    if former.blueprint is None:
        return
    # Only a file with further sections has other numbers than the wanted ones.
    minimums = {artifact: minimum for artifact, (_count, minimum) in numbers.items()}
    counts = {}
    for entry in former.blueprint.slices:
        count = former.counts[entry.artifact]
        if entry.with_count(count, minimums.get(entry.artifact, 0)) != entry:
            counts[entry.artifact] = count
    blueprint = with_counts(former.blueprint, counts, minimums)
    write_through(session, session.dialect.apply(blueprint.text), why, lambda: False)
    if blueprint != former.blueprint:
        keep_file(session, blueprint.id, blueprint.text)
    keep_from_removal(session, blueprint.text)
    for artifact, count in replace(former, blueprint=blueprint).scaled.items():
        write_through(session, session.dialect.scale(artifact, count), why, lambda: False)


def _scale_called_slices(session: Session, document: Document, numbers: Numbers) -> None:
    """Give their counts back to the called slices, which a blueprint resets to one instance."""
    scaled = [a for a in sorted(document.dependencies) if a in numbers and numbers[a][0] > 1]
    if scaled and not session.check_mode:
        time.sleep(TAKEN_AFTER)
    for artifact in scaled:
        request = session.dialect.scale(artifact, numbers[artifact][0])
        write_through(session, request, f"{artifact} keeps its count", lambda: False)


def _may_start(session: Session, short: dict[str, int]) -> dict[str, int]:
    """Without slices that cannot start: for those the product would remove the whole blueprint."""
    if all(short.values()):
        return short
    failures = not_started(session.events())
    lasting = {a for a, failure in failures.items() if not failure.is_race}
    return {a: count for a, count in short.items() if count or a not in lasting}
