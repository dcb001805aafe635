# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads certificates and keys in the forms in which authorities hand them out."""

from __future__ import annotations

import re
import ssl
from codecs import BOM_UTF8
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ...module_utils.api.conversions import conversion_of
from ...module_utils.api.minting import CERTIFICATE, as_file

with suppress(ImportError):  # ansible-core needs it, but ansible-test imports plugins without it
    from cryptography import x509
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.serialization import Encoding, pkcs7, pkcs12

PEM = b"-----BEGIN"
FOLDED = re.compile(rb"-----BEGIN [A-Z0-9 ]+----- *\S")


class BadCredential(ValueError):
    """Its text says what is wrong and what to do, without any content of a file."""


def certificates_in(content: bytes, variable: str) -> list[x509.Certificate]:
    """Read PEM, DER, PKCS#7 or PKCS#12. Raises BadCredential if there is none."""
    readers = (_from_pem, pkcs7.load_pem_pkcs7_certificates)
    of_binary = (_from_der, _from_pkcs12, pkcs7.load_der_pkcs7_certificates)
    for read in readers if PEM in content else of_binary:
        with suppress(ValueError, UnsupportedAlgorithm):
            if certificates := read(content):
                return certificates
    raise _unreadable(content, variable, "certificate")


def key_in(content: bytes, variable: str) -> Any:
    """Read PEM, DER or PKCS#12. Raises BadCredential if a node could not use the key."""
    of_binary = (serialization.load_der_private_key, _key_from_pkcs12)
    for read in (serialization.load_pem_private_key,) if PEM in content else of_binary:
        try:
            with suppress(ValueError, UnsupportedAlgorithm):
                if key := read(content, None):
                    return key
        except TypeError:
            raise BadCredential(
                f"{variable} has a passphrase, which a node cannot enter. Remove it with 'openssl"
                " pkey -in FILE -out NEW', and encrypt the new file with ansible-vault."
            ) from None
    raise _unreadable(content, variable, "private key")


def certificates_text(certificates: Sequence[x509.Certificate], given: bytes = b"") -> str:
    """Make the file for a host, which everybody may read.

    It is the ``given`` one if that has no key, and OpenSSL reads these certificates from it.
    """
    if _is_text(given) and b"PRIVATE KEY" not in given and _from_pem(given) == list(certificates):
        text = _with_plain_lines(given)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        with suppress(ssl.SSLError):
            load_authorities(context, text)
            if context.cert_store_stats()["x509"] == len(set(certificates)):
                return text
    return "".join(one.public_bytes(Encoding.PEM).decode() for one in certificates)


def key_text(key: Any, chain_text: str, given: bytes = b"") -> str:
    """Make the file for a host. It is the ``given`` one if OpenSSL reads that beside the chain.

    cryptography reads more, such as a key whose lines YAML has folded.
    """
    if _is_text(given):
        text = _with_plain_lines(given)
        with suppress(ssl.SSLError):
            load_identity(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), chain_text, text)
            return text
    form = serialization.PrivateFormat.PKCS8
    return str(key.private_bytes(Encoding.PEM, form, serialization.NoEncryption()).decode())


def load_authorities(context: ssl.SSLContext, text: str) -> None:
    with as_file(text.encode()) as path:
        context.load_verify_locations(path)


def load_identity(context: ssl.SSLContext, chain: str, key: str) -> None:
    """Load two files, as a node does. Without a password, OpenSSL might ask on the terminal."""
    with as_file(chain.encode()) as chain_path, as_file(key.encode()) as key_path:
        context.load_cert_chain(chain_path, key_path, password="")


def is_key_of(key: Any, certificate: x509.Certificate) -> bool:
    form = (Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo)
    public = key.public_key().public_bytes(*form)
    return bool(public == certificate.public_key().public_bytes(*form))


def _is_text(content: bytes) -> bool:
    """Whether it is UTF-8, and each block begins a line. OpenSSL skips other blocks."""
    blocks = content.count(PEM)
    is_aligned = (b"\n" + content.removeprefix(BOM_UTF8)).count(b"\n" + PEM) == blocks
    return blocks > 0 and is_aligned and content.decode(errors="replace").encode() == content


def _with_plain_lines(content: bytes) -> str:
    """A host reads its files in this way, so one with CRLF would differ at every run."""
    return content.decode().replace("\r\n", "\n")


def _unreadable(content: bytes, variable: str, what: str) -> BadCredential:
    advice = conversion_of(content, needs_pem=False)
    if not advice and FOLDED.search(content):
        advice = "Its line breaks are lost. In YAML, write PEM text below '|'."
    advice = advice or "Check that it is the right file, and complete."
    return BadCredential(f"{variable} has no {what} that can be read. {advice}")


def _from_pem(content: bytes) -> list[x509.Certificate]:
    blocks = CERTIFICATE.findall(content)
    if len(blocks) < content.count(b"BEGIN CERTIFICATE-"):
        raise ValueError("a certificate is cut off")
    return [x509.load_pem_x509_certificate(block) for block in blocks]


def _from_der(content: bytes) -> list[x509.Certificate]:
    return [x509.load_der_x509_certificate(content)]


def _from_pkcs12(content: bytes) -> list[x509.Certificate]:
    _key, own, others = pkcs12.load_key_and_certificates(content, None)
    return [own, *others] if own else others


def _key_from_pkcs12(content: bytes, password: None) -> Any:
    return pkcs12.load_key_and_certificates(content, password)[0]
