# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the application of the quickstart and of Molecule: example_shop.py FOLDER."""

from __future__ import annotations

import shutil
import sys
import tomllib
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent))
from support.files.slice_jars import slice_jar

BLUEPRINT = HERE / "blueprint.toml"


def build_shop(folder: Path) -> list[str]:
    """Write shop.toml and a JAR for each slice, which serves GET /NAME. Return these paths."""
    paths = []
    for entry in tomllib.loads(BLUEPRINT.read_text(encoding="utf-8"))["slices"]:
        _group, name, version = entry["artifact"].split(":")
        jar = folder / f"{name}-{version}.jar"
        if not jar.exists():  # a new one would have another checksum
            slice_jar(jar, entry["artifact"], routes=[("GET", f"/{name}", "public")])
        paths.append(f"/{name}")
    shutil.copyfile(BLUEPRINT, folder / "shop.toml")
    return paths


if __name__ == "__main__":
    build_shop(Path(sys.argv[1]))
