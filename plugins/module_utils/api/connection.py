# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connection options, once for all modules (documented in plugins/doc_fragments/connection.py)."""

from __future__ import annotations

import os

from ..basics.errors import Data
from ..basics.options import options

CONNECTION_SPEC: Data = {
    "members": {"type": "list", "elements": "str", "aliases": ["voters"]},
    "api_key": {"type": "str", "no_log": True},
    "cluster_secret": {"type": "str", "no_log": True},
    "minted_certificates": {"type": "str", "no_log": True},
    "client_key": {"type": "path", "no_log": False},
    **options("path", ca_path=str, client_cert=str),
    **options(endpoints=list, retired=list, api=("auto", "v1", "runbook", "rc4")),
    **options(connect_timeout=2.0, read_timeout=5.0, validate_certs=True, use_proxy=False),
}


def environment_names(option: str) -> list[str]:
    """The environment variables of a connection option, the present name first."""
    names = [option, *CONNECTION_SPEC[option].get("aliases", ())]
    return ["AETHER_" + name.upper() for name in names]


def secrets_from_environment(suffix: str = "") -> Data:
    """For a service: systemd fills its environment from a file that only root reads.

    ``suffix``: of the variables' names, if the service has the secrets of several clusters.
    """
    names = ("api_key", "cluster_secret", "minted_certificates")
    return {name: os.environ.get(environment_names(name)[0] + suffix) for name in names}
