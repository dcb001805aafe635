# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""For repairs and precautions whose failure must not end the operation."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from ..api.client import EndpointTrouble
from ..basics.errors import AetherError
from .session import Session


@contextmanager
def best_effort(session: Session, action: str) -> Iterator[None]:
    """Report a failure of the block, and continue. ``action`` follows the words "Could not"."""
    try:
        yield
    except (AetherError, EndpointTrouble) as error:
        session.say(f"Could not {action}: {error}")
