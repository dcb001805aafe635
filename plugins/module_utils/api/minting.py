# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the authority's certificate from the cluster's secret, and tells when certificates expire.

Every node derives the same certificate authority from the secret (docs/product.md 2), and so does
this module. A host may lack the library, so it gets the certificate from the controller.
"""

from __future__ import annotations

import base64
import datetime
import os
import re
import ssl
import time
from collections.abc import Iterable
from typing import Any

from ..basics.errors import AetherError, Data
from ..basics.option_names import named
from ..basics.times import utc

try:
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec, ed25519
    from cryptography.hazmat.primitives.kdf.hkdf import HKDF
except ImportError:
    x509 = None  # type: ignore[assignment]

# docs/product.md 2: HKDF-SHA256 of the secret, as a number below the order of P-256.
SALT, INFO, LENGTH = b"aether-ca-seed", b"aether-ca-key-v1", 32
KEEPERS_INFO = b"pragmatica.aether-archive-identity-v1"
ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
AUTHORITY = "Aether Cluster CA"
LIFE = datetime.timedelta(days=36500)  # it is kept beside the secret, and ends with that
CLOCKS = datetime.timedelta(minutes=5)  # tolerance for nodes whose clock is behind
# A certificate file is due for renewal so many seconds before it expires, or in the last third of
# its validity if that is shorter.
SOON = 30 * 86400
CERTIFICATE = re.compile(rb"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", re.S)


def authority_key(secret: str) -> ec.EllipticCurvePrivateKey:
    """The private key of the authority that the nodes derive from this secret."""
    derived = HKDF(hashes.SHA256(), LENGTH, SALT, INFO).derive(secret.encode())
    return ec.derive_private_key(int.from_bytes(derived, "big") % (ORDER - 1) + 1, ec.SECP256R1())


def authority_certificate(secret: str) -> str:
    """Return the authority as PEM. Its signature varies, so a first line names its key."""
    signer = authority_key(secret)
    key_id = x509.SubjectKeyIdentifier.from_public_key(signer.public_key()).digest.hex()
    return f"# {AUTHORITY} {key_id}\n{_self_signed(signer).decode()}"


def for_a_host(secret: str) -> str:
    """Make the value of the option ``minted_certificates``."""
    return base64.b64encode(_self_signed(authority_key(secret))).decode()


def keeper_identity(secret: str) -> str:
    """Return the key and the certificate with which all keepers serve their archives, as PEM.

    A signature of Ed25519 does not vary, so the same secret always gives the same text.
    """
    derived = HKDF(hashes.SHA256(), LENGTH, SALT, KEEPERS_INFO).derive(secret.encode())
    key = ed25519.Ed25519PrivateKey.from_private_bytes(derived)
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "Aether keepers")])
    begin = datetime.datetime(1970, 1, 2, tzinfo=datetime.timezone.utc)  # whatever a clock shows
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, begin, begin + 3 * LIFE)
    pem = serialization.Encoding.PEM
    form = serialization.PrivateFormat.PKCS8
    private = key.private_bytes(pem, form, serialization.NoEncryption())
    return (private + builder.sign(key, None).public_bytes(pem)).decode()


def _self_signed(signer: ec.EllipticCurvePrivateKey) -> bytes:
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, AUTHORITY)])
    key = signer.public_key()
    now = datetime.datetime.now(datetime.timezone.utc)
    builder = x509.CertificateBuilder(
        name, name, key, x509.random_serial_number(), now - CLOCKS, now + LIFE
    )
    extensions = [
        x509.BasicConstraints(True, None),
        x509.KeyUsage(False, False, False, False, False, True, True, False, False),
        x509.SubjectKeyIdentifier.from_public_key(key),
        x509.AuthorityKeyIdentifier.from_issuer_public_key(key),
    ]
    for number, extension in enumerate(extensions):
        builder = builder.add_extension(extension, critical=number < 2)
    return builder.sign(signer, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)


def client_context(secret: str, minted: str | None = None) -> ssl.SSLContext:
    """A TLS context that trusts only nodes with this secret. They ask for no certificate.

    ``minted``: from ``for_a_host``. Without it, raises AetherError if the library is missing.
    """
    if x509 is None and not minted:
        text = "%s needs the Python library cryptography where the task runs."
        raise AetherError("bad_input", text % named("cluster_secret"))
    # Keepers of collection 0.15.0 have a client certificate as a second word.
    authority = base64.b64decode((minted or for_a_host(secret)).split()[0])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=authority.decode())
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
            texts = CERTIFICATE.findall(file.read()) if x509 else []
        periods = [validity(x509.load_pem_x509_certificate(text)) for text in texts]
    except (OSError, ValueError):
        return None
    if not periods:
        return None
    begins, ends = zip(*periods)
    return max(begins).timestamp(), min(ends).timestamp()


def validity(certificate: Any) -> tuple[datetime.datetime, datetime.datetime]:
    """Before cryptography 42, as on Debian 12 and Ubuntu 24.04, the times have no zone."""
    if hasattr(certificate, "not_valid_after_utc"):
        return certificate.not_valid_before_utc, certificate.not_valid_after_utc
    begin = certificate.not_valid_before.replace(tzinfo=datetime.timezone.utc)
    end = certificate.not_valid_after.replace(tzinfo=datetime.timezone.utc)
    return begin, end
