# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The saved state of a full restart: where it is, and whether it is still that of the cluster.

It is compared with the cluster right before the first stop, and trusted from then on. A run that
resumes saves nothing again, because it might save half of the state.
"""

from __future__ import annotations

import os
import tempfile
import time
from pathlib import Path

from ...basics.errors import AetherError, Data, Options
from ...basics.times import stamp
from ...cluster.members.host import read_hosts
from ...cluster.members.plan import UNFINISHED
from ...saving import restart_journal, saved
from ...saving.layout import folder_name
from ..session import Session
from .gathered import Gathered


def place(params: Options, session: Session) -> Data:
    """Where it is on the controller, that of an interrupted restart or of a new one."""
    folder = session.folder if params["temporary"] and session.folder else params["directory"]
    known = restart_journal.interrupted(read_hosts(params["hosts"]))
    name, host = known or (f"{folder_name(params['cluster'])}-{stamp()}", "")
    path = os.path.join(folder, name)
    return {
        "path": path,
        "phase": UNFINISHED[0] if known else "",
        "fetch_from": "" if os.path.isdir(path) else host,
    }


def fetch(session: Session, copy: str, path: str) -> Data:
    """Get the host's ``copy``, if another controller has begun the restart.

    Also in check mode, which needs it.
    """
    text = "The saved state of the interrupted full restart cannot be fetched: %s"
    if session.from_host is None:
        raise AetherError("incomplete", text % "the task does not run on the controller")
    with tempfile.TemporaryDirectory(dir=session.folder) as folder:
        packed = Path(folder, "state.zip")
        try:
            session.from_host(copy, packed)
        except OSError as error:
            raise AetherError("incomplete", text % error) from None
        saved.unpack(packed, path)
    text = "The state that was saved at %s is in %s now." % (saved.read(path).version.at, path)
    return {"changed": True, "path": path, "msg": text}


def note(session: Session, path: str, phase: str | None, source: str) -> Data:
    """Right before the first stop, the members must show the saved state."""
    if not phase:
        raise AetherError("bad_input", "state: noted needs the option 'phase'.")
    # Without a majority nothing can change, and members hide their state.
    if phase == "stopping" and session.look().holds("majority"):
        gathered = Gathered(session, session.last, source, saved.read(path))
        found = gathered.changes_since_save()
        if found:
            text = (
                "No node was stopped. The cluster changed after the save: %s."
                " Run the playbook again."
            )
            raise AetherError("late_change", text % "; ".join(found), difference=found)
    return {
        "changed": True,
        "path": path,
        "journal": [{"phase": phase, "at": round(time.time(), 3), "ids": list(session.members)}],
        "downtime_seconds": None,
        "msg": "%s is %s now." % (path, phase),
    }
