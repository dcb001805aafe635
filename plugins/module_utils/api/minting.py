# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes client certificates from the cluster's secret, and tells when certificate files expire.

Every node derives the same certificate authority from the secret (docs/product.md 7), and so does
this module. Its client certificates are valid for an hour, the longest time that a task may run.
None of this is written to a disk, and it needs no library, because keepers use it.
"""

from __future__ import annotations

import datetime
import hashlib
import os
import secrets
import ssl
import tempfile
import time
from collections.abc import Iterable

from ..basics.errors import Data
from ..basics.times import utc
from . import der, p256
from .admin_key import derive

INFO = b"aether-ca-key-v1"  # docs/product.md 7
AUTHORITY = "Aether Cluster CA"
LIFE = datetime.timedelta(hours=1)
CLOCKS = datetime.timedelta(minutes=5)  # tolerance for nodes whose clock is behind
AUTHORITY_KEY = "ca.key"  # in the folder of a private authority
# A certificate file is due for renewal so many seconds before it expires, or in the last third of
# its validity if that is shorter.
SOON = 30 * 86400

# The names of RFC 5280, 5480 and 5758.
ECDSA_WITH_SHA256 = der.sequence(der.oid("1.2.840.10045.4.3.2"))
KEY_ON_P256 = der.sequence(der.oid("1.2.840.10045.2.1"), der.oid("1.2.840.10045.3.1.7"))
COMMON_NAME, CLIENT_AUTH = "2.5.4.3", "1.3.6.1.5.5.7.3.2"
BASIC_CONSTRAINTS, KEY_USAGE, EXTENDED_KEY_USAGE = "2.5.29.19", "2.5.29.15", "2.5.29.37"
SUBJECT_KEY_IDENTIFIER, AUTHORITY_KEY_IDENTIFIER = "2.5.29.14", "2.5.29.35"
DIGITAL_SIGNATURE, KEY_CERT_AND_CRL_SIGN = der.bits(b"\x80", unused=7), der.bits(b"\x06", unused=1)
VERSION_3 = der.element(der.EXPLICIT, der.integer(2))


def authority_key(secret: str) -> int:
    """The private key of the authority that the nodes derive from this secret."""
    return int.from_bytes(derive(secret, INFO), "big") % (p256.ORDER - 1) + 1


def certificates(secret: str) -> tuple[bytes, bytes]:
    """As PEM: the authority, and a client certificate with its key."""
    signer = authority_key(secret)
    signer_public = p256.public_key(signer)
    signed_by = _extension(
        AUTHORITY_KEY_IDENTIFIER, der.sequence(der.element(der.IMPLICIT, _key_id(signer_public)))
    )
    of_authority = [
        _extension(BASIC_CONSTRAINTS, der.sequence(der.TRUE), is_critical=True),
        _extension(KEY_USAGE, KEY_CERT_AND_CRL_SIGN, is_critical=True),
        signed_by,
    ]
    of_client = [
        _extension(BASIC_CONSTRAINTS, der.sequence(), is_critical=True),
        _extension(KEY_USAGE, DIGITAL_SIGNATURE, is_critical=True),
        _extension(EXTENDED_KEY_USAGE, der.sequence(der.oid(CLIENT_AUTH))),
        signed_by,
    ]
    key = p256.new_key()
    public = p256.public_key(key)
    client = _signed("pragmatica.aether", public, of_client, signer)
    return _signed(AUTHORITY, signer_public, of_authority, signer), client + _key_file(key, public)


def _signed(name: str, public: bytes, extensions: list[bytes], signer: int) -> bytes:
    now = datetime.datetime.now(datetime.timezone.utc)
    own_id = _extension(SUBJECT_KEY_IDENTIFIER, der.element(der.OCTETS, _key_id(public)))
    content = der.sequence(
        VERSION_3,
        der.integer(secrets.randbits(128) + 1),
        ECDSA_WITH_SHA256,
        _name(AUTHORITY),
        der.sequence(der.moment(now - CLOCKS), der.moment(now + LIFE)),
        _name(name),
        der.sequence(KEY_ON_P256, der.bits(public)),
        der.element(der.EXPLICIT + 3, der.sequence(*extensions, own_id)),
    )
    signature = der.sequence(*map(der.integer, p256.sign(signer, content)))
    return der.pem("CERTIFICATE", der.sequence(content, ECDSA_WITH_SHA256, der.bits(signature)))


def _name(common_name: str) -> bytes:
    attribute = der.sequence(der.oid(COMMON_NAME), der.element(der.TEXT, common_name.encode()))
    return der.sequence(der.element(der.SET, attribute))


def _extension(name: str, value: bytes, is_critical: bool = False) -> bytes:
    critical = der.TRUE if is_critical else b""
    return der.sequence(der.oid(name), critical, der.element(der.OCTETS, value))


def _key_id(public: bytes) -> bytes:
    return hashlib.sha1(public, usedforsecurity=False).digest()


def _key_file(key: int, public: bytes) -> bytes:
    """Encode a private key as PKCS #8 (RFC 5208 and 5915)."""
    pair = der.sequence(
        der.integer(1),
        der.element(der.OCTETS, key.to_bytes(p256.SIZE, "big")),
        der.element(der.EXPLICIT + 1, der.bits(public)),
    )
    info = der.sequence(der.integer(0), KEY_ON_P256, der.element(der.OCTETS, pair))
    return der.pem("PRIVATE KEY", info)


