# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The part of ASN.1's encoding DER, and of PEM, that certificates need (ITU-T X.690, RFC 7468)."""

from __future__ import annotations

import base64
import re
import textwrap
from datetime import datetime, timezone
from typing import NamedTuple

BOOLEAN, INTEGER, BITS, OCTETS, OID, TEXT = 0x01, 0x02, 0x03, 0x04, 0x06, 0x0C
UTC_TIME, GENERALIZED_TIME, SEQUENCE, SET = 0x17, 0x18, 0x30, 0x31
IMPLICIT, EXPLICIT = 0x80, 0xA0  # plus the number of the field
LONG = 0x80  # marks a length of several bytes
TRUE = bytes([BOOLEAN, 1, 0xFF])
FIRST_LONG_YEAR = 2050  # earlier years have two digits (RFC 5280, 4.1.2.5)


class Element(NamedTuple):
    tag: int
    content: bytes


def element(tag: int, *parts: bytes) -> bytes:
    content = b"".join(parts)
    if len(content) < LONG:
        return bytes([tag, len(content)]) + content
    length = len(content).to_bytes((len(content).bit_length() + 7) // 8, "big")
    return bytes([tag, LONG + len(length)]) + length + content


def sequence(*parts: bytes) -> bytes:
    return element(SEQUENCE, *parts)


def integer(number: int) -> bytes:
    """Encode a number that is not negative."""
    return element(INTEGER, number.to_bytes(number.bit_length() // 8 + 1, "big"))


def bits(content: bytes, unused: int = 0) -> bytes:
    return element(BITS, bytes([unused]), content)


def oid(dotted: str) -> bytes:
    first, second, *others = map(int, dotted.split("."))
    content = bytearray()
    for number in (40 * first + second, *others):
        shifts = range((number.bit_length() - 1) // 7 * 7, 0, -7)
        content.extend(0x80 | (number >> shift) & 0x7F for shift in shifts)
        content.append(number & 0x7F)
    return element(OID, bytes(content))


def moment(when: datetime) -> bytes:
    """Encode a time in UTC."""
    text = when.strftime("%Y%m%d%H%M%SZ").encode()
    if when.year < FIRST_LONG_YEAR:
        return element(UTC_TIME, text[2:])
    return element(GENERALIZED_TIME, text)


def read_moment(encoded: Element) -> datetime:
    """Raises ValueError."""
    text = encoded.content.decode("ascii")
    if encoded.tag == UTC_TIME:
        text = ("20" if int("20" + text[:2]) < FIRST_LONG_YEAR else "19") + text
    return datetime.strptime(text, "%Y%m%d%H%M%SZ").replace(tzinfo=timezone.utc)


def read_elements(data: bytes) -> list[Element]:
    """Split elements that follow each other. Raises ValueError if one is cut off."""
    elements = []
    while data:
        tag, length = data[:2]
        start = 2
        if length >= LONG:
            start += length - LONG
            length = int.from_bytes(data[2:start], "big")
        end = start + length
        if len(data) < end:
            raise ValueError("an element is cut off")
        elements.append(Element(tag, data[start:end]))
        data = data[end:]
    return elements


def pem(label: str, data: bytes) -> bytes:
    lines = textwrap.wrap(base64.b64encode(data).decode(), 64)
    return "\n".join([f"-----BEGIN {label}-----", *lines, f"-----END {label}-----", ""]).encode()


def read_pem(label: str, text: bytes) -> list[bytes]:
    """Decode each block with this label. Raises ValueError."""
    blocks = re.findall(f"-----BEGIN {label}-----([^-]*)-----END {label}-----".encode(), text)
    return [base64.b64decode(block) for block in blocks]
