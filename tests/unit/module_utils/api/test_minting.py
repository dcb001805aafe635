# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keys, signatures and certificates are compared with the library cryptography."""

from __future__ import annotations

from datetime import datetime, timezone

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import minting, p256
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils
from hypothesis import example, given, settings
from hypothesis import strategies as st


@settings(max_examples=15, deadline=None)
@given(st.integers(1, p256.ORDER - 1), st.binary())
@example(1, b"")
@example(p256.ORDER - 1, b"")
def test_public_keys_and_signatures(key, message):
    public = ec.derive_private_key(key, ec.SECP256R1()).public_key()
    point = serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint
    assert p256.public_key(key) == public.public_bytes(*point)
    signature = utils.encode_dss_signature(*p256.sign(key, message))
    public.verify(signature, message, ec.ECDSA(hashes.SHA256()))


def test_no_two_signatures_share_their_nonce():
    """That would reveal the key."""
    assert p256.sign(7, b"a")[0] != p256.sign(7, b"a")[0]


def test_the_chain_passes_a_strict_reader():
    authority_file, client_file = minting.certificates("sesame")
    authority = x509.load_pem_x509_certificate(authority_file)
    client = x509.load_pem_x509_certificate(client_file)
    authority.verify_directly_issued_by(authority)
    client.verify_directly_issued_by(authority)
    assert serialization.load_pem_private_key(client_file, None).public_key() == client.public_key()
    named = client.extensions.get_extension_for_class(x509.AuthorityKeyIdentifier).value
    assert named == x509.AuthorityKeyIdentifier.from_issuer_public_key(authority.public_key())


def new_year(year):
    return datetime(year, 1, 1, tzinfo=timezone.utc)


def certificate(first_year, last_year):
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "n1")])
    period = new_year(first_year), new_year(last_year)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, *period)
    return builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)


@pytest.mark.parametrize(
    ("periods", "shared"),
    [
        ([(1955, 2049)], (1955, 2049)),
        ([(2050, 9999)], (2050, 9999)),
        ([(2020, 2030), (2025, 2060)], (2025, 2030)),
    ],
)
def test_when_all_certificates_of_a_file_are_valid(tmp_path, periods, shared):
    text = b"a comment\n".join(certificate(*period) for period in periods)
    (tmp_path / "own.pem").write_bytes(text.replace(b"\n", b"\r\n"))
    expected = tuple(new_year(year).timestamp() for year in shared)
    assert minting.times_of(str(tmp_path / "own.pem")) == expected


@pytest.mark.parametrize("content", ["", "MA==", "MAA=", "MIIB", "A", "MAYwADAAMAA="])
def test_a_damaged_certificate_has_no_times(tmp_path, content):
    text = f"-----BEGIN CERTIFICATE-----\n{content}\n-----END CERTIFICATE-----\n"
    (tmp_path / "own.pem").write_text(text)
    assert minting.times_of(str(tmp_path / "own.pem")) is None
