# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks a keeper for its archive, over TLS on the keeper's port.

The keeper shows a certificate that follows from the cluster secret, and the caller sends a key that
does. So only those who have the secret can read an archive, or offer one.
"""

from __future__ import annotations

import json
import shutil
import ssl
from collections.abc import Collection, Iterator, Sequence
from contextlib import closing, contextmanager
from http.client import HTTPException, HTTPResponse, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

from ..basics.checksums import BLOCK
from ..basics.files import replacing
from .errors import ArchiveError
from .index import Index, Place

INDEX, PARTITIONS, SEED = "/archive/index", "/archive/partitions", "/archive/seed"
LOGS = "/archive/logs"
KEY_HEADER = "X-Archive-Key"
IDENTITY = "AETHER_ARCHIVE_IDENTITY"  # a keeper's variable with the key and the certificate
CERTIFICATE_FILE = "keepers.pem"  # in the launcher's folder
CONNECT_TIMEOUT = 2.0  # seconds
INDEX_TIMEOUT = 20.0
PACKING_TIMEOUT = 600.0


def certificate_in(identity: str) -> str:
    return identity[identity.index(ssl.PEM_HEADER) :]


class ArchiveClient:
    """``url``: that of a keeper. Its methods raise OSError."""

    def __init__(self, certificate: str, key: str):
        self._key = key
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._tls.check_hostname = False  # all keepers have the one certificate that it trusts
        self._tls.load_verify_locations(cadata=certificate)

    def index(self, url: str) -> Index:
        """Return what the keeper has, after it has read the rest of its node's logs."""
        with self._request(url, INDEX, None, INDEX_TIMEOUT) as response:
            return Index.from_data(json.load(response))

    def fetch_partitions(self, url: str, places: Sequence[Place], target: Path) -> None:
        self._download(url, PARTITIONS, places, target)

    def fetch_seed(self, url: str, target: Path) -> None:
        self._download(url, SEED, None, target)

    def fetch_logs(self, url: str, node_id: str, without: Collection[str], target: Path) -> None:
        """Get what a joiner inherits from this process, except the partitions ``without``."""
        self._download(url, LOGS, {"node_id": node_id, "without": sorted(without)}, target)

    def _download(self, url: str, path: str, body: object, target: Path) -> None:
        with self._request(url, path, body, PACKING_TIMEOUT) as response, replacing(target) as file:
            shutil.copyfileobj(response, file, BLOCK)
            if response.length:
                raise ArchiveError(f"The keeper at {url} has broken off its answer.")

    @contextmanager
    def _request(self, url: str, path: str, body: object, timeout: float) -> Iterator[HTTPResponse]:
        socket = urlsplit(url).netloc
        try:
            with closing(HTTPSConnection(socket, timeout=CONNECT_TIMEOUT, context=self._tls)) as to:
                to.connect()
                to.sock.settimeout(timeout)
                to.request("POST", path, json.dumps(body).encode(), {KEY_HEADER: self._key})
                response = to.getresponse()
                if response.status != 200:
                    reason = json.load(response)["error"]
                    raise ArchiveError(f"The keeper at {socket} refuses: {reason}")
                yield response
        except (HTTPException, LookupError, TypeError, ValueError) as error:
            raise ArchiveError(f"The keeper at {socket} gives no archive: {error}.") from None
