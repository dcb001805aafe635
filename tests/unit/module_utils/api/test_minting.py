# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the certificates of a file are valid."""

from __future__ import annotations

from datetime import datetime, timezone
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import minting
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec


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


def test_cryptography_41_has_times_without_a_zone(tmp_path, monkeypatch):
    old = SimpleNamespace(
        not_valid_before=datetime(2020, 1, 1), not_valid_after=datetime(2030, 1, 1)
    )
    monkeypatch.setattr(minting, "x509", SimpleNamespace(load_pem_x509_certificate=lambda _: old))
    (tmp_path / "own.pem").write_bytes(certificate(2020, 2030))
    expected = new_year(2020).timestamp(), new_year(2030).timestamp()
    assert minting.times_of(str(tmp_path / "own.pem")) == expected
