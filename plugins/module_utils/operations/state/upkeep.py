# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper asks of a generation of Aether, and what the generation gets of the keeper."""

from __future__ import annotations

import sys
from typing import Any, Protocol

from ...cluster.look import Look
from ...saving.shelf import Shelf
from ...saving.versions import Keepers, Report
from ..session import Session

# Seconds until a keeper's connection is renewed: its client certificate is only valid for an hour.
RENEWAL = 600.0


def log(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


class Upkeep(Protocol):
    """What a keeper does besides saving and restoring the state."""

    def before_saving(self, session: Session, look: Look) -> bool:
        """Returns whether the cluster may be saved now."""

    def after_saving(self, session: Session, look: Look) -> None:
        """The cluster has a majority, and its state is saved."""

    def still_forming(self, look: Look) -> str:
        """Why the keeper must not write to the cluster yet, else empty."""


class KeeperHost(Protocol):
    """``Host`` of the keeper describes these (roles/aether_keeper/files/keeper/host.py)."""

    config: Any
    me: str
    shelf: Shelf
    ignored: str
    restarts: bool

    def say(self, text: str) -> None: ...

    def connect(self) -> Session: ...

    def ignore(self, member: str) -> None: ...

    def run_of_node(self) -> str: ...

    def other_keepers(self) -> dict[str, Report]: ...

    def all_keepers(self, look: Look) -> Keepers: ...

    def why_wait(self, look: Look) -> str: ...

    def may_change(self, look: Look) -> bool: ...

    def restore(self, path: str) -> None: ...
