#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_service
short_description: Private - write a node's files, and change its service
description:
  - Writes the files that differ, moves the link C(current) to the wanted version, reloads systemd
    if a unit has changed, and
    then changes the service. Without O(state), it reports how the last start went.
  - It does not check the majority of the cluster. To restart a member of a running cluster, use
    M(pragmatica.aether.aether_node), which calls this module.
  - Waits until a started node answers on its management port or has ended, and for O(settle)
    seconds after that.
  - Secrets in the node's configuration, environment or Java options are removed from the journal
    and the command line that are returned.
  - If everybody may read a file in O(files), everybody may enter its folder afterwards, whatever
    umask the host has.
  - If the service is masked, the module refuses to write its unit, and to start or enable it. It
    still writes other files, and stops the service.
  - Run it as root. Other users do not see which process uses a port, and may not read the journal.
options:
  service:
    description: Name of the systemd service.
    type: str
    default: aether
  node_id:
    description:
      - The id of the node to change. If the service runs another node, the module fails and changes
        nothing.
      - If empty, this is not checked.
    type: str
    default: ""
  state:
    description:
      - The wanted state of the service. V(restarted) always restarts it.
      - If omitted, the service is not changed.
    type: str
    choices: [started, restarted, stopped]
  restart_on_change:
    description: With O(state=started), restart a running service if this task changes its files,
      or if it is a keeper that hangs.
    type: bool
    default: false
  enabled:
    description: Whether the service starts at boot. If omitted, this is not changed.
    type: bool
  files:
    description: The files of the node. Only those that differ are written.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: Path of the file.
        type: path
        required: true
      content:
        description: Content of the file.
        type: str
      secret_content:
        description:
          - Content of a file with secrets, encoded in Base64. It never appears in a log or a diff.
          - The encoding is needed because Ansible logs the options on the host, and does not hide
            secrets of several lines there.
        type: str
      archive:
        description:
          - Many files at once, as a ZIP archive in Base64. O(files[].path) is their folder.
          - A diff only counts them.
        type: str
      exclusive:
        description:
          - Whether to remove the Python files that O(files[].archive) lacks from the subfolders
            that it has. A file of an earlier release could otherwise hide a new folder of its name.
          - For the collection's exporter, the module fails instead if that would remove or
            replace a Python file of others.
        type: bool
        default: false
      owner:
        description: Its owner.
        type: str
        default: root
      group:
        description: Its group.
        type: str
        default: root
      mode:
        description: Its permissions.
        type: str
        default: "0644"
      shared:
        description:
          - Whether to write the content between two markers, and to keep all other lines of the
            file.
          - A file without any line is removed.
        type: bool
        default: false
      force:
        description: Whether to replace a file that exists with another content.
        type: bool
        default: true
      random_variable:
        description:
          - In a file of environment variables, one whose value is new each time, such as a
            certificate. That value alone is no reason to write the file.
        type: str
      named_by_first_line:
        description: Whether a file with the same first line is the same, whatever follows it.
        type: bool
        default: false
      directory:
        description: Whether this is a directory. It has no content.
        type: bool
        default: false
  absent:
    description:
      - Files and directories to remove, such as the file that blocks the service of a replaced
        node.
      - With O(state=stopped) they are removed after the stop.
    type: list
    elements: path
    default: []
  purge:
    description:
      - With O(state=stopped), remove unit, configuration and data of this node or keeper.
      - Aether versions, users, saved states and files of others stay.
    type: bool
    default: false
  remove_secrets:
    description:
      - With O(state=stopped), remove the secrets that the collection has written for this node or
        keeper. A node that has lost any cannot start until its files are written again.
    type: bool
    default: false
  install_dir:
    description: Where C(releases/) and the link C(current) are.
    type: path
    default: /opt/aether
  release:
    description: Name of the Aether build that C(current) must link to. If empty, the link is not
      changed.
    type: str
    default: ""
  for_next_start:
    description:
      - The node keeps running with the files that O(files) replace. The call that starts it next
        reports them as changed, and O(former=true) then restores them, too.
    type: bool
    default: false
  former:
    description: Instead of writing O(files), restore the files and the version that the last call
      of this module replaced. With O(snapshot), restore those of the snapshot.
    type: bool
    default: false
  snapshot:
    description:
      - Keep files as they are now on the disk, for root only. With O(former=true), restore them.
    type: dict
    suboptions:
      file:
        description: The file that keeps them.
        type: path
        required: true
      id:
        description: Names the snapshot. One with another id is not restored, and the module fails.
        type: str
        required: true
      paths:
        description: The files and links to keep. One that does not exist is removed later.
        type: list
        elements: path
        default: []
      note:
        description: Data to keep with them. It is returned when they are restored.
        type: dict
        default: {}
  identity:
    description: Start a node as one of the founders of a new cluster.
    type: dict
    suboptions:
      node_id:
        description: The id of the next process.
        type: str
        required: true
      peers:
        description: Its peer list, each entry as C(ID:ADDRESS:PORT).
        type: list
        elements: str
        default: []
  launcher:
    description:
      - Without O(state), whether the launcher of a node may start it again.
      - V(paused) ends after 200 s. A stop holds the launcher until a start.
    type: str
    choices: [armed, paused]
  lock:
    description:
      - The cluster's lock. It is renewed on this host before anything is changed. If this run has
        lost it, the module fails and changes nothing.
    type: dict
    suboptions:
      run:
        description: Name of this run, from filter P(pragmatica.aether._lock_verdict#filter).
        type: str
        required: true
      boot:
        description: What M(pragmatica.aether._aether_lock) returned when the lock was taken.
        type: str
        required: true
      seconds:
        description: Seconds until the lock expires without another renewal.
        type: float
        default: 3600
      path:
        description: The file with the lock.
        type: path
        default: /run/aether.lock
  report:
    description: Whether to report how the service has started.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for an answer on the management port, at most. V(0) does not wait.
    type: float
    default: 30.0
  settle:
    description:
      - Seconds to wait after the first answer, before the result is determined.
      - A node that cannot open its cluster port may answer for a moment before it ends.
    type: float
    default: 0.5
  management_port:
    description: TCP port of the management API.
    type: int
    default: 8080
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api.redaction import scrubbed
from ..module_utils.basics.errors import with_code
from ..module_utils.basics.options import options, required
from ..module_utils.basics.waiting import wait_for
from ..module_utils.cluster.members.ids import name_in_unit
from ..module_utils.host.installed.belonging import has_fresh_ids, node_id_of, with_identity
from ..module_utils.host.installed.drop_in_changes import note_start
from ..module_utils.host.installed.launcher_files import (
    FOR_A_RESTART,
    FOR_GOOD,
    LauncherFiles,
    has_launcher,
)
from ..module_utils.host.installed.running import overwritten, refuse_april, refuse_foreign
from ..module_utils.host.installed.secret_files import remove_secrets
from ..module_utils.host.installed.service import ended, last_start, secrets
from ..module_utils.host.installed.written_files import FILE, WrittenFiles
from ..module_utils.host.jars.node_jar import releases_of_unit
from ..module_utils.host.notes.locking import change_lock
from ..module_utils.host.notes.notes import RUNTIME, STOPPING
from ..module_utils.host.system.liveness import keeper_hangs
from ..module_utils.host.system.machine import read_text
from ..module_utils.host.system.unit import UNIT, UNMASK, is_masked, properties
from ..module_utils.host.uninstall.removal import purge

JOB_BEGINS_WITHIN = 10.0  # seconds
COMMANDS = {"started": "start", "restarted": "restart", "stopped": "stop"}
LOCK = {
    **required(run="str", boot="str"),
    **options("path", path="/run/aether.lock"),
    **options(seconds=3600.0),
}
FILES = {
    **FILE,
    "archive": {"no_log": True},  # too long for a log
    **options(directory=False, exclusive=False, force=True, random_variable=str),
    **options(named_by_first_line=False),
}
SNAPSHOT = {**required(file="path", id="str"), **options("path", paths=[]), **options(note={})}
ARGUMENT_SPEC = {
    "state": {"choices": list(COMMANDS)},
    "launcher": {"choices": ["armed", "paused"]},
    **options(enabled=bool, restart_on_change=False),
    "files": {"type": "list", "elements": "dict", "default": [], "options": FILES},
    "snapshot": {"type": "dict", "options": SNAPSHOT},
    "identity": {"type": "dict", "options": {**required(node_id="str"), **options(peers=[])}},
    "lock": {"type": "dict", "options": LOCK},
    **options("path", absent=[], install_dir="/opt/aether"),
    **options(service="aether", node_id="", release="", former=False, report=True),
    **options(purge=False, remove_secrets=False, for_next_start=False),
    **options(management_port=8080, timeout=30.0, settle=0.5),
}


def systemctl(module: Any, command: str, *words: str) -> None:
    code, out, err = module.run_command(["systemctl", command, *words])
    # A node that ends at once is no error here: the journal has the reason.
    may_end = command in ("start", "restart")
    if code != 0 and not (may_end and properties(module)["ActiveState"] != "inactive"):
        text = "systemctl %s failed: %s" % (" ".join([command, *words]), (err or out).strip())
        module.fail_json(msg=with_code(text, "systemctl"))


def change_launched_node(module: Any, state: str) -> None:
    """The launcher may wait for long, so its start must not block."""
    given = module.params
    files = LauncherFiles(given["install_dir"])
    if not files.is_held():  # else the launcher would take this for a stop by hand
        files.hold(FOR_A_RESTART)
    systemctl(module, "stop", given["service"])
    if state == "stopped":
        return
    founders = given["identity"]["peers"] if given["identity"] else []
    Path(RUNTIME % given["service"], STOPPING).unlink(missing_ok=True)
    files.invite(founders)
    systemctl(module, "start", "--no-block", given["service"])
    wait_for(lambda: not ended(properties(module)), JOB_BEGINS_WITHIN)


def direct_launcher(module: Any, wanted: str) -> None:
    """Disarm the launcher, or arm it again."""
    files = LauncherFiles(module.params["install_dir"])
    if not has_launcher(read_text(UNIT % module.params["service"])):
        text = (
            "The node on this host has no launcher, so it could not return. One full_restart, with"
            " a downtime, or one switchover converts the cluster."
        )
        module.fail_json(msg=with_code(text, "no_adapter"))
    if module.check_mode:
        return
    if wanted == "armed":
        files.release()
    else:
        files.hold(FOR_GOOD if wanted == "held" else FOR_A_RESTART)


def change_service(module: Any, state: str | None, unit_changed: bool) -> bool:
    """Bring the service to the wanted state. Returns whether that changes anything."""
    service = module.params["service"]
    enabled = module.params["enabled"]
    unit = properties(module)
    # While systemd waits before it restarts a crashed service, that is neither active nor inactive.
    done = {"started": ["active"], "stopped": ["inactive", "failed"]}.get(state or "", [])
    acts = state is not None and unit["ActiveState"] not in done
    switches = enabled is not None and (unit["UnitFileState"] == "enabled") != enabled
    if module.check_mode:
        return acts or switches
    if switches:
        systemctl(module, "enable" if enabled else "disable", "--quiet", "--no-reload", service)
    if switches or unit_changed or unit["NeedDaemonReload"] != "no":
        systemctl(module, "daemon-reload")
    if state and acts:
        if has_launcher(read_text(UNIT % service)):
            change_launched_node(module, state)
        else:
            systemctl(module, COMMANDS[state], service)
        if module.params["node_id"]:
            note_start(service)
    return acts or switches


def check_node(module: Any, service: str, wanted: str) -> None:
    """With a wrong address in the inventory, a healthy member could be stopped instead."""
    unit = properties(module)
    found = node_id_of(unit["ExecStart"])
    name = name_in_unit(found, has_fresh_ids(read_text(unit["FragmentPath"])))
    if found and wanted not in (found, name) and unit["ActiveState"] == "active":
        text = "The service %s on this host runs %s, not %s. No changes were made. Correct the"
        text = text % (service, found, wanted) + " inventory."
        module.fail_json(msg=with_code(text, "other_node"))


def overrides_mask(module: Any) -> bool:
    """Tell whether the task would write the unit, or start or enable the service."""
    given = module.params
    paths = [os.path.normpath(file["path"]) for file in given["files"]]
    if UNIT % given["service"] in paths or given["identity"] or given["enabled"]:
        return True
    if given["state"] != "started":
        return bool(given["state"] == "restarted")
    may_restart = given["restart_on_change"] and given["files"]
    return bool(may_restart) or properties(module)["ActiveState"] != "active"


def forget_secrets(module: Any) -> list[str]:
    """Remove the secrets of the stopped service, and return the paths that had any."""
    try:
        paths = remove_secrets(module.params["service"], module.check_mode)
    except OSError as error:
        text = f"The secrets cannot be removed: {error}. Fix that, and run the playbook again."
        module.fail_json(msg=with_code(text, "not_removed"))
    if paths and not module.check_mode:
        systemctl(module, "daemon-reload")
    return paths


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given, is_real = module.params, not module.check_mode
    service, state = given["service"], given["state"]
    os.umask(0o022)  # new folders have no other mode
    refuse_april(module, releases_of_unit(read_text(UNIT % service)))
    if given["node_id"]:
        check_node(module, service, given["node_id"])
    if not given["former"]:
        refuse_foreign(module, overwritten(given["files"]))
    if is_masked(service) and overrides_mask(module):
        text = f"No changes were made on this host: {service} is masked. {UNMASK % service}"
        module.fail_json(msg=with_code(text, "masked"))
    if given["lock"]:
        change_lock(module, "kept", **given["lock"])
    files, snapshot, noted = WrittenFiles(module), given["snapshot"], {}
    if given["former"] and snapshot:
        noted = {"note": files.put_back_snapshot(snapshot)}
    elif given["former"]:
        files.put_back()
    else:
        if snapshot:
            files.take_snapshot(snapshot)
        files.write_all()
    is_launched = has_launcher(read_text(UNIT % service))
    if given["launcher"] or (is_launched and state == "stopped"):
        direct_launcher(module, given["launcher"] or "held")
    if given["identity"] and not is_launched and os.path.exists(UNIT % service):
        unit = with_identity(read_text(UNIT % service), **given["identity"])
        files.replace(UNIT % service, {"content": unit, "mode": 0o644})
    if state == "started" and given["restart_on_change"] and keeper_hangs(service):
        state = "restarted"
        if is_real:  # systemd stops no frozen unit. An older one lacks the command
            module.run_command(["systemctl", "thaw", service])
    if state == "started" and given["restart_on_change"] and files.changed:
        state = "restarted"
    acted = False
    if state or given["enabled"] is not None:
        unit_changed = any(path.startswith("/etc/systemd/") for path in files.changed)
        acted = change_service(module, state, unit_changed)
    if state == "stopped" and given["absent"]:
        files.remove_all()
        files.keep({})  # nothing of them can come back
        if is_real:
            systemctl(module, "daemon-reload")
    if state == "stopped" and given["purge"]:
        files.changed += purge(module)
    elif state == "stopped" and given["remove_secrets"]:
        files.changed += forget_secrets(module)
    changed = acted or bool(files.changed)
    diffs = [scrubbed(diff, secrets(diff["before"], {})) for diff in files.diffs]
    result = {"changed": changed, "changed_files": files.changed, "diff": diffs, **noted}
    if given["report"] and state != "stopped" and (is_real or not changed):
        result["start"] = last_start(module, given["timeout"], given["settle"])
    module.exit_json(**result)


if __name__ == "__main__":
    main()
