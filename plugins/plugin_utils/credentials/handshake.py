# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tries a node's files in memory, so that OpenSSL judges their bytes before a host has them."""

from __future__ import annotations

import ssl
from contextlib import suppress
from datetime import datetime, timezone

from ...module_utils.api.minting import validity
from .formats import BadCredential, load_authorities, load_identity
from .node_tls import Identity

with suppress(ImportError):  # ansible-core needs it, but ansible-test imports plugins without it
    from cryptography.x509 import Certificate

ROUNDS = 4  # a handshake has at most three, and a server judges the client in the last
# OpenSSL's codes X509_V_ERR_*.
OTHER_NAME = (62, 64)
OTHER_AUTHORITY = (2, 7, 18, 19, 20, 21)
STEPS = (
    "For a new authority, aether_tls_ca and aether_ca_path hold both (step 1) until the nodes and"
    " the playbooks have their new certificates (step 2)."
)


def prove_node(node: Identity, address: str | None) -> None:
    """Raise BadCredential unless those who trust the node's authorities accept it there."""
    paths = list(node.paths(node))
    if not paths:
        raise BadCredential(
            f"The node's certificate comes from '{node.chain[0].issuer.rfc4514_string()}', which"
            " leads to no root authority in aether_tls_ca. Add the root there, and intermediate"
            f" authorities to aether_tls_cert. {STEPS}"
        )
    problems = [next(filter(None, map(_wrong_date, path)), "") for path in paths]
    if all(problems):
        raise BadCredential(problems[0])
    client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    client.check_hostname = address is not None
    load_authorities(client, node.files["ca.pem"])
    _connect(client, _server(node), address, "aether_tls_ca")


def prove_client(node: Identity, address: str, client: ssl.SSLContext) -> None:
    """Raise BadCredential unless the node and the playbooks accept each other."""
    server = _server(node)
    server.verify_mode = ssl.CERT_REQUIRED
    _connect(client, server, address, "aether_ca_path")


def _wrong_date(certificate: Certificate) -> str:
    begin, end = validity(certificate)
    now = datetime.now(timezone.utc)
    name = f"The certificate '{certificate.subject.rfc4514_string()}'"
    if now > end:
        return f"{name} expired on {end:%Y-%m-%d}. Renew it."
    if now < begin:
        return f"{name} is not valid before {begin:%Y-%m-%d %H:%M} UTC. Wait, or correct the clock."
    return ""


def _server(node: Identity) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    try:
        load_authorities(context, node.files["ca.pem"])
        load_identity(context, node.files["node.pem"], node.files["node.key"])
    except ssl.SSLError as error:
        raise BadCredential(_unusable("aether_tls_cert", error)) from None
    return context


def _connect(
    client: ssl.SSLContext, server: ssl.SSLContext, address: str | None, trusted: str
) -> None:
    """``trusted``: the variable with the client's authorities."""
    to_client = ssl.MemoryBIO()
    to_server = ssl.MemoryBIO()
    client_end = client.wrap_bio(to_client, to_server, server_hostname=address)
    server_end = server.wrap_bio(to_server, to_client, server_side=True)
    for _round in range(ROUNDS):
        if error := _advance(client_end):
            raise BadCredential(_node_is_refused(error, address, trusted))
        if error := _advance(server_end):
            raise BadCredential(_client_is_refused(error))


def _advance(end: ssl.SSLObject) -> ssl.SSLError | None:
    try:
        with suppress(ssl.SSLWantReadError):
            end.do_handshake()
    except ssl.SSLError as error:
        return error
    return None


def _node_is_refused(error: ssl.SSLError, address: str | None, trusted: str) -> str:
    code = getattr(error, "verify_code", None)
    if code in OTHER_NAME:
        return (
            f"aether_tls_cert is not valid for the node's address, {address}. Add that to its"
            " subject alternative names, or set aether_address to one of them."
        )
    if code in OTHER_AUTHORITY:
        return f"{trusted} lacks the authority of the node's certificate. Add it. {STEPS}"
    return _unusable("aether_tls_cert", error)


def _client_is_refused(error: ssl.SSLError) -> str:
    if error.reason == "PEER_DID_NOT_RETURN_A_CERTIFICATE":
        return (
            "The node would lock out the playbooks. Set aether_client_cert and aether_client_key."
        )
    if not isinstance(error, ssl.SSLCertVerificationError):
        return _unusable("aether_tls_cert", error)
    if error.verify_code in OTHER_AUTHORITY:
        return (
            "The node would lock out the playbooks: aether_client_cert leads to no authority in"
            f" aether_tls_ca. {STEPS}"
        )
    return _unusable("aether_client_cert", error)


def _unusable(variable: str, error: ssl.SSLError) -> str:
    reason = getattr(error, "verify_message", "") or str(error.reason).replace("_", " ").lower()
    return f"OpenSSL refuses {variable}: {reason}. Get a new certificate without this fault."
