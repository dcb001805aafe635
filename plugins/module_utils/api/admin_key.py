# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The API keys that follow from the cluster's secret (docs/product.md 7)."""

from __future__ import annotations

import base64
import hmac

SALT, INFO = b"aether-ca-seed", b"aether-bootstrap-admin-key-v1"


def admin_key(secret: str) -> str:
    return _derived(secret, INFO)


def viewer_key(secret: str) -> str:
    """That of the exporter. Aether does not derive it, so each node has it in its list."""
    return _derived(secret, b"pragmatica.aether-viewer-key-v1")


def archive_key(secret: str) -> str:
    """That with which members ask a keeper for its archive. No node accepts it."""
    return _derived(secret, b"pragmatica.aether-archive-key-v1")


def _derived(secret: str, info: bytes) -> str:
    """One block of HKDF-SHA256. Hosts without TLS lack the library cryptography."""
    block = hmac.digest(hmac.digest(SALT, secret.encode(), "sha256"), info + b"\x01", "sha256")
    return "aeth_" + base64.urlsafe_b64encode(block).decode().rstrip("=")
