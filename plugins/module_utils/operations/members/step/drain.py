# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_drain: drains a node, or puts it back on duty."""

from __future__ import annotations

from ....basics.errors import Data, Options
from ....cluster.members.drain_plan import ALLOWABLE
from ...session import Session
from ...step_log import StepLog
from ..quorum_check import refuse_empty_name, refuse_strangers

ARGUMENT_SPEC: Data = {
    "name": {"type": "str"},
    "state": {"type": "str", "choices": ["drained", "active", "settled"], "default": "drained"},
    "make_room": {"type": "bool", "default": False},
    "allow": {"type": "list", "elements": "str", "choices": list(ALLOWABLE), "default": []},
    "hold": {"type": "bool", "default": True},
    "timeout": {"type": "float"},
    "intent_path": {"type": "path"},
    "intents": {"type": "list", "elements": "dict", "default": []},
}
OPTION_RULES = {"required_if": [("state", "drained", ["name"]), ("state", "active", ["name"])]}
VARIABLES = {"allow": "aether_drain_allow"}


def run(params: Options, session: Session) -> Data:
    if params["state"] != "settled":
        refuse_empty_name(params["name"])
        refuse_strangers(session, params["name"])
    result = session.generation.members.drain(params, session)
    if session.check_mode and session.actions and params["state"] != "drained":
        _note_returns(session)
    return result


def _note_returns(session: Session) -> None:
    """Tell the later tasks of a dry run which members would be on duty again."""
    listed = {action["path"] for action in session.actions}
    for member in session.last.ids:
        _method, path, _body = session.dialect.activate(member)
        if path in listed:
            StepLog(session.folder).note_dry_return(member)
