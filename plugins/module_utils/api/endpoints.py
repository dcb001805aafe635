# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the members answer, and why one cannot be read."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from ..basics.errors import AetherError
from ..basics.option_names import named
from ..cluster.model import Trouble

ENTRY = re.compile(
    r"((?P<name>[A-Za-z0-9][\w.-]*)=)?(?P<url>https?://([^\s/?#@:\[\]]+|\[[\w:.]+\])(:(?P<port>\d{1,5}))?)/?",
    re.ASCII,
)


class EndpointTrouble(Exception):
    """An endpoint could not be read. ``may_pass``: whether another try may help.

    ``status``, ``said``: the HTTP status and the product's own words, if it has answered.
    ``more``: further fields of the trouble.
    """

    def __init__(
        self,
        kind: str,
        problem: str,
        may_pass: bool = False,
        status: int = 0,
        said: str = "",
        **more: Any,
    ):
        self.trouble = Trouble(kind, problem, **more)
        super().__init__(self.trouble.text)
        self.may_pass = may_pass
        self.status = status
        self.said = said


@dataclass(frozen=True)
class Endpoint:
    """``url`` without a trailing slash; ``name``: the member expected behind it, or None."""

    url: str
    name: str | None = None

    def __str__(self) -> str:
        return "%s=%s" % (self.name, self.url) if self.name else self.url


def at_port(endpoint: Endpoint, port: int, scheme: str = "") -> Endpoint:
    """Another port of the same host. ``scheme``: by default that of the endpoint."""
    parts = urlsplit(endpoint.url)
    host = re.sub(r":\d+$", "", parts.netloc)
    return Endpoint("%s://%s:%d" % (scheme or parts.scheme, host, port), endpoint.name)


def parse_endpoints(texts: Sequence[str]) -> tuple[Endpoint, ...]:
    """``["n1=http://10.0.0.1:8080", "http://10.0.0.2:8080"]`` -> endpoints.

    Raises AetherError (``bad_input``) that lists every entry that is wrong.
    """
    found: list[Endpoint] = []
    wrong: list[str] = []
    for text in [str(text).strip() for text in texts]:
        entry = ENTRY.fullmatch(text)
        if not entry or not 0 < int(entry["port"] or 80) < 65536:
            wrong.append(re.sub(r"//.*@", "//***@", text))  # without a password
            continue
        endpoint = Endpoint(entry["url"], entry["name"])
        if any(_is_repeated(endpoint, earlier) for earlier in found):
            wrong.append("%s (given twice)" % text)
        found.append(endpoint)
    if wrong:
        text = (
            "Option 'endpoints' or AETHER_ENDPOINTS: %s. Each entry is ID=http://HOST:PORT or"
            " http://HOST:PORT, with https:// for TLS. A key goes into %s."
        )
        raise AetherError("bad_input", text % (", ".join(wrong), named("api_key")), wrong=wrong)
    if not found:
        text = (
            "There is no member to ask. Put the hosts of the cluster into the group aether_nodes of"
            " the inventory, name their group with aether_group, or set the option 'endpoints' or"
            " AETHER_ENDPOINTS."
        )
        raise AetherError("no_hosts", text)
    _refuse_shared(found)
    return tuple(found)


def _is_repeated(one: Endpoint, other: Endpoint) -> bool:
    return one.name == other.name if one.name and other.name else one.url == other.url


def _refuse_shared(endpoints: Sequence[Endpoint]) -> None:
    """The message names no option, because the endpoints may come from the inventory."""
    for endpoint in endpoints:
        same = [other for other in endpoints if other.url == endpoint.url]
        if len(same) > 1:
            text = "%s have the same address and port, %s. Give each member its own."
            text %= " and ".join(str(other.name) for other in same), endpoint.url
            raise AetherError("bad_input", text, wrong=["%s (given twice)" % e for e in same[1:]])
