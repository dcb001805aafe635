# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers what a running node has started with, when files are written for its next start."""

from __future__ import annotations

import json
import os
import subprocess

from ...basics.errors import Data
from ...basics.files import read_json, replacing
from .notes import PENDING

SYSTEMD_RUNS = "/run/systemd/system"  # sd_booted(3); files may also be written into an image
ENDED = ("dead", "failed", "auto-restart")  # the unit still has the id of its last start


def invocation_of(service: str) -> str:
    """Return systemd's id of the present start. Empty if the service does not run."""
    if not os.path.isdir(SYSTEMD_RUNS):
        return ""
    command = ["systemctl", "show", f"{service}.service", "--property", "InvocationID,SubState"]
    # pylint: disable-next=ansible-bad-function
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"systemctl show {service} failed: {done.stderr.strip()}")
    unit = dict(line.split("=", 1) for line in done.stdout.splitlines() if "=" in line)
    return "" if unit.get("SubState", "").startswith(ENDED) else unit.get("InvocationID", "")


def originals(service: str) -> Data:
    """By path, the replaced files as written_files.py keeps them. Empty after another start."""
    note = read_json(PENDING % service)
    is_current = note and invocation_of(service) in ("", note.get("invocation"))
    return note.get("files", {}) if is_current else {}


def remember(service: str, replaced: Data) -> None:
    """Of a file that is replaced twice, the first content counts."""
    invocation = invocation_of(service)
    if invocation and replaced:
        note = {"invocation": invocation, "files": {**replaced, **originals(service)}}
        with replacing(PENDING % service, durable=False) as file:
            file.write(json.dumps(note).encode())


def forget(service: str) -> None:
    if os.path.exists(PENDING % service):
        os.unlink(PENDING % service)
