# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies of a saved state on the members' hosts, for a later run on another controller."""

from __future__ import annotations

import os
import shlex
import tempfile
from pathlib import Path

from ansible import constants as C

from ...module_utils.basics.errors import Data
from ...module_utils.host.disk import INCOMPLETE
from ...module_utils.operations.applications.jars import sha1_of
from ...module_utils.saving import saved
from ..inventory.jobs import Job
from .disks import HostDisks


def kept_for_later(job: Job, disks: HostDisks | None, outcome: Data) -> Data:
    """The result of a task that has saved a state. In a job, the hosts get a copy."""
    path = outcome.get("path", "")
    # A full restart copies it by itself, and a switchover needs it only for this run.
    is_own = "packed" in outcome or os.path.dirname(path) == C.DEFAULT_LOCAL_TMP
    if not job.name or is_own or outcome.get("failed") or not os.path.isdir(path):
        return outcome
    ending = INCOMPLETE if outcome.get("missing_jars") else ""
    copied = " " + leave_on_hosts(disks, path, ending) if disks and outcome["changed"] else ""
    warnings = [text + copied for text in job.warnings(path, "aether_state_dir")]
    warnings += outcome.get("warnings", ())
    return {**outcome, "msg": outcome["msg"] + copied, "warnings": warnings}


def leave_on_hosts(disks: HostDisks, path: str, ending: str = "") -> str:
    """Returns a sentence about where the state is now. ``ending``: for the name of the copy."""
    name = _name_of(path) + ending
    with tempfile.TemporaryDirectory(dir=C.DEFAULT_LOCAL_TMP) as folder:
        packed = Path(saved.pack(path, folder))
        done = disks.send(disks.folders, "store_state", {name: packed}, sha1=sha1_of(packed))
    if not done.values:
        reasons = sorted(set(done.errors.values()))
        return "No host has taken a copy (%s)." % "; ".join(reasons)
    text = "The hosts of %s have a copy. A later job restores it with -e aether_state_path=%s"
    return text % (", ".join(done.values), shlex.quote(name))


def from_hosts(disks: HostDisks, path: str) -> tuple[str, str] | None:
    """(the folder with the newest copy of that name, the node whose host had it).

    The folder ends with the run. Raises AetherError if the copy is damaged.
    """
    copies = disks.ask(disks.folders, "inspect_state", name=_name_of(path)).values
    for node, copy in sorted(copies.items(), key=lambda entry: -entry[1]["time"]):
        folder = os.path.join(tempfile.mkdtemp(dir=C.DEFAULT_LOCAL_TMP), _name_of(path))
        packed = Path(folder + ".zip")
        if disks.fetch(node, "export_files", {copy["path"]: packed}, copy["size"]).values:
            saved.unpack(packed, folder)
            packed.unlink()
            return folder, node
    return None


def _name_of(path: str) -> str:
    return os.path.basename(os.path.abspath(path))
