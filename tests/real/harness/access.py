# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The secret of the test cluster, and what the harness derives from it like any other client."""

from __future__ import annotations

import base64
import hmac
import ssl

SECRET = "a secret for sandbox hosts only"

# For questions beside the load balancer, which is the one that verifies the members.
UNVERIFIED = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
UNVERIFIED.check_hostname = False
UNVERIFIED.verify_mode = ssl.CERT_NONE


def secret(number: int) -> str:
    """Return the cluster secret after so many changes. Each begins with the first one."""
    return f"{SECRET}, number {number}" if number else SECRET


def admin_key(number: int) -> str:
    seed = hmac.digest(b"aether-ca-seed", secret(number).encode(), "sha256")
    block = hmac.digest(seed, b"aether-bootstrap-admin-key-v1\x01", "sha256")
    return "aeth_" + base64.urlsafe_b64encode(block).decode().rstrip("=")
