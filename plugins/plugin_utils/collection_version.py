# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The version of this collection."""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_load

ROOT = Path(__file__).resolve().parents[2]


@cache
def collection_version() -> str:
    """An installed collection has a manifest, and a clone has galaxy.yml."""
    manifest = ROOT / "MANIFEST.json"
    if manifest.exists():
        return str(json.loads(manifest.read_bytes())["collection_info"]["version"])
    return str(yaml_load((ROOT / "galaxy.yml").read_bytes())["version"])


def is_newer(version: str) -> bool:
    return _numbers(version) > _numbers(collection_version())


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]
