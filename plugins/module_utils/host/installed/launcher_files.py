# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files through which playbooks direct the launcher of a node. Only root writes them."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple

from ...basics.files import read_json, replacing
from ..system.machine import read_text

FOLDER = "launcher"  # in aether_install_dir
MEMBERS = "members"
HOLD = "hold"
INVITATION = "invitation.json"

# The launcher sets these for the command in the unit.
NUMBER = "${LAUNCH_NUMBER}"
PEERS = "${LAUNCH_PEERS}"

PAUSE = 200.0  # seconds for which a hold lasts that is not for good
FOR_GOOD = "for good"
FOR_A_RESTART = "for a restart"


class Listed(NamedTuple):
    """A line in the list of members. A member whose address changes has two for a while."""

    name: str
    socket: str  # ADDRESS:PORT of the cluster
    url: str  # of the management API
    keeper_url: str

    @property
    def line(self) -> str:
        return " ".join(self)


@dataclass(frozen=True)
class Invitation:
    """A playbook's request for one start. ``founders``: ID:ADDRESS:PORT of a new cluster."""

    at: float = 0.0
    founders: Sequence[str] = ()


def has_launcher(unit: str) -> bool:
    return PEERS in unit


def parse_members(lines: Iterable[str]) -> list[Listed]:
    rows = (line.split() for line in lines)
    return [Listed(*row) for row in rows if len(row) == len(Listed._fields)]


def sockets_of(members: Iterable[Listed]) -> dict[str, str]:
    """Map each name to its newest address."""
    return {member.name: member.socket for member in members}


class LauncherFiles:
    def __init__(self, install_dir: str):
        self.folder = Path(install_dir, FOLDER)

    def members(self) -> list[Listed]:
        return parse_members(read_text(str(self.folder / MEMBERS)).splitlines())

    def write_members(self, members: Iterable[Listed]) -> None:
        self._write(MEMBERS, "".join(f"{member.line}\n" for member in members))

    def is_held(self) -> bool:
        """Tell whether a playbook keeps the node from starting."""
        path = self.folder / HOLD
        try:
            age = abs(time.time() - path.stat().st_mtime)  # the clock may have been set back
            return path.read_text(encoding="utf-8") != FOR_A_RESTART or age < PAUSE
        except FileNotFoundError:
            return False

    def hold(self, how_long: str) -> None:
        """``how_long``: FOR_GOOD, or FOR_A_RESTART, which ends even if the playbook is killed."""
        self._write(HOLD, how_long)

    def release(self) -> None:
        (self.folder / HOLD).unlink(missing_ok=True)

    def invitation(self) -> Invitation:
        return Invitation(**read_json(str(self.folder / INVITATION)))

    def invite(self, founders: Sequence[str]) -> None:
        self._write(INVITATION, json.dumps(asdict(Invitation(time.time(), founders))))
        self.release()

    def _write(self, name: str, text: str) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        with replacing(self.folder / name) as file:
            os.fchmod(file.fileno(), 0o644)
            file.write(text.encode())
