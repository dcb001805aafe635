# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper asks of a generation of Aether, and what the generation gets of the keeper."""

from __future__ import annotations

import sys
from contextlib import AbstractContextManager
from typing import Any, Protocol

from ...api.connection import secrets_from_environment
from ...api.redaction import to_show
from ...api.untrusted import Cleaner, printable
from ...cluster.look import Look
from ...saving.shelf import Shelf
from ...saving.versions import Keepers, Report
from ..session import Session

# Seconds until a keeper's connection is renewed: its client certificate is only valid for an hour.
RENEWAL = 600.0


def log(text: str) -> None:
    """Write one line to the keeper's journal, without its secrets and control characters."""
    line = printable(to_show(text, Cleaner.of_connection(secrets_from_environment())))
    print(line, file=sys.stderr, flush=True)  # pylint: disable=ansible-bad-function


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

    def say(self, text: str) -> None:
        """Write to the journal."""

    def connect(self) -> Session:
        """A session with the members."""

    def ignore(self, member: str) -> None:
        """Leave this member out."""

    def run_of_node(self) -> str:
        """What names the present start of the host's node."""

    def other_keepers(self) -> dict[str, Report]:
        """What the other keepers report."""

    def all_keepers(self, look: Look) -> Keepers:
        """All keepers, with this one."""

    def why_wait(self, look: Look) -> str:
        """Why the keeper has to wait, else empty."""

    def may_change(self, look: Look) -> bool:
        """Whether the keeper may change the cluster now."""

    def out_of_balancer(self) -> AbstractContextManager[None]:
        """Keeps traffic away from the member."""

    def is_a_member_returning(self) -> bool:
        """Whether a load balancer is about to use another member again."""

    def restore(self, path: str) -> None:
        """Put this saved state back."""
