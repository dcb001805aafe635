# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connection options, once for all modules (documented in plugins/doc_fragments/connection.py)."""

from __future__ import annotations

import os

from ..basics.errors import Data

MINTED = "AETHER_MINTED_CERTIFICATES"
CONNECTION_SPEC: Data = {
    "endpoints": {"type": "list", "elements": "str"},
    "members": {"type": "list", "elements": "str", "aliases": ["voters"]},
    "api": {"type": "str", "choices": ["auto", "rc4"], "default": "auto"},
    "api_key": {"type": "str", "no_log": True},
    "connect_timeout": {"type": "float", "default": 2.0},
    "read_timeout": {"type": "float", "default": 5.0},
    "ca_path": {"type": "path"},
    "client_cert": {"type": "path"},
    "client_key": {"type": "path", "no_log": False},
    "cluster_secret": {"type": "str", "no_log": True},
    "previous_cluster_secret": {"type": "str", "no_log": True},
    "minted_certificates": {"type": "str", "no_log": True},
    "validate_certs": {"type": "bool", "default": True},
    "use_proxy": {"type": "bool", "default": False},
}


def environment_name(option: str) -> str:
    """Name the environment variable of a connection option."""
    return "AETHER_" + option.upper()


def secrets_from_environment(suffix: str = "") -> Data:
    """For a service: systemd fills its environment from a file that only root reads.

    ``suffix``: of the variables' names, if the service has the secrets of several clusters.
    """
    names = ("api_key", "cluster_secret", "minted_certificates")
    return {name: os.environ.get(environment_name(name) + suffix) for name in names}
