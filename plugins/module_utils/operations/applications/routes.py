# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_routes: waits until every member serves every route."""

from __future__ import annotations

from ...basics.errors import Data, Options
from ..routes import check_routes
from ..session import Session, common_result
from ..via_leader import failing_with, nobody_answers

ARGUMENT_SPEC: Data = {}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``lost_routes``, ``no_member_answers``."""
    if not session.look().reliable:
        raise nobody_answers(session.last)
    with failing_with(lambda: common_result(session, session.last)):
        check_routes(session)
    return common_result(session, session.last, msg="Every member in sync serves every route now.")
