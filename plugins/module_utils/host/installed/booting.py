# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names that have moved."""

from ..notes.locking import is_locked
from ..system.threads import ask_at_once

__all__ = ["ask_at_once", "is_locked"]
