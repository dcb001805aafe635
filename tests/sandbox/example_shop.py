# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the application of the quickstart and of Molecule: example_shop.py FOLDER [SECTION]."""

from __future__ import annotations

import shutil
import sys
import tomllib
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent))
from support.files.slice_jars import slice_jar, topic_lines


def build_shop(folder: Path, blueprint: str = "blueprint.toml", section: str = "") -> list[str]:
    """Writes shop.toml and a JAR for each slice, which serves GET /NAME. Returns these paths.

    With the ``section`` of a topic, checkout publishes to it and cart subscribes.
    """
    topics = {"checkout": topic_lines([section]), "cart": topic_lines(subscribes=[section])}
    paths = []
    for entry in tomllib.loads((HERE / blueprint).read_text(encoding="utf-8"))["slices"]:
        _group, name, version = entry["artifact"].split(":")
        jar = folder / f"{name}-{version}.jar"
        if not jar.exists():  # a new one would have another checksum
            more = topics[name] if section else ()
            slice_jar(jar, entry["artifact"], routes=[("GET", f"/{name}", "public")], more=more)
        paths.append(f"/{name}")
    shutil.copyfile(HERE / blueprint, folder / "shop.toml")
    return paths


if __name__ == "__main__":
    build_shop(Path(sys.argv[1]), "blueprint.toml", *sys.argv[2:])
