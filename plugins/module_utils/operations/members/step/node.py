# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_node: starts, restarts or stops a node, or waits for what it is.

It may be a member in sync, connected to others, or gone.
"""

from __future__ import annotations

from functools import partial

from ....basics.errors import AetherError, Data, Options
from ....cluster.members.plan import Step
from ...history import with_history
from ...session import Session, common_result
from ...step_log import StepLog
from ..quorum_check import refuse_empty_name, refuse_strangers
from .arrival import (
    CONNECTED_TIMEOUT,
    SYNC_TIMEOUT,
    node_result,
    wait_for_peers,
    wait_for_sync,
    wait_until_gone,
)
from .node_change import NodeChange
from .trial import with_traffic

ARGUMENT_SPEC: Data = {
    "name": {"type": "str", "required": True},
    "state": {
        "type": "str",
        "choices": ["present", "absent", "connected", "started", "restarted", "stopped"],
        "default": "present",
    },
    "timeout": {"type": "float"},
    "earlier": {"type": "list", "elements": "str", "default": [], "aliases": ["peers"]},
    "service": {"type": "dict", "default": {}},
    "step": {"type": "dict", "default": {}},
    "trial_seconds": {"type": "float", "default": 0.0},
    "check_path": {"type": "str"},
    "check_headers": {"type": "dict", "no_log": True},
}

# Seconds to wait if the task does not say.
TIMEOUTS = {"present": SYNC_TIMEOUT, "absent": 30.0, "connected": CONNECTED_TIMEOUT}
FAILURES = {"present": "not_present", "absent": "still_present", "connected": "not_connected"}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``not_present``, ``still_present``, ``not_connected``,
    ``refused``, ``bad_start``, ``worse``, ``not_changed``, ``not_serving``.
    """
    node, state = params["name"], params["state"]
    refuse_empty_name(node)
    refuse_strangers(session, node, *params["earlier"])
    session.sought = node
    if state not in TIMEOUTS:
        change = partial(_change, params, session)
        return with_history(session, lambda: with_traffic(params, session, change))
    timeout = TIMEOUTS[state] if params["timeout"] is None else params["timeout"]
    if state == "connected":
        arrival = wait_for_peers(session, node, params["earlier"], timeout)
    elif state == "absent":
        arrival = wait_until_gone(session, node, timeout)
    else:
        arrival = wait_for_sync(session, node, timeout)
    look, waited, reason = arrival.look, arrival.waited, arrival.restart
    more = node_result(look, node, reason)
    result = common_result(session, look, waited, msg=waited.last, **more)
    if arrival.succeeded:
        return result
    kind, text = FAILURES[state], "After %.0f s: %s" % (waited.seconds, waited.last)
    missing = more.get("missing_in")
    raise AetherError(kind, text, result=result, node=node, reason=reason, missing_in=missing)


def _change(params: Options, session: Session) -> Data:
    """Start, restart or stop the node, and note that its step is done."""
    changed = NodeChange(params, session).run()
    if session.warnings:
        changed["warnings"] = list(session.warnings)
    if not session.check_mode:
        StepLog(session.folder).note_done(Step.from_data(params["step"]))
    return changed
