# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Puts JARs into a node's repository folder."""

from __future__ import annotations

import hashlib
import tempfile
from pathlib import Path

CART = "org.example:cart:1.0.0"
PLACE = "org/example/cart/1.0.0/cart-1.0.0.jar"


def store(folder, artifact, data, sha1=""):
    with tempfile.NamedTemporaryFile() as file:
        Path(file.name).write_bytes(data)
        folder.store_jars({artifact: file.name}, {artifact: sha1 or hashlib.sha1(data).hexdigest()})
