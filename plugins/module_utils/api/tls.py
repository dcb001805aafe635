# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""TLS to the members: whom we trust, our own certificate, and what its errors mean."""

from __future__ import annotations

import re
import ssl
from urllib.parse import urlsplit

from ..basics.errors import AetherError
from . import minting
from .endpoints import Endpoint, EndpointTrouble
from .routing import Way, connect_directly

# Texts of OpenSSL and of answers, and their meaning. The first match counts. Alerts come from the
# node, other texts from this side.
MEANINGS = (
    (
        r"hostname mismatch|ip address mismatch|doesn't match|is not valid for",
        "its certificate is for another host name. Use the host name that the node has in its own"
        " peer list",
    ),
    (
        r"verify failed.*(has expired|not yet valid)",
        "its certificate has expired or is not valid yet. Check the clocks. For a new certificate,"
        " stop the service on its host and run site.yml",
    ),
    (
        r"verify failed",
        "its certificate comes from an unknown authority. Set 'ca_path', or the right"
        " 'cluster_secret'",
    ),
    (
        r"certificate[ _]required|handshake[ _]failure",
        "it needs a client certificate. Set 'client_cert' and 'client_key', or 'cluster_secret'",
    ),
    (
        r"alert[ _](unknown[ _]ca|bad[ _]certificate|certificate[ _](unknown|expired|revoked)"
        r"|unsupported[ _]certificate|decrypt[ _]error|access[ _]denied)",
        "it refuses the client certificate, which comes from another authority or has expired",
    ),
    (
        r"wrong[ _]version[ _]number|record[ _]layer[ _]failure|http[ _]request",
        "it uses plain HTTP. Write http:// in its endpoint",
    ),
)


def tls_context(
    ca_path: str | None = None,
    client_cert: str | None = None,
    client_key: str | None = None,
    cluster_secret: str | None = None,
    validate_certs: bool = True,
    minted_certificates: str | None = None,
) -> ssl.SSLContext:
    """The authority for HTTPS endpoints, and our own certificate."""
    if cluster_secret and (ca_path or client_cert or client_key):
        text = (
            "Set either 'cluster_secret', or 'ca_path', 'client_cert' and 'client_key', not both."
        )
        raise AetherError("bad_input", text)
    try:
        if cluster_secret:
            context = minting.client_context(cluster_secret, minted_certificates)
        else:
            context = ssl.create_default_context(cafile=ca_path)
        if not validate_certs:
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        if client_cert:
            context.load_cert_chain(client_cert, client_key)
    except OSError as error:
        text = (
            "The certificates cannot be used: %s. Check 'ca_path', 'client_cert' and 'client_key'."
        )
        raise AetherError("bad_input", text % error) from error
    return context


def tls_trouble(
    endpoint: Endpoint, said: str, timeout: float, is_cut: bool, way: Way | None = None
) -> str:
    """The TLS problem, as the end of a sentence about the endpoint. Empty for other errors.

    ``said``: the text of the error. ``is_cut``: the connection was closed without an answer, as
    most TLS servers do after plain HTTP.
    """
    text = said.lower()
    if not endpoint.url.startswith("https:"):
        uses_tls = is_cut and _speaks_tls(endpoint.url, timeout, way)
        return "it uses HTTPS. Write https:// in its endpoint" if uses_tls else ""
    if "ssl" not in text and "certificate" not in text:
        return ""
    meanings = (meaning for pattern, meaning in MEANINGS if re.search(pattern, text))
    return next(meanings, "TLS fails (%s)" % said)


def _speaks_tls(url: str, timeout: float, way: Way | None) -> bool:
    """True if a TLS handshake succeeds. It verifies no certificate, and sends no data."""
    place = urlsplit(url)
    context = tls_context(validate_certs=False)
    connect = way.connect if way else connect_directly
    try:
        with connect(place.hostname or "", place.port or 80, timeout) as connection:
            connection.settimeout(timeout)
            context.wrap_socket(connection).close()
            return True
    except (OSError, EndpointTrouble):
        return False
