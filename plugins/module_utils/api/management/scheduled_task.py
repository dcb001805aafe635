# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A scheduled task or a consumer, as the API names it."""

from __future__ import annotations

from typing import NamedTuple

from ...basics.names import base
from ...cluster.report import short
from ..untrusted import printable


class Task(NamedTuple):
    """A method of a slice that the cluster calls, and its section of the configuration."""

    section: str
    artifact: str
    method: str

    @property
    def name(self) -> str:
        return "/".join(self)

    @property
    def in_any_version(self) -> Task:
        return self._replace(artifact=base(self.artifact))

    @property
    def in_words(self) -> str:
        return f"{printable(self.method)} of {short(self.artifact)}"
