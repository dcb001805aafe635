# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What hosts read in an ``aether.toml`` (docs/product.md 9): its databases and repositories."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit


@dataclass(frozen=True)
class Database:
    """One database of the configuration.

    ``connections``: how many each member opens at most; for a check, how many all members open to
    its server, as its user and to this database. ``host``, ``port`` and ``database`` win over the
    parts of ``async_url``.
    """

    section: str
    async_url: str
    username: str
    password: str = field(repr=False)
    connections: int = 20
    user_connections: int = 0
    database_connections: int = 0
    host: str = ""
    port: int = 0
    database: str = ""

    @property
    def server(self) -> tuple[str, int]:
        url = urlsplit(self.async_url)
        return self.host or url.hostname or "", self.port or url.port or 5432

    @property
    def name(self) -> str:
        return self.database or urlsplit(self.async_url).path.strip("/")


def settings_in(toml: str) -> dict[str, Any]:
    """The values by dotted name, as configuration.py writes them. Hosts may lack tomllib."""
    found, section = {}, ""
    for line in map(str.strip, toml.splitlines()):
        key, _equals, value = map(str.strip, line.partition("="))
        if line.startswith("["):
            section = line[1:].partition("]")[0].strip() + "."
        elif not line.startswith("#"):
            with suppress(ValueError):
                found[section + key] = json.JSONDecoder().raw_decode(value)[0]
    return found


def repositories_in(toml: str) -> list[str]:
    """Where a node with this ``aether.toml`` looks for slices, in its order. Empty without one."""
    found = settings_in(toml).get("slice.repositories")
    return found if isinstance(found, list) else []
