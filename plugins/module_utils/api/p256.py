# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keys and ECDSA signatures on the curve P-256 (FIPS 186), which the standard library lacks.

The time of these functions depends on the key. So use them only as minting.py does: once for a
session, on data that nobody else chooses. OpenSSL does all that a peer can time, and verifies.
"""

from __future__ import annotations

import hashlib
import secrets

Point = tuple[int, int]

PRIME = 2**256 - 2**224 + 2**192 + 2**96 - 1
ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
GENERATOR = (
    0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
    0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5,
)
SIZE = 32  # bytes of a number


def new_key() -> int:
    return secrets.randbelow(ORDER - 1) + 1


def public_key(key: int) -> bytes:
    """Return the uncompressed point of a private key."""
    x, y = _times_generator(key)
    return b"\x04" + x.to_bytes(SIZE, "big") + y.to_bytes(SIZE, "big")


def sign(key: int, message: bytes) -> tuple[int, int]:
    """Return (r, s) for the SHA-256 of the message."""
    digest = int.from_bytes(hashlib.sha256(message).digest(), "big")
    nonce = new_key()
    r = _times_generator(nonce)[0] % ORDER
    s = pow(nonce, -1, ORDER) * (digest + r * key) % ORDER
    return (r, s) if r and s else sign(key, message)


def _times_generator(factor: int) -> Point:
    """With a factor from 1 to ORDER - 1, no step reaches the point at infinity."""
    point = GENERATOR
    for bit in f"{factor:b}"[1:]:
        point = _add(point, point)
        if bit == "1":
            point = _add(point, GENERATOR)
    return point


def _add(one: Point, other: Point) -> Point:
    x1, y1 = one
    x2, y2 = other
    if one == other:
        slope = 3 * (x1 * x1 - 1) * pow(2 * y1, -1, PRIME) % PRIME
    else:
        slope = (y2 - y1) * pow(x2 - x1, -1, PRIME) % PRIME
    x = (slope * slope - x1 - x2) % PRIME
    return x, (slope * (x1 - x) - y1) % PRIME
