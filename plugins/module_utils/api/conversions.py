# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognizes certificate and key files that are not PEM, and says how to convert them."""

from __future__ import annotations

import re

SEQUENCE = rb"\x30(?:[\x00-\x80]|\x81.|\x82..|\x83...)"  # of ASN.1, with its length
LEGACY = "Before OpenSSL 3, leave out -legacy."
# How a file begins, and the advice. The first match counts.
CONVERSIONS = (
    (
        rb"\$ANSIBLE_VAULT",
        "It is encrypted. Decrypt it with 'ansible-vault decrypt FILE --output NEW'.",
    ),
    (
        rb"\xff\xfe|\xfe\xff",
        "It is UTF-16. Convert it with 'iconv -f UTF-16 -t UTF-8 FILE > NEW'.",
    ),
    (
        rb"\xfe\xed\xfe\xed|\xce\xce\xce\xce",
        "It is a Java keystore. Convert it with 'keytool -importkeystore -srckeystore FILE"
        " -destkeystore NEW.p12 -deststoretype PKCS12' and 'openssl pkcs12 -legacy -nodes -in"
        f" NEW.p12 -out NEW'. {LEGACY}",
    ),
    (
        SEQUENCE + rb"\x02\x01\x03",
        "It is PKCS#12. Convert it with 'openssl pkcs12 -legacy -nodes -in FILE -out NEW'."
        f" {LEGACY}",
    ),
    (
        SEQUENCE + rb"\x02\x01[\x00\x01]|" + SEQUENCE * 2 + rb"\x06",
        "It is a key in DER. Convert it with 'openssl pkey -inform DER -in FILE -out NEW'.",
    ),
    (
        SEQUENCE + rb"\x06",
        "It is PKCS#7. Convert it with 'openssl pkcs7 -inform DER -print_certs -in FILE -out NEW'.",
    ),
    (
        rb"-----BEGIN PKCS7",
        "It is PKCS#7. Convert it with 'openssl pkcs7 -print_certs -in FILE -out NEW'.",
    ),
    (
        SEQUENCE * 2,
        "It is DER. Convert it with 'openssl x509 -inform DER -in FILE -out NEW'.",
    ),
)


def conversion_of(content: bytes) -> str:
    """Name the file's format and the command that makes PEM of it. Empty if none is known."""
    return next((advice for start, advice in CONVERSIONS if re.match(start, content, re.S)), "")
