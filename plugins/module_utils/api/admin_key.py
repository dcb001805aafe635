# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keys that follow from the cluster's secret (docs/product.md 7, docs/product-rc4.md 7)."""

from __future__ import annotations

import base64
import hmac

SALT, INFO = b"aether-ca-seed", b"aether-bootstrap-admin-key-v1"


def derive(secret: str, info: bytes) -> bytes:
    """Return one block of HKDF-SHA256."""
    return hmac.digest(hmac.digest(SALT, secret.encode(), "sha256"), info + b"\x01", "sha256")


def admin_key(secret: str) -> str:
    """Return the key with the role ADMIN."""
    return "aeth_" + base64.urlsafe_b64encode(derive(secret, INFO)).decode().rstrip("=")
