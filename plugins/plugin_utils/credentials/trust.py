# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which authorities a certificate comes from.

A handshake would tell that, too. But it needs the private key, and those of running members stay
on their hosts.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from ...module_utils.api.minting import validity
from .formats import BadCredential, certificates_in

with suppress(ImportError):  # ansible-core needs it, but ansible-test imports plugins without it
    from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
    from cryptography.x509 import Certificate, SignatureAlgorithmOID


@dataclass(frozen=True)
class Party:
    """One end of a connection. ``chain``: what it shows, its own certificate first."""

    authorities: Sequence[Certificate]
    chain: Sequence[Certificate]

    @classmethod
    def running(cls, credentials: Mapping[str, Any]) -> Party | None:
        """Read what host/installed/credentials.py reports.

        None unless a node runs with such files.
        """
        texts = (credentials.get(part, "") for part in ("authorities", "chain"))
        try:
            return cls(*(certificates_in(text.encode(), "") for text in texts))
        except BadCredential:
            return None

    def trusts(self, other: Party) -> bool:
        """Dates do not count here: a certificate that has expired must be replaceable."""
        return any(self.paths(other))

    def accepts_nobody(self) -> bool:
        """Whether all its root authorities have expired."""
        roots = [one for one in self.authorities if one.issuer == one.subject]
        return bool(roots) and all(map(has_expired, roots))

    def can_succeed(self, previous: Party) -> bool:
        """Whether it keeps every authority, and its certificate has the same root."""
        roots = [path[-1] for path in previous.paths(previous)]
        keeps_authorities = set(previous.authorities) <= set(self.authorities)
        return keeps_authorities and Party(roots, previous.chain).trusts(self)

    def paths(self, other: Party) -> Iterator[list[Certificate]]:
        """List each way from the other's certificate to a root authority of this party."""
        known = dict.fromkeys([*other.chain, *self.authorities])
        paths = [[other.chain[0]]]
        for path in paths:  # grows by each issuer
            last = path[-1]
            if last in self.authorities and last.issuer == last.subject:
                yield path
            else:
                paths += [[*path, one] for one in known if one not in path and signs(one, last)]


def has_expired(certificate: Certificate) -> bool:
    _begin, end = validity(certificate)
    return end < datetime.now(timezone.utc)


def signs(issuer: Certificate, certificate: Certificate) -> bool:
    """Verify the signature. cryptography has a method for that only since version 40."""
    if certificate.issuer != issuer.subject:
        return False
    with suppress(UnsupportedAlgorithm, TypeError, ValueError):
        key: Any = issuer.public_key()
        for scheme in _signature_schemes(key, certificate):
            with suppress(InvalidSignature):
                key.verify(certificate.signature, certificate.tbs_certificate_bytes, *scheme)
                return True
    return False


def _signature_schemes(key: Any, certificate: Certificate) -> list[tuple[Any, ...]]:
    """List the last arguments with which ``key.verify`` may accept the certificate."""
    if certificate.signature_algorithm_oid == SignatureAlgorithmOID.RSASSA_PSS:
        # Older versions cannot read its parameters. Before 37 they need the length of the salt.
        return [
            (padding.PSS(padding.MGF1(one), getattr(padding.PSS, "AUTO", one.digest_size)), one)
            for one in (hashes.SHA256(), hashes.SHA384(), hashes.SHA512())
        ]
    digest = certificate.signature_hash_algorithm
    if digest is None:  # Ed25519 and Ed448
        return [()]
    if isinstance(key, rsa.RSAPublicKey):
        return [(padding.PKCS1v15(), digest)]
    if isinstance(key, ec.EllipticCurvePublicKey):
        return [(ec.ECDSA(digest),)]
    return [(digest,)]
