# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves a saved state and its JARs between the hosts' disks and where aether_state runs."""

from __future__ import annotations

import os
import shlex
import tempfile
from pathlib import Path

from ansible import constants as C
from ansible.errors import AnsibleActionFail

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.host.disk import INCOMPLETE
from ..module_utils.operations.applications.jars import sha1_of
from ..module_utils.run_operation import failure
from ..module_utils.saving import saved
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.disks import HostDisks, disks_behind
from ..plugin_utils.hosts.jar_transfer import CarriedJars
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.jobs import Job, job_of
from ..plugin_utils.inventory.paths import refuse_inside_collection
from ..plugin_utils.inventory.variables import as_list
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        if _state(arguments) not in ("saved", "restored"):
            return None
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        """Fetch a state that the controller lacks, if a job has left a copy on the hosts."""
        path = arguments.get("path")
        if path and _state(arguments) in ("saved", "fetched"):
            refuse_inside_collection(str(path))
        if _state(arguments) != "restored" or self.is_sent or self.disks is None:
            return arguments
        if not path or os.path.lexists(os.path.expanduser(path)):
            return arguments
        try:
            fetched = from_hosts(self.disks, path)
        except AetherError as error:
            raise AnsibleActionFail(with_code(error.message, error.kind)) from None
        if not fetched:
            return arguments
        copy, member = fetched
        self._progress(f"{path} is not here. The host of {member} has a copy.")
        return {**arguments, "path": copy}

    def files_to_read(self, arguments: Data) -> list[str]:
        files = super().files_to_read(arguments)
        if _state(arguments) == "restored" and arguments.get("path"):
            files.append(str(arguments["path"]))
        return files

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        if self.disks is None or _state(arguments) != "restored":
            return super().run_on_host(host, arguments)
        jars = CarriedJars(self.disks, host, self._task.check_mode)
        try:
            jars.of_state(str(arguments.get("path")))
            outcome = super().run_on_host(host, arguments)
        except AetherError as error:
            outcome = {**failure(error), "failed": True}
        return {**outcome, "changed": True} if jars.changed else outcome

    def finished(self, outcome: Data, arguments: Data, inventory: Inventory) -> Data:
        if _state(arguments) != "saved" or self.is_sent:
            return outcome
        return kept_for_later(job_of(inventory.here), self.disks, outcome)


def _state(arguments: Data) -> str:
    return str(arguments.get("state", "restored"))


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
