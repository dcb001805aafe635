# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Certificate authorities for tests. It shares nothing with the collection."""

from __future__ import annotations

import ipaddress
from datetime import datetime, timedelta, timezone
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec


class Issued:
    """A key with its certificate. Without an issuer it is a root authority.

    Like one of ``openssl req -x509``, an authority has no key usage. ``days``: from and to.
    """

    def __init__(self, name, issuer=None, address="", days=(-1, 365), key=None, **options):
        self.key = key or ec.generate_private_key(ec.SECP256R1())
        self.name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
        signer = issuer or self
        period = [datetime.now(timezone.utc) + timedelta(days=day) for day in days]
        serial = x509.random_serial_number()
        made = x509.CertificateBuilder(
            signer.name, self.name, self.key.public_key(), serial, *period
        )
        signs = options.get("signs", issuer is None)
        made = made.add_extension(x509.BasicConstraints(signs, None), critical=True)
        if address:
            names = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))])
            made = made.add_extension(names, critical=False)
        if "usage" in options:
            usage = getattr(x509.oid.ExtendedKeyUsageOID, options["usage"])
            made = made.add_extension(x509.ExtendedKeyUsage([usage]), critical=False)
        self.certificate = made.sign(signer.key, hashes.SHA256())
        self.pem = self.certificate.public_bytes(serialization.Encoding.PEM)
        self.der = self.certificate.public_bytes(serialization.Encoding.DER)

    def key_file(self, encoding="PEM", form="PKCS8", passphrase=b""):
        return self.key.private_bytes(
            getattr(serialization.Encoding, encoding),
            getattr(serialization.PrivateFormat, form),
            encryption(passphrase),
        )


def encryption(passphrase):
    if passphrase:
        return serialization.BestAvailableEncryption(passphrase)
    return serialization.NoEncryption()


def private_file(path: Path, content: bytes) -> str:
    path.write_bytes(content)
    path.chmod(0o600)
    return str(path)
