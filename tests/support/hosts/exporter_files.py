# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the role aether_monitoring writes."""

from __future__ import annotations

import base64
import json
from pathlib import Path


def written(files):
    """(configuration, lines with secrets) of the exporter."""
    files = {Path(file["path"]).name: file for file in files}
    secrets = base64.b64decode(files["secrets.env"]["secret_content"]).decode()
    return json.loads(files["exporter.json"]["content"]), secrets.splitlines()
