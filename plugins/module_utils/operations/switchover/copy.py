# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes sure that the target of a switchover has nothing but the state of its source.

With ``[backup]``, a new cluster first restores what it had when it last ran
(docs/product.md 3). A restore copies no deletions, so that state is removed before the copy.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

from ...api.client import Write
from ...api.management.settings import DEFAULT_THRESHOLDS
from ...api.untrusted import printable
from ...basics.errors import AetherError, Data, Options
from ...basics.waiting import SOON, Polled
from ...cluster.switchover.sides import Expected
from ...saving.fingerprint import not_from
from ..session import Session
from ..state import pauses
from ..state.state import wait_until_restored
from ..via_leader import ask, write_through
from .survey import read_fingerprint

# Seconds.
RESTORED_WITHIN = 120.0
EMPTY_WITHIN = 60.0
EQUAL_WITHIN = 10.0


def clear(params: Options, session: Session) -> Data:
    """Remove all state from a target that this run has just formed."""
    group = Expected(**params["expected"]).group
    session.look()
    wait_until_restored(session, RESTORED_WITHIN)

    def is_empty() -> Polled:
        session.observe()
        left = dict(_removals(session))
        for name, request in left.items():
            why = f"{group} has restored it from its own backup"
            write_through(session, request, why, partial(_is_gone, session, name))
        running = {i.artifact for view in session.last.reliable for i in view.instances}
        names = printable(", ".join([*left, *sorted(running)]))
        return not names, f"{group} still has {names}"

    _require_within(session, is_empty, EMPTY_WITHIN)
    tasks = pauses.read_tasks(session)
    pauses.resume(session, [task for task, is_paused in tasks.items() if is_paused])
    return {"msg": f"{group} is empty."}


def match(params: Options, session: Session) -> Data:
    """The restore has shown that nothing is missing. This shows that there is nothing else."""
    expected = Expected(**params["expected"])

    def is_equal() -> Polled:
        session.observe()
        strays = not_from(params["source_state"], read_fingerprint(session))
        return not strays, f"{expected.group} differs from the source in: {', '.join(strays)}"

    _require_within(session, is_equal, EQUAL_WITHIN)
    return {"msg": f"{expected.group} has the state of the source."}


def _removals(session: Session) -> Iterator[tuple[str, Write]]:
    """List each part of the cluster's state, with the request that removes it."""
    api = session.dialect
    for identity in sorted({name for view in session.last.reliable for name in view.blueprints}):
        yield f"blueprint {identity}", api.delete(identity)
    for key in ask(session, api.overrides):
        yield f"configuration override {key}", api.forget_override(key)
    for logger in ask(session, api.levels):
        yield f"logging level {logger}", api.forget_level(logger)
    thresholds = ask(session, api.state_levels)
    for metric, levels in thresholds.items():
        if metric not in DEFAULT_THRESHOLDS:
            yield f"threshold {metric}", api.remove_threshold(metric)
        elif levels != DEFAULT_THRESHOLDS[metric]:
            yield f"threshold {metric}", api.set_threshold(metric, *DEFAULT_THRESHOLDS[metric])


def _is_gone(session: Session, name: str) -> bool:
    session.observe()
    return name not in dict(_removals(session))


def _require_within(session: Session, poll: Callable[[], Polled], timeout: float) -> None:
    waited = session.wait(poll, timeout, longest_pause=SOON)
    if not waited.met:
        advice = "If it has [backup], give it an empty repository."
        raise AetherError("not_proven", f"{waited.last}. {advice}")
