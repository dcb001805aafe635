# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_state_info: shows the state of the cluster, and what cannot be restored.

It also shows the difference to a saved state. It works without a majority, too. It changes nothing,
neither in the cluster nor on disk.
"""

from __future__ import annotations

from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...saving import saved
from ..session import Session
from . import full_restart
from .gathered import Gathered, check_source

ARGUMENT_SPEC = {
    **options("path", path=str, directory=str),
    **options("dict", hosts=[]),
    **options(temporary=False, cluster="aether", source="", refuse_newer=False),
}
VARIABLES = {"source": "aether_state_source"}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``incomplete`` if ``path`` has no state."""
    check_source(session, params["source"])
    before = saved.read(params["path"]) if params["path"] else None
    gathered = Gathered(session, session.look(), params["source"], before)
    gathered.find_removed()
    if gathered.unreadable:  # no loss if a disk has it
        gathered.find_jars()
    result = full_restart.place(params, session) if params["directory"] else {}
    if before is not None:
        differs = gathered.difference
        newer = [step.why for step in differs.without_pauses().newer]
        result.update(
            equal=bool(gathered.told) and not differs.steps(),
            newer=newer,
            difference=differs.sentences(),
        )
        if newer and params["refuse_newer"]:
            text = (
                "Refused, no changes were made. A full restart was interrupted, and the cluster has"
                " newer state: %s. To restore the saved one, set aether_state_overwrite=true. To"
                " keep the newer one, remove the folder full-restart in aether_keeper_dir on the"
                " hosts and '%s' on this controller, and run this again."
            )
            text = text % ("; ".join(newer), before.path)
            raise AetherError("newer_state", text, result=gathered.result(**result))
    return gathered.result(gathered.sentence(), **result)
