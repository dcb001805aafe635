# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""TLS to the members: whom we trust, our own certificate, and what its errors mean."""

from __future__ import annotations

import re
import ssl
from typing import NoReturn
from urllib.parse import urlsplit

from ..basics.errors import AetherError
from ..basics.option_names import named
from . import minting
from .endpoints import Endpoint, EndpointTrouble
from .routing import Way, connect_directly

EXPIRED = "its certificate has expired or is not valid yet. Check the clocks"
REFUSED = r"OpenSSL refuses its certificate: \1"
# In braces in the messages.
OPTIONS = ("ca_path", "client_cert", "client_key", "cluster_secret", "previous_cluster_secret")
# What a handshake ends with if the node hangs, or closes its port meanwhile.
UNFINISHED = re.compile(r"timed out|eof occurred|unexpected[ _]eof|has been closed")
USES_HTTP = (
    "it uses plain HTTP. Write http:// in its endpoint, or set aether_tls: false. To turn TLS on,"
    " run full_restart"
)
USES_HTTPS = (
    "it uses HTTPS. Write https:// in its endpoint, or correct aether_tls. To turn TLS off, run"
    " full_restart with -e aether_tls_before=true"
)
# Texts of OpenSSL and of answers, and their meaning. The first match counts. Alerts come from the
# node, other texts from this side.
MEANINGS = (
    (
        r"hostname mismatch|ip address mismatch|doesn't match|is not valid for",
        "its certificate is for another host name. Use the host name that the node has in its own"
        " peer list",
    ),
    (r"verify failed.*(has expired|not yet valid)", EXPIRED),
    (
        r"verify failed.*(issuer certificate|first certificate|self.signed|signature failure)",
        "its certificate comes from an unknown authority. Set {ca_path}, or the right"
        " {cluster_secret}. If you have changed the secret, put the one that the nodes run with"
        " into {previous_cluster_secret}",
    ),
    (r"verify failed: ([^(]*[^( ])", REFUSED),
    (
        r"certificate[ _]required|handshake[ _]failure",
        "it needs a client certificate. Set {client_cert} and {client_key}",
    ),
    (
        r"alert[ _](unknown[ _]ca|bad[ _]certificate|certificate[ _](unknown|revoked|expired)"
        r"|unsupported[ _]certificate|decrypt[ _]error|access[ _]denied)",
        "it refuses the client certificate, which comes from another authority or has expired."
        " Use one that it accepts",
    ),
    (r"wrong[ _]version[ _]number|record[ _]layer[ _]failure|http[ _]request", USES_HTTP),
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
        text = "Set {cluster_secret}, or {ca_path}, {client_cert} and {client_key}, not both."
        raise AetherError("bad_input", _with_names(text))
    if cluster_secret:
        context = minting.client_context(cluster_secret, minted_certificates)
    else:
        context = _trusting(ca_path)
    if not validate_certs:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    if client_cert:
        try:
            context.load_cert_chain(client_cert, client_key or None, _refuse_passphrase)
        except OSError as error:
            raise _unusable(error, "client_cert", "client_key") from error
    return context


def _trusting(ca_path: str | None) -> ssl.SSLContext:
    """Verify in the same way on every Python.

    From 3.13 on, the default demands extensions that ``openssl req -x509`` leaves out. An update of
    Python would then lock the playbooks out of a running cluster.
    """
    try:
        context = ssl.create_default_context(cafile=ca_path)
    except OSError as error:
        raise _unusable(error, "ca_path") from error
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.verify_flags |= getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", 0)  # since Python 3.10
    return context


def _refuse_passphrase() -> NoReturn:
    """OpenSSL would ask for it on the terminal, in every task."""
    message = "{client_key} has a passphrase. Remove it with 'openssl pkey -in FILE -out NEW'."
    raise AetherError("bad_input", _with_names(message))


def _with_names(text: str) -> str:
    return text.format(**{option: named(option) for option in OPTIONS})


def _unusable(error: OSError, *names: str) -> AetherError:
    options = " or ".join(map(named, names))
    reason = getattr(error, "reason", None) or ""
    if not isinstance(error, ssl.SSLError):
        problem = f"{options} cannot be read: {error.strerror}"
    elif reason.endswith(("MISMATCH", "NO_CERTIFICATE_ASSIGNED")):
        problem = _with_names(
            "{client_key} is not the key of the first certificate in {client_cert}"
        )
    elif "_TOO_" in reason:  # such as EE_KEY_TOO_SMALL
        problem = f"OpenSSL refuses {options} ({reason}). Get a stronger certificate"
    else:
        problem = f"{options} lacks its certificate or key as complete PEM"
    return AetherError("bad_input", f"The certificates cannot be used: {problem}.")


def tls_trouble(
    endpoint: Endpoint, said: str, timeout: float, is_cut: bool, way: Way | None = None
) -> EndpointTrouble | None:
    """Return the TLS problem. None for other errors.

    ``said``: the text of the error. ``is_cut``: the connection was closed without an answer, as
    most TLS servers do after plain HTTP.
    """
    text = said.lower()
    url = endpoint.url
    if not url.startswith("https:"):
        return _insecure(url, USES_HTTPS) if is_cut and _speaks_tls(url, timeout, way) else None
    if "ssl" not in text and "certificate" not in text:
        return None
    for pattern, meaning in MEANINGS:
        if match := re.search(pattern, text):
            is_invalid = meaning in (EXPIRED, REFUSED)
            return _insecure(url, match.expand(_with_names(meaning)), is_invalid)
    if not UNFINISHED.search(text):
        return _insecure(url, f"TLS fails ({said})")
    if _speaks_plain_http(url, timeout, way):  # such a port waits for the end of a request line
        return _insecure(url, USES_HTTP)
    if "timed out" in text:
        problem = "accepts connections, but does not answer the TLS handshake. Look at its journal."
        return EndpointTrouble("hanging", problem, may_pass=True, url=url)
    return None


def _insecure(url: str, why: str, has_invalid_certificate: bool = False) -> EndpointTrouble:
    return EndpointTrouble(
        "tls",
        f"because {why}.",
        url=url,
        lead="No secure connection to",
        has_invalid_certificate=has_invalid_certificate,
    )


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


def _speaks_plain_http(url: str, timeout: float, way: Way | None) -> bool:
    """True if the port answers a request without TLS. The request has no key."""
    place = urlsplit(url)
    connect = way.connect if way else connect_directly
    try:
        with connect(place.hostname or "", place.port or 443, timeout) as connection:
            connection.settimeout(timeout / 2)
            connection.sendall(b"GET /health/live HTTP/1.1\r\nHost: aether\r\n\r\n")
            return connection.recv(5) == b"HTTP/"
    except (OSError, EndpointTrouble):
        return False
