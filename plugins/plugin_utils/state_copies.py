# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies of a saved state on the members' hosts, for a later run on another controller."""

from __future__ import annotations

import os
import shlex
import tempfile
from pathlib import Path
from urllib.parse import quote

from ansible import constants as C

from ..module_utils.basics.errors import Data
from ..module_utils.host.installation import OF_JOBS
from ..module_utils.operations.applications.jars import sha1_of
from ..module_utils.saving import saved
from .host_disks import HostDisks
from .jobs import Job

MOST = 5  # the newest ones stay
# $1: the folder, $2: the name, $3: the checksum. Only root can read it.
STORE = """\
umask 077; mkdir -p "$1" && cd "$1" && new=$(mktemp .new.XXXXXX) || exit 1
trap 'rm -f "$new"' EXIT
cat > "$new" && [ "$(sha1sum < "$new")" = "$3  -" ] || { echo "it is not whole" >&2; exit 1; }
sync "$new" 2>/dev/null; mv -f "$new" "./$2" || exit 1
ls -t | tail -n +%d | while read -r old; do rm -f "./$old"; done
""" % (MOST + 1)
AGE, READ = 'stat -c %Y "$1/$2"', 'cat "$1/$2"'
PATIENCE = 300.0  # seconds to read one, whose size is unknown


def kept_for_later(job: Job, disks: HostDisks | None, outcome: Data) -> Data:
    """The result of a task that has saved a state. In a job, the hosts get a copy."""
    path = outcome.get("path", "")
    is_own = "packed" in outcome  # of a full restart, which copies it by itself
    if not job.name or is_own or outcome.get("failed") or not os.path.isdir(path):
        return outcome
    copied = " " + leave_on_hosts(disks, path) if disks and outcome["changed"] else ""
    warnings = [text + copied for text in job.warnings(path, "aether_state_dir")]
    return {**outcome, "msg": outcome["msg"] + copied, "warnings": warnings}


def leave_on_hosts(disks: HostDisks, path: str) -> str:
    """Returns a sentence about where the state is now."""
    with tempfile.TemporaryDirectory(dir=C.DEFAULT_LOCAL_TMP) as folder:
        data = Path(saved.pack(path, folder)).read_bytes()
    done = disks.run(_scripts(disks, STORE, path, sha1_of(data)), data)
    holders = [node for node, (code, _output) in done.items() if code == 0]
    if not holders:
        reasons = sorted({output.decode("utf-8", "replace") for _code, output in done.values()})
        return "No host has taken a copy (%s)." % "; ".join(reasons)
    text = "The hosts of %s have a copy. A later job restores it with -e aether_state_path=%s"
    return text % (", ".join(holders), shlex.quote(_name_of(path)))


def from_hosts(disks: HostDisks, path: str) -> tuple[str, str] | None:
    """(the folder with the newest copy of that name, the node whose host had it).

    The folder ends with the run. Raises AetherError if the copy is damaged.
    """
    done = disks.run(_scripts(disks, AGE, path))
    ages = {node: int(age) for node, (code, age) in done.items() if age.strip().isdigit()}
    for node in sorted(ages, key=ages.__getitem__, reverse=True):
        code, data = disks.run({node: _scripts(disks, READ, path)[node]}, patience=PATIENCE)[node]
        if code == 0:
            folder = os.path.join(tempfile.mkdtemp(dir=C.DEFAULT_LOCAL_TMP), _name_of(path))
            saved.unpack(data, folder)
            return folder, node
    return None


def _name_of(path: str) -> str:
    return os.path.basename(os.path.abspath(path))


def _scripts(disks: HostDisks, script: str, path: str, *words: str) -> dict[str, str]:
    name = quote(_name_of(path), safe="") + ".zip"
    return {
        node: shlex.join(
            ["sh", "-c", script, "sh", "%s/%s" % (folder.saved, OF_JOBS), name, *words]
        )
        for node, folder in disks.folders.items()
    }
