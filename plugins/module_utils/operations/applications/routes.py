# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_routes: makes every route reachable on every member."""

from __future__ import annotations

from ...basics.errors import Data, Options
from ..routes import confirmed_routing
from ..session import Session, common_result
from ..via_leader import failing_with, nobody_answers

ARGUMENT_SPEC: Data = {}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``lost_routes``, ``no_member_answers``, ``write_failed``, ``cannot``."""
    if not session.look().reliable:
        raise nobody_answers(session.last)
    session.require(bool(session.dialect.TOPOLOGY), "shows no routes.")
    routing = confirmed_routing(session)
    with failing_with(lambda: common_result(session, session.last)):
        remarks = session.slices.repair_routes()
    sentences = routing.problems()
    if not (sentences and session.check_mode):
        sentences.append("Every member in sync serves every route now.")
    result = common_result(session, session.last, msg=" ".join([*sentences, *remarks]))
    would_repair = session.check_mode and bool(remarks)
    return {**result, "changed": result["changed"] or would_repair}
