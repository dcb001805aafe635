# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The archives of all keepers, as this one reaches them."""

from __future__ import annotations

import base64
import os
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from aether.api.admin_key import archive_key
from aether.api.endpoints import parse_endpoints
from aether.archive.assembly import assemble, packing, scratch_folder, unpacked
from aether.archive.choice import Choice, choose
from aether.archive.errors import ArchiveError
from aether.archive.exchange import IDENTITY, INDEX_TIMEOUT, ArchiveClient, certificate_in
from aether.archive.index import Index, Place
from aether.host.system.threads import ask_at_once
from aether.saving.keepers import keepers_of

from .archiver import Archiver
from .host import Host, log


def identity() -> str:
    """Return the key and the certificate of all keepers, as PEM. Raises ArchiveError."""
    if IDENTITY not in os.environ:
        raise ArchiveError("The keeper lacks aether_cluster_secret, so it shares no archive.")
    return base64.b64decode(os.environ[IDENTITY]).decode()


def key() -> str:
    return archive_key(os.environ["AETHER_CLUSTER_SECRET"])


class ArchivePeers:
    """Its methods raise OSError."""

    def __init__(self, host: Host, own: Archiver):
        self._me = host.me
        self._own = own
        keepers = keepers_of(parse_endpoints(host.config.options["endpoints"]), host.config.port)
        self._urls = {str(keeper.name): keeper.url for keeper in keepers}

    @cached_property
    def _client(self) -> ArchiveClient:
        return ArchiveClient(certificate_in(identity()), key())

    def indexes(self) -> dict[str, Index]:
        """Ask each keeper, and leave out those that do not answer."""
        members = list(self._urls)
        answers = ask_at_once(self._index, members, INDEX_TIMEOUT)
        return {member: index for member, index in zip(members, answers) if index}

    def all_indexes(self) -> dict[str, Index] | None:
        """Return None unless every keeper answers."""
        indexes = self.indexes()
        return indexes if len(indexes) == len(self._urls) else None

    def pack(self, choice: Choice, target: Path) -> None:
        with packing(target) as store:
            assemble(choice, self._fetch, store)

    def complete_own(self) -> None:
        """Take newer declarations from the others, and the partitions that have gaps here."""
        indexes = self.indexes()
        choice = choose(indexes)
        self._own.adopt(choice.about.generation, choice.about.declared)
        for place in [copy.place for copy in self._own.index.copies if copy.has_gap]:
            member = choice.sources.get(place, self._me)
            if member != self._me:
                with scratch_folder() as folder:
                    self._fetch(member, [place], folder / "part")
                    with unpacked(folder / "part") as part:
                        self._own.fill_gap(part, place)
                log(
                    f"The archive has got partition {place.number} of {place.stream} from {member}."
                )

    def _index(self, member: str) -> Index | None:
        if member == self._me:
            return self._own.follow()
        with suppress(OSError):
            return self._client.index(self._urls[member])
        return None

    def _fetch(self, member: str, places: Sequence[Place], target: Path) -> None:
        if member == self._me:
            self._own.export(places, target)
        else:
            self._client.fetch_partitions(self._urls[member], places, target)
