# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the launcher, which starts each process of a node."""

from __future__ import annotations

from ...module_utils.api.minting import authority_certificate, keeper_identity
from ...module_utils.archive.exchange import CERTIFICATE_FILE, certificate_in
from ...module_utils.basics.errors import Data
from ...module_utils.host.installed.launcher_files import FOLDER
from ..inventory.paths import ROOT
from ..inventory.variables import Variables, value_of
from .program import program_files

FILES = ROOT / "roles" / "aether_service" / "files"
LAUNCHER = FILES / "aether_launcher.py"
ADAPTER = FILES / "OwnHosts.java"


def launcher_files(variables: Variables) -> list[Data]:
    """They belong to the collection, so a difference is no reason to restart a node."""
    texts = program_files(LAUNCHER)
    folder = f"{value_of('aether_install_dir', variables)}/{FOLDER}"
    files: list[Data] = [{"path": f"{folder}/{n}", "content": text} for n, text in texts.items()]
    # Also without aether_tls, because plain ports turn into HTTPS.
    secret = value_of("aether_cluster_secret", variables)
    of_keepers = certificate_in(keeper_identity(secret))
    files.append({"path": f"{folder}/{CERTIFICATE_FILE}", "content": of_keepers})
    return [*files, authority_file(f"{folder}/ca.pem", secret)]


def authority_file(path: str, secret: str) -> Data:
    return {"path": path, "content": authority_certificate(secret), "named_by_first_line": True}
