# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A route that a slice serves."""

from __future__ import annotations

import re
from typing import NamedTuple

from .http import Request

PARAMETER = re.compile(r"\{[^}]*\}")


class Route(NamedTuple):
    artifact: str
    method: str
    path: str
    security: str

    @property
    def slice_method(self) -> str:
        return re.sub(r"\W", "", self.method.lower() + self.path)

    def matches(self, request: Request) -> bool:
        parts = map(re.escape, PARAMETER.split(self.path))
        return self.method == request.method and re.fullmatch("[^/]+".join(parts), request.path)