def client_context(secret: str) -> ssl.SSLContext:
    """A TLS context that trusts only nodes with this secret, and has a certificate for them."""
    authority, chain = certificates(secret)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=authority.decode())
    # The library only reads files, so this uses one in memory, where the system has that.
    in_memory = hasattr(os, "memfd_create")
    with open(os.memfd_create("chain"), "wb") if in_memory else tempfile.TemporaryFile() as file:
        file.write(chain)
        file.flush()
        context.load_cert_chain("/dev/fd/%d" % file.fileno())
    return context


def by_hand(times: tuple[float, float] | None) -> Data:
    """What aether_info returns about a certificate file. ``renewal`` is DUE if it expires soon.

    ``times``: start and end of its validity, in seconds since 1970; None without a certificate.
    """
    renewal, expires_at, left = "NOT_CONFIGURED", None, None
    if times:
        begin, end = times
        left = int(end - time.time())
        renewal = "DUE" if left < min(SOON, (end - begin) / 3) else "BY_HAND"
        expires_at = utc(end)
    return {
        "renewal": renewal,
        "expires_at": expires_at,
        "seconds_left": left,
        "last_renewal": None,
    }


def open_keys(paths: Iterable[str | None]) -> dict[str, str]:
    """Path -> mode, such as ``0644``, of files with an unencrypted private key that others can use.

    The code that uses a file reports that it cannot be read.
    """
    found = {}
    for path in filter(None, paths):
        try:
            with open(os.path.expanduser(path), "rb") as file:
                text, mode = file.read(), os.fstat(file.fileno()).st_mode & 0o777
        except OSError:
            continue
        if mode & 0o077 and b"PRIVATE KEY-----" in text and b"ENCRYPTED" not in text:
            found[path] = "%04o" % mode
    return found


def times_of(path: str) -> tuple[float, float] | None:
    """When all certificates in a PEM file are valid: (start, end) in seconds since 1970.

    None if unknown.
    """
    try:
        with open(path, "rb") as file:
            periods = [_validity(found) for found in der.read_pem("CERTIFICATE", file.read())]
    except (OSError, ValueError):
        return None
    if not periods:
        return None
    return max(begin for begin, _end in periods), min(end for _begin, end in periods)


def _validity(certificate: bytes) -> tuple[float, float]:
    """Read when a certificate is valid (RFC 5280, 4.1). Raises ValueError."""
    [whole] = der.read_elements(certificate)
    content, _algorithm, _signature = der.read_elements(whole.content)
    fields = [field for field in der.read_elements(content.content) if field.tag != der.EXPLICIT]
    _serial, _algorithm, _issuer, validity = fields[:4]  # without the optional version
    begin, end = map(der.read_moment, der.read_elements(validity.content))
    return begin.timestamp(), end.timestamp()
