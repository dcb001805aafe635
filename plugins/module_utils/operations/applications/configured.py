# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the members are configured with: ports, repositories and sections.

The API shows only overrides (docs/product.md 9), so ``aether.toml`` is read on the hosts.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress

from ...basics.text_files import parse_toml, toml
from ...cluster.applications.needs import MemberSettings, settings_in
from ...host.config.configuration import values
from ..session import Session
from ..via_leader import able, ask

Values = Mapping[str, str]  # by names such as app-http.port


def member_settings(session: Session) -> list[MemberSettings]:
    """Read the settings of the reliable members."""
    members = able(session)
    files = _files(session, members)
    shown = ask(session, session.dialect.configuration)
    found = [settings_in(m, {**shown, **files.get(m, {})}) for m in members]
    return [one._replace(is_known=one.member in files) for one in found]


def repositories(session: Session, members: Sequence[str]) -> list[str]:
    """Where the first of these members with a readable file looks for JARs. Empty if unknown."""
    for file in _files(session, members or able(session)).values():
        return re.findall(r"[a-z]+", file.get("slice.repositories", "local"))
    return []


def has_backup(session: Session) -> bool:
    """Whether the product is known to restore the state of a new cluster by itself."""
    files = _files(session, session.last.reliable_ids).values()
    return any(file.get("backup.enabled", "").lower() == "true" for file in files)


def _files(session: Session, members: Sequence[str]) -> dict[str, Values]:
    """In the order of ``members``, without those whose file this task cannot read."""
    if session.disks is None or toml is None:
        return {}
    asked = [member for member in members if member in session.disks.folders]
    texts, found = session.disks.ask(asked, "configuration").values, dict[str, Values]()
    for member in filter(texts.get, asked):
        with suppress(ValueError):
            found[member] = {name: str(value) for name, value in values(parse_toml(texts[member]))}
    return found
